import type { NodeId } from '@quorate/shared/core';
import {
  addNodeWeight,
  findFloodSurplus,
  getTraceEventWeight,
  parseTraceEvent,
  sumTraceEventWeights,
  type TraceEvent,
  takeFromSurplus,
} from '@quorate/shared/trace';
import { type RunMembership, TraceAdmissionFilter } from './admission-filter.js';

export type TraceListener = (events: readonly TraceEvent[]) => void;

/** A bounded buffer of the validated trace events that this tab has received, in order of arrival. */
export class TraceEventBuffer {
  readonly #admission = new TraceAdmissionFilter();
  readonly #listeners = new Set<TraceListener>();
  readonly #maxWeight: number;
  /** The buffered events. `position` is the number of events that were received before one. */
  #entries: { readonly event: TraceEvent; readonly position: number }[] = [];
  #weight = 0;
  #totalCount = 0;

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
    return this.#entries
      .slice(this.#entries.findLastIndex(({ position }) => position < since) + 1)
      .map(({ event }) => event);
  }

  /** The total number of events received, including those already evicted. */
  get totalCount(): number {
    return this.#totalCount;
  }

  on(listener: TraceListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #append(events: readonly TraceEvent[]): void {
    if (events.length === 0) return;
    for (const event of events) this.#entries.push({ event, position: this.#totalCount++ });
    this.#weight += sumTraceEventWeights(events);
    // Evict in large batches; shifting once per event would take quadratic time.
    if (this.#weight > this.#maxWeight * 1.25) this.#evict();
    for (const listener of this.#listeners) listener(events);
  }

  /** Evicts the oldest events of flooding nodes and then, if necessary, the oldest of all. */
  #evict(): void {
    const weights = new Map<NodeId, number>();
    for (const { event } of this.#entries) addNodeWeight(weights, event);
    const surplus = findFloodSurplus(weights, this.#maxWeight);
    this.#evictIf((event) => takeFromSurplus(surplus, event));
    this.#evictIf(() => this.#weight > this.#maxWeight);
  }

  #evictIf(shouldEvict: (event: TraceEvent) => boolean): void {
    this.#entries = this.#entries.filter(({ event }) => {
      if (!shouldEvict(event)) return true;
      this.#weight -= getTraceEventWeight(event);
      return false;
    });
  }
}
