import { type RandomState, seedRandom } from '@quorate/protocols/core';
import type { Scheduler } from '@quorate/runtime/util';
import type { CauseFinder } from './cause.js';
import type { Fault, RunEvent, RunSpec } from './types.js';

const maxRecordedEvents = 1_500;
/**
 * Maximum total size of the recorded events, in characters of JSON. Limiting their number is not enough,
 * because each step includes a copy of the node's state, which can be large.
 */
const maxRecordedLength = 20_000_000;
/** Maximum number of events that are recorded after the one that `RecordingOptions.keeps`. */
const maxLaterEvents = 500;

export type RecordingOptions = {
  /** Receives every step, including those that are later discarded. */
  readonly finder?: CauseFinder;
  /** The position of an event that must not be discarded. The recording ends soon after it. */
  readonly keeps?: number;
};

/**
 * Records the events of a test run. It also lists the run's optional faults and requests, which may be
 * removed when a failing run is shrunk to a smaller example.
 */
export class RunRecorder {
  readonly choices: string[] = [];
  /** The most recent events. It stays empty if `recording` is null. */
  readonly events: RunEvent[] = [];
  eventCount = 0;
  /** The number of events before `events`. */
  omittedCount = 0;
  faultCount = 0;
  private recordedLength = 0;
  private readonly only: ReadonlySet<string> | null;

  constructor(
    readonly spec: RunSpec,
    private readonly recording: RecordingOptions | null,
    private readonly scheduler: Scheduler,
  ) {
    this.only = spec.only === null ? null : new Set(spec.only);
  }

  /** Returns a generator for one named choice. Its samples do not depend on the run's other choices. */
  createRandom(choice: string): RandomState {
    return seedRandom(this.spec.seed, `${this.spec.test}/${choice}`);
  }

  /**
   * Returns whether this run includes an optional fault or request, and records it if so. `choice` identifies
   * the fault or request, and must be unique within the run.
   */
  allows(choice: string): boolean {
    if (this.only?.has(choice) === false) return false;
    this.choices.push(choice);
    return true;
  }

  add(event: RunEvent): void {
    const index = this.eventCount++;
    if (this.recording === null) return;
    const { finder, keeps = Infinity } = this.recording;
    if (event.kind === 'step') finder?.add(event, index);
    if (index > keeps && (index > keeps + maxLaterEvents || this.recordedLength > maxRecordedLength)) return;
    this.events.push(event);
    this.recordedLength += JSON.stringify(event).length;
    if (index > keeps) return;
    while (this.events.length > maxRecordedEvents || this.recordedLength > maxRecordedLength) {
      this.recordedLength -= JSON.stringify(this.events.shift()).length;
      this.omittedCount += 1;
    }
  }

  addFault(fault: Fault): void {
    this.faultCount += 1;
    this.add({ ...fault, timeMs: this.scheduler.nowMs });
  }
}
