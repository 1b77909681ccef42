import type { NodeId } from '@quorate/shared/core';
import {
  getTraceEventWeight,
  parseTraceEvent,
  sumTraceEventWeights,
  type TraceEvent,
} from '@quorate/shared/trace';
import { type RunMembership, TraceAdmissionFilter } from './admission-filter.js';

export type TraceListener = (events: readonly TraceEvent[]) => void;

/** A bounded buffer of the validated trace events that this tab has received, in order of arrival. */
export class TraceEventBuffer {
  readonly #admission = new TraceAdmissionFilter();
  readonly #listeners = new Set<TraceListener>();
  readonly #maxWeight: number;
  #events: TraceEvent[] = [];
  #weight = 0;
  #forgotten = 0;

  constructor(maxWeight: number) {
    this.#maxWeight = maxWeight;
  }

  /**
   * Sets the room's current runs. Their membership determines which nodes may report events as protocol
   * servers rather than only as clients.
   */
  followRuns(runs: readonly RunMembership[], removed: readonly NodeId[] = []): void {
    this.#append(this.#admission.followRuns(runs, removed));
  }

  /**
   * Validates and stores events from a node. A node may report only about itself, and event types from newer
   * versions are skipped. Returns a description of any invalid events, or null.
   */
  receive(from: NodeId, values: readonly unknown[]): string | null {
    const events: TraceEvent[] = [];
    const errors: string[] = [];
    for (const value of values) {
      const read = parseTraceEvent(value);
      if (read.kind === 'bad') errors.push(read.why);
      else if (read.event.node !== from) errors.push('an event from another node');
      else if (read.kind === 'event') events.push(read.event);
    }
    this.#append(this.#admission.admit(events));
    return errors.length === 0
      ? null
      : `${errors.length} of ${values.length} trace events are invalid; the first: ${errors[0]}`;
  }

  /**
   * Returns the buffered events, skipping the first `since` of all the events that this tab has ever
   * received.
   */
  events(since = 0): readonly TraceEvent[] {
    return this.#events.slice(Math.max(0, since - this.#forgotten));
  }

  /** The total number of events received, including those already evicted. */
  get totalCount(): number {
    return this.#forgotten + this.#events.length;
  }

  on(listener: TraceListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #append(events: readonly TraceEvent[]): void {
    if (events.length === 0) return;
    for (const event of events) this.#events.push(event);
    this.#weight += sumTraceEventWeights(events);
    // Evict in large batches; shifting once per event would take quadratic time.
    if (this.#weight > this.#maxWeight * 1.25) {
      let surplus = 0;
      for (const event of this.#events) {
        if (this.#weight <= this.#maxWeight) break;
        this.#weight -= getTraceEventWeight(event);
        surplus += 1;
      }
      this.#events = this.#events.slice(surplus);
      this.#forgotten += surplus;
    }
    for (const listener of this.#listeners) listener(events);
  }
}
