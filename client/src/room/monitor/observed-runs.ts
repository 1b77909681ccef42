import type { NodeId, RunId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { ObservedRun } from './observed-run.js';

/** Tracks the latest observed state of each active run, keeping different runs' events separate. */
export class ObservedRuns {
  readonly #self: NodeId;
  readonly #isUp: (node: NodeId) => boolean;
  readonly #runs = new Map<RunId, ObservedRun>();

  constructor(self: NodeId, isUp: (node: NodeId) => boolean) {
    this.#self = self;
    this.#isUp = isUp;
  }

  /** Returns the observed state of a run, or null if nothing has been observed yet. */
  of(run: RunId): ObservedRun | null {
    return this.#runs.get(run) ?? null;
  }

  /** Processes a batch of events. Events and state of runs that are not in `activeRuns` are discarded. */
  addEvents(events: readonly TraceEvent[], activeRuns: readonly RunId[]): void {
    for (const id of [...this.#runs.keys()]) if (!activeRuns.includes(id)) this.#runs.delete(id);
    for (const id of activeRuns)
      if (!this.#runs.has(id)) this.#runs.set(id, new ObservedRun(id, this.#self, this.#isUp));
    for (const event of events) this.#runs.get(event.run)?.addEvent(event);
  }

  /** Discards everything that these nodes have reported, in every run. */
  forget(nodes: readonly NodeId[]): void {
    for (const observed of this.#runs.values()) for (const node of nodes) observed.forget(node);
  }

  /**
   * Discards the state that this tab's own node has reported. Call it after a crash, which makes that state
   * obsolete.
   */
  forgetOwn(): void {
    for (const observed of this.#runs.values()) observed.forgetOwn();
  }
}
