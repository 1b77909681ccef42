import { type NodeId, TokenBucket } from '@quorate/protocols/core';
import { WireError } from '@quorate/protocols/encoding';
import { decodeTraceEvents } from '@quorate/runtime/wire';
import type { Scheduler } from '../../../net/index.js';
import type { NodeTraceChunk } from './trace-messages.js';
import {
  getInflatedChunkBytes,
  initialTraceCursor,
  isAfterCursor,
  type TraceCursor,
  type TraceStore,
} from './trace-store.js';

const maxInflatedBytes = 4 * 1024 * 1024;
/**
 * The number of chunks decoded per event loop turn, so that the page stays responsive when it joins a long
 * lesson late.
 */
const chunksPerTurn = 64;
/** Once this many bytes of a node's trace have been decoded in a turn, its further chunks wait for the next. */
const bytesPerNodeAndTurn = 512 * 1024;
/**
 * How long to wait for older trace chunks that are still arriving, in real ms, so that chunks are decoded in
 * order.
 */
const pauseMs = 100;
const maxWaitMs = 2_000;
/** A batch of chunks that covers more time than this is a backlog rather than live events. */
const backlogThresholdMs = 2_000;
/** Limits the number of pauses, so that a node cannot delay all traces by backdating its chunks. */
const pauseLimits = { burst: 60, perSecond: 0.5 } as const;

export type TraceReaderDependencies = {
  readonly traces: TraceStore;
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  /** Returns the nodes that this page shows. Empty while the page is hidden. */
  readonly shown: () => ReadonlySet<NodeId>;
  readonly onEvents: (node: NodeId, events: readonly unknown[]) => void;
  readonly onInvalid: (node: NodeId, reason: string) => void;
};

/**
 * Decodes the stored trace chunks, resuming each node's trace at its cursor and merging them in the order in
 * which they were written.
 */
export class TraceReader {
  readonly #context: TraceReaderDependencies;
  readonly #read = new Map<NodeId, TraceCursor>();
  readonly #pauses = new TokenBucket(pauseLimits, 0);
  /** For each rewound trace, the chunks that were decoded before. */
  readonly #decoded = new Map<NodeId, ReadonlySet<string>>();
  #isDue = false;
  #backlogArrivedMs = Number.NEGATIVE_INFINITY;
  /** When decoding was first postponed to wait for older trace chunks, or null if it is not postponed. */
  #waitsSinceMs: number | null = null;

  constructor(context: TraceReaderDependencies) {
    this.#context = context;
  }

  /** Decodes chunks that have just been fetched. After a backlog it waits briefly, because more may be on its way. */
  readFetched(chunks: readonly NodeTraceChunk[]): void {
    for (const each of chunks) if (this.#hasPassed(each)) this.#readChunk(each);
    const [now, times] = [this.#context.scheduler.now(), chunks.map(({ chunk }) => chunk.wallMs)];
    if (Math.max(...times) - Math.min(...times) > backlogThresholdMs && this.#pauses.available(now) >= 1) {
      this.#backlogArrivedMs = now;
      this.#waitsSinceMs ??= now;
    }
    this.readNew();
  }

  /** Decodes the stored chunks that follow the read positions. */
  readNew(): void {
    if (this.#isDue) return;
    if (this.#waitsSinceMs === null) this.#readSome();
    else this.#later(pauseMs);
  }

  /** Discards the read position in the trace of a tab that is no longer listed in the room. */
  forget(node: NodeId): void {
    this.#read.delete(node);
    this.#decoded.delete(node);
  }

  /** Prepares to read a new copy of a node's stored trace, without repeating the chunks that were already decoded. */
  rewind(node: NodeId): void {
    const read = this.#context.traces
      .after(node, initialTraceCursor)
      .filter((chunk) => this.#hasPassed({ node, chunk }));
    this.#decoded.set(node, new Set([...(this.#decoded.get(node) ?? []), ...read.map(identifyChunk)]));
    this.#read.delete(node);
  }

  #hasPassed({ node, chunk }: NodeTraceChunk): boolean {
    return !isAfterCursor(chunk, this.#read.get(node) ?? initialTraceCursor);
  }

  #later(ms: number): void {
    this.#isDue = true;
    this.#context.scheduler.after(ms, () => {
      this.#isDue = false;
      const now = this.#context.scheduler.now();
      const isComing =
        now - this.#backlogArrivedMs < pauseMs && now - (this.#waitsSinceMs ?? now) < maxWaitMs;
      if (ms === pauseMs) this.#pauses.charge(now, 1);
      if (isComing) return this.#later(pauseMs);
      this.#waitsSinceMs = null;
      this.#readSome();
    });
  }

  #readSome(): void {
    const { traces, shown } = this.#context;
    const unread = [...shown()].flatMap((node) => {
      // A node's chunks must stay in order even if its clock goes backwards, or its cursor would too.
      let latestMs = Number.NEGATIVE_INFINITY;
      return traces.after(node, this.#read.get(node) ?? initialTraceCursor).map((chunk) => {
        latestMs = Math.max(latestMs, chunk.wallMs);
        return { node, chunk, latestMs };
      });
    });
    unread.sort((a, b) => a.latestMs - b.latestMs);
    const decodedBytes = new Map<NodeId, number>();
    let count = 0;
    for (const { node, chunk } of unread) {
      const bytes = decodedBytes.get(node) ?? 0;
      if (count === chunksPerTurn) break;
      if (bytes >= bytesPerNodeAndTurn) continue;
      count += 1;
      decodedBytes.set(node, bytes + getInflatedChunkBytes(chunk));
      this.#read.set(node, [chunk.incarnation, chunk.number]);
      this.#readChunk({ node, chunk });
    }
    if (unread.length > count) this.#later(1);
  }

  #readChunk({ node, chunk }: NodeTraceChunk): void {
    if (this.#decoded.get(node)?.has(identifyChunk(chunk)) === true) return;
    const { onEvents, onInvalid } = this.#context;
    let reason: string | undefined;
    const events = [chunk.essential, chunk.detail].flatMap((part) => {
      try {
        return part === null ? [] : decodeTraceEvents(part, maxInflatedBytes);
      } catch (error) {
        if (!(error instanceof WireError)) throw error;
        reason ??= error.message;
        return [];
      }
    });
    if (reason !== undefined) onInvalid(node, reason);
    events.sort((a, b) => seqOf(a) - seqOf(b));
    onEvents(node, events);
  }
}

/** Includes the time, because a forwarder can predict the numbers of future chunks. */
function identifyChunk({ incarnation, number, wallMs }: NodeTraceChunk['chunk']): string {
  return `${incarnation} ${number} ${wallMs}`;
}

function seqOf(event: unknown): number {
  return typeof event === 'object' && event !== null && 'seq' in event && typeof event.seq === 'number'
    ? event.seq
    : 0;
}
