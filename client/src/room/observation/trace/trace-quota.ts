import { KeyedTokenBuckets, type NodeId } from '@quorate/protocols/core';
import type { NodeTraceChunk } from './trace-messages.js';
import { getChunkBytes, getInflatedChunkBytes } from './trace-store.js';

const mebibyte = 1024 * 1024;
/** Decompressed bytes of one node's trace. A correct node writes at most about 5,000 small events per second. */
const rate = {
  burst: 4_000,
  perSecond: 200,
  bytesBurst: 8 * mebibyte,
  bytesPerSecond: 2 * mebibyte,
} as const;
/** A page that joins late receives a node's whole stored trace at once. */
const backlog = { ...rate, burst: 40_000, bytesBurst: 96 * mebibyte } as const;
/** Maximum size of a chunk on a link. A larger one would delay other nodes' traces. */
const maxChunkBytes = mebibyte / 2;

/** Limits how much of each node's trace this tab stores, decodes and forwards. */
export class TraceQuota {
  /** Runs on the chunks' timestamps, which distinguish a flood from a backlog. */
  readonly #written = new KeyedTokenBuckets(rate);
  /** Runs on this tab's clock, because timestamps can be forged. */
  readonly #received = new KeyedTokenBuckets(backlog);

  /** Returns whether a chunk is within the quota. A neighbour's forgeries do not count against other routes. */
  admit(from: NodeId, { node, chunk }: NodeTraceChunk, nowMs: number): boolean {
    const [key, bytes] = [from + node, getInflatedChunkBytes(chunk)];
    return (
      getChunkBytes(chunk) <= maxChunkBytes &&
      this.#written.tryConsume(key, chunk.wallMs, bytes) &&
      this.#received.tryConsume(key, nowMs, bytes)
    );
  }
}

/** The fixed cost of a frame and of each chunk's header, in bytes, and the cost of each byte outside the chunks. */
const frameCosts = { frame: 16 * 1024, chunk: 64, otherByte: 16 } as const;

/** Returns what a trace frame costs its sender, in bytes. Chunks are only copied, whereas the rest is parsed. */
export function computeTraceFrameCost(bytes: number, chunks: readonly NodeTraceChunk[]): number {
  const copied = chunks.reduce((sum, { chunk }) => sum + getChunkBytes(chunk) + frameCosts.chunk, 0);
  return frameCosts.frame + copied + frameCosts.otherByte * Math.max(0, bytes - copied);
}
