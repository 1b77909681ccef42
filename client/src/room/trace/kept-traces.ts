import { forgetOldest, type NodeId } from '@quorate/shared/core';
import type { TraceChunk } from '../../node/index.js';

/** The total size limit for essential events, in bytes. It is divided equally among the nodes. */
const bytesMax = 64 * 1024 * 1024;
/** The size limit is divided into at least this many shares. */
const sharersMin = 8;
const nodesMax = 256;
/**
 * The size limit for each node's detail events, in bytes: a few thousand events. It bounds how much a late
 * reader has to decode.
 */
const noiseBytesMax = 64 * 1024;

/** A position in a node's trace: just after the chunk with this incarnation and number. */
export type Cursor = readonly [life: number, number: number];

export const beginning: Cursor = [0, 0];

/** The retained part of one node's trace. */
class KeptTrace {
  readonly #chunks: TraceChunk[] = [];
  #storyBytes = 0;
  #noiseBytes = 0;
  /** Chunks before this index have had their detail events dropped. */
  #quiet = 0;

  get newest(): Cursor {
    const last = this.#chunks.at(-1);
    return last === undefined ? beginning : [last.life, last.number];
  }

  /** Inserts a chunk in order. Returns false if it is a duplicate. */
  add(given: TraceChunk, most: number): boolean {
    const at = this.#placeOf(given);
    const before = this.#chunks[at - 1];
    if (before?.life === given.life && before.number === given.number) return false;
    const isQuiet = at < this.#quiet;
    const chunk = isQuiet ? withoutNoise(given) : given;
    if (isQuiet) this.#quiet += 1;
    this.#chunks.splice(at, 0, chunk);
    this.#storyBytes += chunk.story.length;
    this.#noiseBytes += chunk.noise?.length ?? 0;
    while (this.#noiseBytes > noiseBytesMax && this.#quiet < this.#chunks.length - 1) this.#dropNoise();
    // Evict in large batches; shifting once per chunk would take quadratic time.
    if (this.#storyBytes > most) this.#cut(most / 2);
    return true;
  }

  after([life, number]: Cursor): readonly TraceChunk[] {
    return this.#chunks.slice(this.#placeOf({ life, number }));
  }

  /**
   * Returns the number of chunks at or before this position. That is nearly always all of them, so the search
   * starts from the end.
   */
  #placeOf({ life, number }: Pick<TraceChunk, 'life' | 'number'>): number {
    return this.#chunks.findLastIndex((chunk) => !isAfter(chunk, { life, number })) + 1;
  }

  #dropNoise(): void {
    const chunk = this.#chunks[this.#quiet];
    if (chunk === undefined) return;
    this.#noiseBytes -= chunk.noise?.length ?? 0;
    this.#chunks[this.#quiet] = withoutNoise(chunk);
    this.#quiet += 1;
  }

  #cut(most: number): void {
    let gone = 0;
    for (const { story, noise } of this.#chunks) {
      if (this.#storyBytes <= most) break;
      this.#storyBytes -= story.length;
      this.#noiseBytes -= noise?.length ?? 0;
      gone += 1;
    }
    this.#chunks.splice(0, gone);
    this.#quiet = Math.max(0, this.#quiet - gone);
  }
}

/**
 * Drops a chunk's detail events. The essential bytes are copied, because a view into a received frame would
 * keep the whole frame in memory.
 */
function withoutNoise(chunk: TraceChunk): TraceChunk {
  return { ...chunk, story: chunk.story.slice(), noise: null };
}

/** Stores encoded trace chunks for this tab's node and for the nodes that it follows. */
export class KeptTraces {
  readonly #traces = new Map<NodeId, KeptTrace>();

  /** Stores a chunk of a node's trace. Returns false if it is a duplicate. */
  add(node: NodeId, chunk: TraceChunk): boolean {
    const trace = this.#traces.get(node) ?? new KeptTrace();
    // Reinsert the entry so that the least recently active node is evicted first.
    this.#traces.delete(node);
    this.#traces.set(node, trace);
    forgetOldest(this.#traces, nodesMax);
    return trace.add(chunk, bytesMax / Math.max(sharersMin, this.#traces.size));
  }

  newest(node: NodeId): Cursor {
    return this.#traces.get(node)?.newest ?? beginning;
  }

  /** Returns the stored chunks of a node's trace that come after the cursor. */
  after(node: NodeId, cursor: Cursor): readonly TraceChunk[] {
    return this.#traces.get(node)?.after(cursor) ?? [];
  }

  /** Discards the trace of a tab that the room has forgotten. */
  forget(node: NodeId): void {
    this.#traces.delete(node);
  }
}

type Place = Pick<TraceChunk, 'life' | 'number'>;

export function isAfter(one: Place, other: Place): boolean {
  return one.life > other.life || (one.life === other.life && one.number > other.number);
}
