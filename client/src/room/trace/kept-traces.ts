import { forgetOldest, type NodeId } from '@quorate/shared/core';
import type { TraceChunk } from '../../node/index.js';

/** All that is kept of their stories, in bytes. Nodes share it. */
const bytesMax = 64 * 1024 * 1024;
/** So many share it at least. */
const sharersMin = 8;
const nodesMax = 256;
/** Of each node's noise the newest is kept, in bytes: some thousand events. It is all that whoever comes late has to read. */
const noiseBytesMax = 64 * 1024;

/** A place in a node's trace: after this chunk of this life. */
export type Cursor = readonly [life: number, number: number];

export const beginning: Cursor = [0, 0];

/** One node's trace, the newest of it. */
class KeptTrace {
  readonly #chunks: TraceChunk[] = [];
  #storyBytes = 0;
  #noiseBytes = 0;
  /** Chunks before this place have lost their noise. */
  #quiet = 0;

  get newest(): Cursor {
    const last = this.#chunks.at(-1);
    return last === undefined ? beginning : [last.life, last.number];
  }

  /** Answers false where it is there already. */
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
    // Cut in large pieces: a shift for each chunk would cost the square.
    if (this.#storyBytes > most) this.#cut(most / 2);
    return true;
  }

  after([life, number]: Cursor): readonly TraceChunk[] {
    return this.#chunks.slice(this.#placeOf({ life, number }));
  }

  /** How many chunks are not after this one: nearly always all, so it is looked for from the end. */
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

/** A story that came over a link is a part of its frame, and would keep all of that in memory. */
function withoutNoise(chunk: TraceChunk): TraceChunk {
  return { ...chunk, story: chunk.story.slice(), noise: null };
}

/** The traces of nodes as they told them, unread: this tab's own, and those that it follows. */
export class KeptTraces {
  readonly #traces = new Map<NodeId, KeptTrace>();

  /** Answers false where it is there already. */
  add(node: NodeId, chunk: TraceChunk): boolean {
    const trace = this.#traces.get(node) ?? new KeptTrace();
    // The one that told last is the last to be forgotten.
    this.#traces.delete(node);
    this.#traces.set(node, trace);
    forgetOldest(this.#traces, nodesMax);
    return trace.add(chunk, bytesMax / Math.max(sharersMin, this.#traces.size));
  }

  newest(node: NodeId): Cursor {
    return this.#traces.get(node)?.newest ?? beginning;
  }

  /** The part of a node's trace after a place in it, as far as this tab has it. */
  after(node: NodeId, cursor: Cursor): readonly TraceChunk[] {
    return this.#traces.get(node)?.after(cursor) ?? [];
  }

  /** A tab that the room remembers no more. */
  forget(node: NodeId): void {
    this.#traces.delete(node);
  }
}

type Place = Pick<TraceChunk, 'life' | 'number'>;

export function isAfter(one: Place, other: Place): boolean {
  return one.life > other.life || (one.life === other.life && one.number > other.number);
}
