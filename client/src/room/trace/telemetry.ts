import type { NodeId } from '@quorate/shared/core';
import { readEvent, type TraceEvent } from '@quorate/shared/trace';
import { Admission, type ServedRun } from './admission.js';

export type TraceListener = (events: readonly TraceEvent[]) => void;

/** A bounded buffer of the validated trace events that this tab has received, in order of arrival. */
export class Telemetry {
  readonly #admission = new Admission();
  readonly #listeners = new Set<TraceListener>();
  readonly #eventsMax: number;
  #events: TraceEvent[] = [];
  #forgotten = 0;

  constructor(eventsMax: number) {
    this.#eventsMax = eventsMax;
  }

  /** Applies the room document's runs, which determine whose events are admitted as a server's. */
  followRuns(runs: readonly ServedRun[]): void {
    this.#keep(this.#admission.followRuns(runs));
  }

  /**
   * Validates and stores events from a node. A node may report only about itself, and event types from newer
   * versions are skipped. Returns a description of any invalid events, or null.
   */
  heard(from: NodeId, values: readonly unknown[]): string | null {
    const events: TraceEvent[] = [];
    const wrong: string[] = [];
    for (const value of values) {
      const read = readEvent(value);
      if (read.kind === 'bad') wrong.push(read.why);
      else if (read.event.node !== from) wrong.push('an event from another node');
      else if (read.kind === 'event') events.push(read.event);
    }
    this.#keep(this.#admission.admit(events));
    return wrong.length === 0
      ? null
      : `${wrong.length} of ${values.length} trace events are invalid; the first: ${wrong[0]}`;
  }

  /**
   * Returns the buffered events, skipping the first `since` of all the events that this tab has ever
   * received.
   */
  events(since = 0): readonly TraceEvent[] {
    return this.#events.slice(Math.max(0, since - this.#forgotten));
  }

  /** The total number of events received, including those already evicted. */
  get seen(): number {
    return this.#forgotten + this.#events.length;
  }

  on(listener: TraceListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #keep(events: readonly TraceEvent[]): void {
    if (events.length === 0) return;
    for (const event of events) this.#events.push(event);
    // Evict in large batches; shifting once per event would take quadratic time.
    if (this.#events.length > this.#eventsMax * 1.25) {
      const surplus = this.#events.length - this.#eventsMax;
      this.#events = this.#events.slice(surplus);
      this.#forgotten += surplus;
    }
    for (const listener of this.#listeners) listener(events);
  }
}
