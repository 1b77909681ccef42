import { evictOldest, maxCounter, type NodeId } from '@quorate/protocols/core';
import { readInflatedLength } from '@quorate/runtime/wire';
import type { TraceChunk } from '../../../node/index.js';

/**
 * The size limit, in bytes, for the essential trace events of all nodes, which are kept for the whole run.
 * Each node gets an equal share.
 */
const maxEssentialBytes = 64 * 1024 * 1024;
/**
 * `maxEssentialBytes` is divided as if there were at least this many nodes, which limits one node's share in
 * a small room.
 */
const minShares = 8;
const maxNodes = 256;
/**
 * The size limit, in bytes, for each node's non-essential trace events, such as individual messages. It holds
 * a few thousand events, and bounds how much a tab that joins late has to decode.
 */
const maxDetailBytes = 64 * 1024;
/** Maximum size of a chunk. It leaves space in a link's frame of 4 MiB for the rest of a response. */
const maxChunkBytes = 3 * 1024 * 1024;
/** Approximate memory that a chunk's objects use in addition to its bytes. */
const chunkOverheadBytes = 256;
/** Maximum encoded size of an empty list of events. Used to recognise such a list without decoding it. */
const maxEmptyListBytes = 8;
/** If a chunk seems to have travelled for more than this many ms, its node's clock has been set back. */
const maxTransitMs = 5_000;

/**
 * A read position in a node's trace. It identifies the last chunk read, by the node's incarnation and the
 * chunk's sequence number.
 */
export type TraceCursor = readonly [incarnation: number, number: number];

export const initialTraceCursor: TraceCursor = [0, 0];

export function isAfterCursor(chunk: TraceChunk, [incarnation, number]: TraceCursor): boolean {
  return (chunk.incarnation - incarnation || chunk.number - number) > 0;
}

/** The retained part of one node's trace. */
class NodeTrace {
  /** How far the node's clock is ahead of this tab's, in ms, assuming that the fastest chunk had no delay. */
  clockOffsetMs = Number.NEGATIVE_INFINITY;
  readonly chunks: TraceChunk[] = [];
  #essentialBytes = 0;
  #detailBytes = 0;
  /** Chunks before this index have had their non-essential events (`detail`) dropped to save memory. */
  #firstDetailedIndex = 0;

