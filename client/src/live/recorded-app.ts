import { signal } from '@preact/signals';
import { isTold, type RecordedRun } from '../recordings/index.js';
import { Quorate, RecordedQuorate } from '../room/index.js';
import type { App } from '../views/index.js';

/** Why nothing comes of what only a room can do. */
async function noRoom(): Promise<void> {
  throw new Error('This run is over.');
}
const nothing = (): void => undefined;

/** What the screens know of a run that is over: nobody is there, and nothing can be done but to look. Null: of none. */
export function appOf(recorded: RecordedRun | null): App {
  const quorate =
    recorded === null
      ? new Quorate()
      : new RecordedQuorate({
          ...recorded,
          id: recorded.run,
          salvaged: null,
          events: recorded.heard.filter(isTold),
        });
  const status = signal(quorate.status());
  return {
    quorate,
    recorded,
    page: signal('room' as const),
    problem: signal(null),
    notice: signal(null),
    progress: signal(null),
    room: signal(recorded === null ? null : quorate.room()),
    status,
    groups: signal([]),
    invitedTo: null,
    reopened: signal(null),
    watching: false,
    faults: signal([]),
    evidence: signal([]),
    addresses: signal([]),
    flashed: signal(null),
    lab: null,
    look: nothing,
    onTrace: () => nothing,
    kept: async () => [],
    host: noRoom,
    join: noRoom,
    watch: noRoom,
    continueRoom: nothing,
    openNew: noRoom,
    leave: noRoom,
    flash: nothing,
    replay: nothing,
    enlarge: nothing,
  };
}
