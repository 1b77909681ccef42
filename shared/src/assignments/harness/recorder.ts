import type { Scheduler } from '../../core/index.js';
import type { Fault, RunEvent, RunSpec } from './types.js';

const maxRecordedEvents = 1_500;
/** In characters of JSON. Every step holds a copy of its node's state, whose size the program chooses. */
const maxRecordedLength = 20_000_000;

/** Records the events of a run, and the optional choices that shrinking may remove from it. */
export class RunRecorder {
  readonly choices: string[] = [];
  /** The most recent events. It stays empty unless `recordsEvents` is set. */
  readonly events: RunEvent[] = [];
  eventCount = 0;
  faultCount = 0;
  private recordedLength = 0;
  private readonly only: ReadonlySet<string> | null;

  constructor(
    readonly spec: RunSpec,
    readonly recordsEvents: boolean,
    private readonly scheduler: Scheduler,
  ) {
    this.only = spec.only === null ? null : new Set(spec.only);
  }

  /** Returns whether an optional fault or request takes place. Its name must be unique within the run. */
  allows(choice: string): boolean {
    if (this.only?.has(choice) === false) return false;
    this.choices.push(choice);
    return true;
  }

  add(event: RunEvent): void {
    this.eventCount += 1;
    if (!this.recordsEvents) return;
    this.events.push(event);
    this.recordedLength += JSON.stringify(event).length;
    while (this.events.length > maxRecordedEvents || this.recordedLength > maxRecordedLength)
      this.recordedLength -= JSON.stringify(this.events.shift()).length;
  }

  addFault(fault: Fault): void {
    this.faultCount += 1;
    this.add({ ...fault, timeMs: this.scheduler.nowMs });
  }
}