  /**
   * Inserts a chunk in order. Returns false if it is a duplicate, or if it is so old that only its essential
   * events would be kept and it has none.
   */
  add(given: TraceChunk, maxBytes: number): boolean {
    const at = this.indexAfter([given.incarnation, given.number]);
    const before = this.chunks[at - 1];
    if (before?.incarnation === given.incarnation && before.number === given.number) return false;
    const isOld = at < this.#firstDetailedIndex;
    if (isOld && !hasEssentialEvents(given)) return false;
    const chunk = isOld ? withoutDetail(given) : given;
    if (isOld) this.#firstDetailedIndex += 1;
    this.chunks.splice(at, 0, chunk);
    this.#essentialBytes += chunk.essential.length + chunkOverheadBytes;
    this.#detailBytes += chunk.detail?.length ?? 0;
    while (this.#detailBytes > maxDetailBytes && this.#firstDetailedIndex < this.chunks.length - 1)
      this.#dropDetail();
    // Evict in large batches; shifting once per chunk would take quadratic time.
    if (this.#essentialBytes > maxBytes) this.#cut(maxBytes / 2);
    return true;
  }

  /**
   * Returns the index of the first trace chunk after the given position. It searches from the end, where the
   * position usually is.
   */
  indexAfter(cursor: TraceCursor): number {
    return this.chunks.findLastIndex((chunk) => !isAfterCursor(chunk, cursor)) + 1;
  }

  #dropDetail(): void {
    const chunk = this.chunks[this.#firstDetailedIndex];
    if (chunk === undefined) return;
    this.#detailBytes -= chunk.detail?.length ?? 0;
    this.chunks[this.#firstDetailedIndex] = withoutDetail(chunk);
    // Most chunks are now empty. The newest such chunk stays, so that `add` recognises earlier ones as old.
    const previous = this.chunks[this.#firstDetailedIndex - 1];
    if (previous === undefined || hasEssentialEvents(previous)) this.#firstDetailedIndex += 1;
    else {
      this.chunks.splice(this.#firstDetailedIndex - 1, 1);
      this.#essentialBytes -= previous.essential.length + chunkOverheadBytes;
    }
  }

  #cut(maxBytes: number): void {
    let gone = 0;
    for (const { essential, detail } of this.chunks) {
      if (this.#essentialBytes <= maxBytes) break;
      this.#essentialBytes -= essential.length + chunkOverheadBytes;
      this.#detailBytes -= detail?.length ?? 0;
      gone += 1;
    }
    this.chunks.splice(0, gone);
    this.#firstDetailedIndex = Math.max(0, this.#firstDetailedIndex - gone);
  }
}

export function getChunkBytes({ essential, detail }: TraceChunk): number {
  return essential.length + (detail?.length ?? 0);
}

export function getInflatedChunkBytes({ essential, detail }: TraceChunk): number {
  return readInflatedLength(essential) + (detail === null ? 0 : readInflatedLength(detail));
}

function hasEssentialEvents({ essential }: TraceChunk): boolean {
  return essential.length > maxEmptyListBytes;
}

function withoutDetail(chunk: TraceChunk): TraceChunk {
  return { ...chunk, detail: null };
}

/** Removes the detail events of all chunks that are followed by at least `bytes` of them. */
export function limitDetail(chunks: readonly TraceChunk[], bytes: number): readonly TraceChunk[] {
  let first = chunks.length;
  for (let kept = 0; first > 0 && kept < bytes; ) kept += chunks[--first]?.detail?.length ?? 0;
  return chunks.slice(0, first).filter(hasEssentialEvents).map(withoutDetail).concat(chunks.slice(first));
}

/** Removes the chunks from before the node's latest run. */
export function skipEarlierRuns(chunks: readonly TraceChunk[]): readonly TraceChunk[] {
  const latest = chunks.findLast(({ run }) => run !== undefined)?.run;
  return chunks.slice(chunks.findIndex(({ run }) => run === latest));
}

/** Stores encoded trace chunks for this tab's node and for the nodes that it follows. */
export class TraceStore {
  readonly #traces = new Map<NodeId, NodeTrace>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /**
   * Stores a chunk of a node's trace. Returns false if it has no new events to keep, or is too large to
   * forward to other tabs. `ageMs` is how old the chunk was when a peer sent it.
   */
  add(node: NodeId, chunk: TraceChunk, ageMs = 0): boolean {
    if (getChunkBytes(chunk) > maxChunkBytes) return false;
    const trace = this.#traces.get(node) ?? new NodeTrace();
    // Reinsert the entry so that the least recently active node is evicted first.
    this.#traces.delete(node);
    this.#traces.set(node, trace);
    evictOldest(this.#traces, maxNodes);
    const offsetMs = chunk.wallMs + ageMs - this.#now();
    const transitMs = trace.clockOffsetMs - offsetMs;
    if (transitMs < 0 || transitMs > maxTransitMs) trace.clockOffsetMs = offsetMs;
    return trace.add(chunk, maxEssentialBytes / Math.max(minShares, this.#traces.size));
  }

  /** Returns the estimated current time on each node's clock, even if the node has long stopped reporting. */
  readClocks(): ReadonlyMap<NodeId, number> {
    const nowMs = this.#now();
    return new Map([...this.#traces].map(([node, { clockOffsetMs }]) => [node, nowMs + clockOffsetMs]));
  }

  /** Returns how many whole ms ago a stored chunk was written. The node chooses its times, so the result is clamped. */
  getAgeMs(node: NodeId, { wallMs }: TraceChunk): number {
    const ageMs = this.#now() + (this.#traces.get(node)?.clockOffsetMs ?? 0) - wallMs;
    return Math.min(maxCounter, Math.max(0, Math.floor(ageMs)));
  }

  newest(node: NodeId): TraceCursor {
    const last = this.#traces.get(node)?.chunks.at(-1);
    return last === undefined ? initialTraceCursor : [last.incarnation, last.number];
  }

  /** Returns the stored chunks of a node's trace that come after the cursor. */
  after(node: NodeId, cursor: TraceCursor): readonly TraceChunk[] {
    const trace = this.#traces.get(node);
    return trace?.chunks.slice(trace.indexAfter(cursor)) ?? [];
  }

  /** Discards the trace of a tab that is no longer listed in the room. */
  forget(node: NodeId): void {
    this.#traces.delete(node);
  }
}
