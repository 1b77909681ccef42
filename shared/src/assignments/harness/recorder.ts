import type { Scheduler } from '../../simulator/index.js';
import type { Fault, RunEvent, RunSpec } from './types.js';

const maxRecordedEvents = 1_500;

/** Records the events of a run, and the optional choices that shrinking may remove from it. */
export class RunRecorder {
  readonly choices: string[] = [];
  /** The most recent events. It stays empty unless `recordsEvents` is set. */
  readonly events: RunEvent[] = [];
  eventCount = 0;
  faultCount = 0;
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
    if (this.recordsEvents && this.events.push(event) > maxRecordedEvents) this.events.shift();
  }

  addFault(fault: Fault): void {
    this.faultCount += 1;
    this.add({ ...fault, timeMs: this.scheduler.nowMs });
  }
}
