import type { NodeId } from '@quorate/shared/core';
import { decodeEvents, WireError } from '@quorate/shared/wire';
import type { Scheduler } from '../../mesh/index.js';
import { beginning, type Cursor, isAfter, type KeptTraces } from './kept-traces.js';
import type { ToldChunk } from './trace-messages.js';

const inflatedBytesMax = 4 * 1024 * 1024;
/**
 * The number of chunks decoded per event loop turn, so that the page stays responsive when it joins a long
 * lesson late.
 */
const chunksATurn = 64;
/**
 * While a backlog is arriving, reading waits in steps of this many real ms, up to `maxWaitMs`, so that it can
 * be read in order.
 */
const pauseMs = 100;
const waitMsMax = 2_000;

export type TraceReaderContext = {
  readonly traces: KeptTraces;
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  /** Returns the nodes that this page shows. Empty while the page is hidden. */
  readonly shown: () => ReadonlySet<NodeId>;
  readonly onEvents: (node: NodeId, events: readonly unknown[]) => void;
  readonly onBad: (node: NodeId, why: string) => void;
};

/**
 * Decodes the stored trace chunks, resuming each node's trace at its cursor and merging them in the order in
 * which they were written.
 */
export class TraceReader {
  /** When true, detail events are skipped as if they had been dropped. */
  isSkimming = false;
  readonly #context: TraceReaderContext;
  readonly #read = new Map<NodeId, Cursor>();
  #isDue = false;
  #pastCameMs = Number.NEGATIVE_INFINITY;
  /** When the wait for a backlog started, or null if the reader is not waiting. */
  #waitsSinceMs: number | null = null;

  constructor(context: TraceReaderContext) {
    this.#context = context;
  }

  /**
   * Reads newly stored chunks. `isBacklog` means that more from the same period may follow, also from other
   * nodes.
   */
  readOn(isPast = false): void {
    const now = this.#context.scheduler.now();
    if (isPast) {
      this.#pastCameMs = now;
      this.#waitsSinceMs ??= now;
    }
    if (this.#isDue) return;
    if (this.#waitsSinceMs === null) this.#readSome();
    else this.#later(pauseMs);
  }

  /**
   * Reads those of the given chunks that arrived late, after the reader had already passed their position.
   */
  readPast(told: readonly ToldChunk[]): void {
    const isLate = ({ node, chunk }: ToldChunk): boolean => {
      const [life, number] = this.#read.get(node) ?? beginning;
      return !isAfter(chunk, { life, number });
    };
    for (const each of told.filter(isLate)) this.#readChunk(each);
  }

  /** Discards the cursor of a tab that the room has forgotten. */
  forget(node: NodeId): void {
    this.#read.delete(node);
  }

  #later(ms: number): void {
    this.#isDue = true;
    this.#context.scheduler.after(ms, () => {
      this.#isDue = false;
      const now = this.#context.scheduler.now();
      const isComing = now - this.#pastCameMs < pauseMs && now - (this.#waitsSinceMs ?? now) < waitMsMax;
      if (isComing) return this.#later(pauseMs);
      this.#waitsSinceMs = null;
      this.#readSome();
    });
  }

  #readSome(): void {
    const { traces, shown } = this.#context;
    const unread = [...shown()].flatMap((node) =>
      traces.after(node, this.#read.get(node) ?? beginning).map((chunk): ToldChunk => ({ node, chunk })),
    );
    unread.sort((a, b) => a.chunk.wallMs - b.chunk.wallMs);
    for (const told of unread.slice(0, chunksATurn)) {
      this.#read.set(told.node, [told.chunk.life, told.chunk.number]);
      this.#readChunk(told);
    }
    if (unread.length > chunksATurn) this.#later(1);
  }

  #readChunk({ node, chunk }: ToldChunk): void {
    const { onEvents, onBad } = this.#context;
    const noise = this.isSkimming ? null : chunk.noise;
    const parts = [chunk.story, noise].map((part) => (part === null ? [] : eventsIn(part)));
    const bad = parts.find((part) => part instanceof Error);
    if (bad !== undefined) onBad(node, bad.message);
    const events = parts.flatMap((part) => (part instanceof Error ? [] : part));
    onEvents(
      node,
      events.sort((a, b) => seqOf(a) - seqOf(b)),
    );
  }
}

/** Decodes one part of a chunk into events that are not yet validated. */
function eventsIn(part: Uint8Array): readonly unknown[] | Error {
  try {
    return decodeEvents(part, inflatedBytesMax);
  } catch (error) {
    if (error instanceof WireError) return error;
    throw error;
  }
}

function seqOf(event: unknown): number {
  return typeof event === 'object' && event !== null && 'seq' in event && typeof event.seq === 'number'
    ? event.seq
    : 0;
}
