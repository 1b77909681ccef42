import { serverInstance } from '@quorate/shared/core';
import { classifyEvent, type TraceEvent } from '@quorate/shared/trace';

/**
 * A batch of a node's trace events. It is encoded once, and pages store and forward it unchanged. `essential`
 * holds the events that a reader needs from the start of the run. `detail` holds the rest, mainly messages
 * and states; it is null in old chunks, where a later keyframe replaces it.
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
  /** The last log index reported as written and not yet shown as committed, or 0 if there is none. */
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
   * Returns true for a `entryText` event and for the first state that shows it as committed. Without these, a
   * late reader would see no commands.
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
   * Returns true for the first state after a role change. Without it, a late reader who rewinds would see
   * nodes with no known state.
   */
  #isFirstStateInRole({ type, instance }: TraceEvent): boolean {
    if (instance !== serverInstance || (type !== 'role' && type !== 'state')) return false;
    const isFirst = type === 'state' && this.#hasNewRole;
    this.#hasNewRole = type === 'role';
    return isFirst;
  }
}

/**
 * Returns true for events that are always retained. Invariant checks need reports and replicas' slots,
 * cluster time needs speed changes, and keyframes do not repeat partitions.
 */
function isEssential(event: TraceEvent): boolean {
  // Proposals name the commands of a violation, which a page that loads later must still be able to show.
  const isCheckerInput =
    event.type === 'proposed' || (event.type === 'state' && event.observation.slots !== undefined);
  return (
    classifyEvent(event) === 'report' || event.type === 'pace' || event.type === 'cuts' || isCheckerInput
  );
}
