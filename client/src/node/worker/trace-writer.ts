import { serverInstanceName } from '@quorate/shared/core';
import { getTraceEventPriority, type TraceEvent } from '@quorate/shared/trace';

/**
 * A batch of a node's trace events. It is encoded once, and pages store and forward it unchanged. `essential`
 * holds the events that are kept for the whole run. `detail` holds the rest, mainly messages and states; it
 * is set to null in old chunks to save memory.
 */
export type TraceChunk = {
  /** The node's incarnation number, which increases each time its worker starts. */
  readonly incarnation: number;
  /** The chunk's sequence number within the incarnation, starting at 1. */
  readonly number: number;
  /** When the chunk was written, in ms since the Unix epoch on this machine's clock. */
  readonly wallMs: number;
  readonly essential: Uint8Array;
  readonly detail: Uint8Array | null;
};

/** Encodes a node's trace events into chunks. */
export class TraceWriter {
  readonly #incarnation: number;
  readonly #encode: (events: readonly TraceEvent[]) => Uint8Array;
  #number = 0;
  /**
   * The last log index in the latest `entryText` event. Reset to 0 once a `state` event shows that index as
   * committed.
   */
  #lastWrittenIndex = 0;
  /** True if the server has changed role and has not emitted a state event since. */
  #hasNewRole = false;

  constructor(incarnation: number, encode: (events: readonly TraceEvent[]) => Uint8Array) {
    this.#incarnation = incarnation;
    this.#encode = encode;
  }

  write(events: readonly TraceEvent[], wallMs: number): TraceChunk {
    this.#number += 1;
    const essential: TraceEvent[] = [];
    const detail: TraceEvent[] = [];
    for (const event of events) {
      const reasons = [isEssential(event), this.#isCommandEvent(event), this.#isFirstStateInRole(event)];
      (reasons.includes(true) ? essential : detail).push(event);
    }
    return {
      incarnation: this.#incarnation,
      number: this.#number,
      wallMs,
      essential: this.#encode(essential),
      detail: this.#encode(detail),
    };
  }

  /**
   * Returns true for an `entryText` event, which describes new log entries, and for the first `state` event
   * that shows those entries as committed. Both are retained, so that a tab that joins later can display the
   * commands.
   */
  #isCommandEvent(event: TraceEvent): boolean {
    if (event.type === 'entryText') {
      this.#lastWrittenIndex = event.entries.at(-1)?.[0] ?? this.#lastWrittenIndex;
      return true;
    }
    if (
      event.type !== 'state' ||
      this.#lastWrittenIndex === 0 ||
      event.observation.commitIndex < this.#lastWrittenIndex
    )
      return false;
    this.#lastWrittenIndex = 0;
    return true;
  }

  /**
   * Returns true for the first `state` event after the node changes role. It is retained, so that a tab that
   * joins later and rewinds the run can display the node's state.
   */
  #isFirstStateInRole({ type, instance }: TraceEvent): boolean {
    if (instance !== serverInstanceName || (type !== 'role' && type !== 'state')) return false;
    const isFirst = type === 'state' && this.#hasNewRole;
    this.#hasNewRole = type === 'role';
    return isFirst;
  }
}

/**
 * Returns true for trace events that are kept for the whole run: the inputs of the invariant checks, speed
 * changes and network partitions. Later events do not repeat this information.
 */
function isEssential(event: TraceEvent): boolean {
  // Proposals name the commands of a violation, which a page that loads later must still be able to show.
  const isCheckerInput =
    event.type === 'proposed' || (event.type === 'state' && event.observation.slots !== undefined);
  return (
    getTraceEventPriority(event) === 'report' ||
    event.type === 'pace' ||
    event.type === 'cuts' ||
    isCheckerInput
  );
}
