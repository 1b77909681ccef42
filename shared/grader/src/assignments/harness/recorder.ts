import { type RandomState, seedRandom } from '@quorate/protocols/core';
import type { Scheduler } from '@quorate/runtime/util';
import type { Cost } from './budget.js';
import type { CauseFinder } from './cause.js';
import type { Fault, RunEvent, RunSpec } from './types.js';

const maxRecordedEvents = 1_500;
/**
 * Maximum total size of the recorded events, in characters of JSON. Limiting their number is not enough,
 * because each step includes a copy of the node's state, which can be large.
 */
const maxRecordedLength = 20_000_000;
/** Maximum number of events that are recorded after the `RecordingOptions.focus`. */
const maxLaterEvents = 500;

/** What a replay needs to know about the unrecorded run that it repeats. */
export type RecordingOptions = {
  readonly gradedCosts: readonly Cost[];
  /** The position of the event around which the run is recorded. If null, the run's last events are kept. */
  readonly focus: number | null;
};

/**
 * Records the events of a test run. It also lists the run's optional faults and requests, which may be
 * removed when a failing run is shrunk to a smaller example.
 */
export class RunRecorder {
  readonly choices: string[] = [];
  /** The events around the focus. It stays empty if `recording` is null. */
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
    /** Receives every step, recorded or not. */
    private readonly finder: CauseFinder | null,
    private readonly scheduler: Scheduler,
  ) {
    this.only = spec.only === null ? null : new Set(spec.only);
  }

  /** Whether the next event will be recorded. */
  get isRecording(): boolean {
    if (this.recording === null) return false;
    if (this.recording.focus === null) return true;
    const distance = this.eventCount - this.recording.focus;
    if (distance <= 0) return -distance < maxRecordedEvents;
    return distance <= maxLaterEvents && this.recordedLength <= maxRecordedLength;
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
    const { isRecording } = this;
    const index = this.eventCount++;
    if (event.kind === 'step') this.finder?.add(event, index);
    if (!isRecording) return;
    if (this.events.length === 0) this.omittedCount = index;
    this.events.push(event);
    this.recordedLength += JSON.stringify(event).length;
    if (index > (this.recording?.focus ?? Infinity)) return;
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
