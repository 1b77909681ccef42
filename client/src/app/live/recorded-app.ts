import { signal } from '@preact/signals';
import { isTraceEvent, type RecordedRun } from '../../cluster/recordings/index.js';
import { Quorate, RecordedRunApi } from '../../room/index.js';
import type { App } from '../index.js';

/** Rejects an operation that needs a live room. */
async function rejectFinished(): Promise<void> {
  throw new Error('This run has finished.');
}
const noop = (): void => undefined;

/** Creates a read-only `App` that displays a recorded run, or an empty one if `recorded` is null. */
export function createRecordedApp(recorded: RecordedRun | null): App {
  const quorate =
    recorded === null
      ? new Quorate()
      : new RecordedRunApi({
          ...recorded,
          id: recorded.run,
          recoveredFrom: null,
          events: recorded.events.filter(isTraceEvent),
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
    playground: null,
    setObserved: noop,
    onTrace: () => noop,
    storedIdentities: async () => [],
    host: rejectFinished,
    join: rejectFinished,
    watch: rejectFinished,
    continueRoom: noop,
    openNew: rejectFinished,
    leave: rejectFinished,
    flash: noop,
    replay: noop,
    enlarge: noop,
  };
}
