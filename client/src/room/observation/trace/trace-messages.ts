import { CounterSchema, type NodeId } from '@quorate/protocols/core';
import { decodeValue, encodeValue, WireError } from '@quorate/protocols/encoding';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import type { TraceChunk } from '../../../node/index.js';
import { RunIdSchema } from '../../state/index.js';
import { controlPlaneVersion } from '../../transport/index.js';
import {
  getChunkBytes,
  initialTraceCursor,
  limitDetail,
  skipEarlierRuns,
  type TraceCursor,
  type TraceStore,
} from './trace-store.js';

const maxNodes = 512;
/**
 * The number of responses that a neighbour may send for one trace request, when the requester wants live
 * updates.
 */
export const maxResponsesPerTraceRequest = 16;
/** Maximum delay between two requests for a trace. */
const maxPollDelayMs = 60_000;
const maxChunks = 1_024;
/**
 * The target size of a trace response. No more chunks are added once it exceeds this size, so that it does
 * not delay other traffic for long.
 */
const responseBytes = 48 * 1024;

/** A chunk, with its node and its age in ms. Its events are copied, because a view would keep the whole frame in memory. */
const ChunkSchema = v.pipe(
  v.tuple([
    NodeIdSchema,
    CounterSchema,
    CounterSchema,
    v.pipe(v.number(), v.finite()),
    v.instance(Uint8Array),
    v.nullable(v.instance(Uint8Array)),
    v.optional(CounterSchema, 0),
    v.nullish(RunIdSchema),
  ]),
  v.transform(([node, incarnation, number, wallMs, essential, detail, ageMs, run]): NodeTraceChunk => {
    const events = { essential: essential.slice(), detail: detail?.slice() ?? null };
    return { node, ageMs, chunk: { incarnation, number, wallMs, run: run ?? undefined, ...events } };
  }),
);

const CursorsSchema = v.pipe(
  v.array(v.tuple([NodeIdSchema, CounterSchema, CounterSchema])),
  v.maxLength(maxNodes),
  v.transform((cursors): TraceCursors => new Map(cursors.map(([node, ...cursor]) => [node, cursor]))),
);

const TraceMessageSchema = v.variant('type', [
  /**
   * A request for the trace events that follow the given position in each node's trace. `pollDelayMs` is how
   * long the sender waits between requests, or 0 for live updates.
   */
  v.object({
    type: v.literal('follow'),
    pollDelayMs: v.pipe(CounterSchema, v.maxValue(maxPollDelayMs)),
    after: CursorsSchema,
    /** True if the sender has discarded no response, so that those still in transit need not be repeated. */
    isRenewal: v.optional(v.boolean(), false),
  }),
  /** The response to a trace request (`follow`), sent as soon as there are new chunks of trace events. */
  v.object({
    type: v.literal('chunks'),
    /** A hash of the removed members, whose forgeries the sender has discarded. */
    removals: v.optional(CounterSchema, 0),
    chunks: v.pipe(v.array(ChunkSchema), v.maxLength(maxChunks)),
  }),
]);
const FrameSchema = v.tuple([v.literal(controlPlaneVersion), TraceMessageSchema]);

export type TraceCursors = ReadonlyMap<NodeId, TraceCursor>;
export type NodeTraceChunk = { readonly node: NodeId; readonly chunk: TraceChunk; readonly ageMs?: number };
export type TraceMessage = v.InferOutput<typeof TraceMessageSchema>;

export function encodeTraceRequest(after: TraceCursors, pollDelayMs: number, isRenewal = false): Uint8Array {
  const places = [...after].slice(0, maxNodes).map(([node, cursor]) => [node, ...cursor]);
  return encodeValue([controlPlaneVersion, { type: 'follow', pollDelayMs, after: places, isRenewal }]);
}

/**
 * Encodes a response with the next trace chunks after the reader's positions, and returns it with the new
 * positions. Returns null if there are no new chunks.
 */
export function encodeChunksAfter(
  traces: TraceStore,
  after: TraceCursors,
  removals = 0,
  detailLimit = Number.POSITIVE_INFINITY,
): { readonly frame: Uint8Array; readonly upTo: TraceCursors } | null {
  const chunks: unknown[] = [];
  const upTo = new Map(after);
  let bytes = 0;
  for (const { node, chunk } of interleaveChunks(traces, after, detailLimit)) {
    if (bytes > responseBytes || chunks.length >= maxChunks) break;
    bytes += getChunkBytes(chunk);
    const { incarnation, number, wallMs, essential, detail, run = null } = chunk;
    chunks.push([node, incarnation, number, wallMs, essential, detail, traces.getAgeMs(node, chunk), run]);
    upTo.set(node, [incarnation, number]);
  }
  if (chunks.length === 0) return null;
  return { frame: encodeValue([controlPlaneVersion, { type: 'chunks', removals, chunks }]), upTo };
}

/**
 * Returns the chunks after the given cursors. They are interleaved by fair queuing, so that one node's trace
 * cannot fill every response.
 */
function interleaveChunks(
  traces: TraceStore,
  after: TraceCursors,
  detailLimit: number,
): readonly NodeTraceChunk[] {
  const queue: (NodeTraceChunk & { readonly endBytes: number })[] = [];
  for (const [node, cursor] of after) {
    let endBytes = 0;
    const unread = traces.after(node, cursor);
    const isNewReader = cursor.every((part, i) => part === initialTraceCursor[i]);
    for (const chunk of limitDetail(isNewReader ? skipEarlierRuns(unread) : unread, detailLimit)) {
      if (endBytes > responseBytes) break;
      // A tiny chunk still takes one of a response's places.
      endBytes += Math.max(getChunkBytes(chunk), responseBytes / maxChunks);
      queue.push({ node, chunk, endBytes });
    }
  }
  return queue.sort((a, b) => a.endBytes - b.endBytes);
}

/** Decodes and validates a trace frame. Returns an error if it is invalid. */
export function readTraceMessage(frame: Uint8Array): TraceMessage | Error {
  try {
    const [, message] = v.parse(FrameSchema, decodeValue(frame), { abortEarly: true });
    if (message.type === 'follow') return message;
    const bytesBeforeLast = message.chunks
      .slice(0, -1)
      .reduce((sum, { chunk }) => sum + getChunkBytes(chunk), 0);
    if (bytesBeforeLast > responseBytes) return new WireError('oversized', 'the trace response is too large');
    return message;
  } catch (error) {
    if (error instanceof v.ValiError || error instanceof WireError) return error;
    throw error;
  }
}
