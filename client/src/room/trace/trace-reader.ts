import type { NodeId } from '@quorate/shared/core';
import { decodeEvents, WireError } from '@quorate/shared/wire';
import type { Scheduler } from '../../mesh/index.js';
import { beginning, type Cursor, isAfter, type KeptTraces } from './kept-traces.js';
import type { ToldChunk } from './trace-messages.js';

const inflatedBytesMax = 4 * 1024 * 1024;
/** So many chunks are read in one turn: whoever comes late to a long lesson must be able to press something meanwhile. */
const chunksATurn = 64;
/** While much of the past is on its way, it is waited for, so that it is read in its order; but not for ever. Real ms. */
const pauseMs = 100;
const waitMsMax = 2_000;

export type TraceReaderContext = {
  readonly traces: KeptTraces;
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  /** The nodes that this page shows; none while nobody sees it. */
  readonly shown: () => ReadonlySet<NodeId>;
  readonly onEvents: (node: NodeId, events: readonly unknown[]) => void;
  readonly onBad: (node: NodeId, why: string) => void;
};

/** Reads the traces that this tab has kept, from where it had read each, in the order in which all was told. */
export class TraceReader {
  /** Noise is passed over, as if it were old. */
  isSkimming = false;
  readonly #context: TraceReaderContext;
  readonly #read = new Map<NodeId, Cursor>();
  #isDue = false;
  #pastCameMs = Number.NEGATIVE_INFINITY;
  /** Since when the past is waited for; null: it is not. */
  #waitsSinceMs: number | null = null;

  constructor(context: TraceReaderContext) {
    this.#context = context;
  }

  /** Something has come that was not read. `isPast`: there may be more of the same time, from other nodes, too. */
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

  /** Reads those of these chunks that have come late: reading has gone past their places. */
  readPast(told: readonly ToldChunk[]): void {
    const isLate = ({ node, chunk }: ToldChunk): boolean => {
      const [life, number] = this.#read.get(node) ?? beginning;
      return !isAfter(chunk, { life, number });
    };
    for (const each of told.filter(isLate)) this.#readChunk(each);
  }

  /** A tab that the room remembers no more. */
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

/** The events of a part, not checked yet. */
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
