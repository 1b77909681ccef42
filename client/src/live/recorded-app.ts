import { signal } from '@preact/signals';
import { isTold, type RecordedRun } from '../recordings/index.js';
import { Quorate, RecordedQuorate } from '../room/index.js';
import type { App } from '../views/index.js';

/** Rejects an operation that needs a live room. */
async function noRoom(): Promise<void> {
  throw new Error('This run has finished.');
}
const nothing = (): void => undefined;

/** Creates a read-only `App` that displays a recorded run, or an empty one if `recorded` is null. */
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
