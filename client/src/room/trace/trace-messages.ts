import { CounterSchema, type NodeId } from '@quorate/shared/core';
import { decodeValue, encodeValue, NodeIdSchema, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import type { TraceChunk } from '../../node/index.js';
import { systemVersion } from '../news/messages.js';
import type { Cursor, KeptTraces } from './kept-traces.js';

const nodesMax = 512;
/** The number of responses that one request allows for a live reader. */
export const answersMax = 16;
/** Maximum delay between two requests for a trace. */
const restMsMax = 60_000;
const chunksMax = 1_024;
/**
 * A response ends with the chunk that takes it over this size, so that it does not delay other traffic for
 * long.
 */
const answerBytes = 48 * 1024;

const wallMs = v.pipe(v.number(), v.finite());
const ChunkSchema = v.tuple([
  NodeIdSchema,
  CounterSchema,
  CounterSchema,
  wallMs,
  v.instance(Uint8Array),
  v.nullable(v.instance(Uint8Array)),
]);

const TraceMessageSchema = v.variant('type', [
  /**
   * Requests these nodes' traces after the given cursors. `pollDelayMs` is how long the sender waits after a
   * response before asking again; 0 requests live updates.
   */
  v.object({
    type: v.literal('follow'),
    restMs: v.pipe(CounterSchema, v.maxValue(restMsMax)),
    after: v.pipe(v.array(v.tuple([NodeIdSchema, CounterSchema, CounterSchema])), v.maxLength(nodesMax)),
  }),
  /** The response to `follow`, sent as soon as there are chunks. */
  v.object({ type: v.literal('chunks'), chunks: v.pipe(v.array(ChunkSchema), v.maxLength(chunksMax)) }),
]);
const FrameSchema = v.tuple([v.literal(systemVersion), TraceMessageSchema]);

export type Places = ReadonlyMap<NodeId, Cursor>;
export type ToldChunk = { readonly node: NodeId; readonly chunk: TraceChunk };
export type TraceMessage =
  | { readonly type: 'follow'; readonly restMs: number; readonly after: Places }
  | { readonly type: 'chunks'; readonly chunks: readonly ToldChunk[] };

export function encodeFollow(after: Places, restMs: number): Uint8Array {
  const places = [...after].slice(0, nodesMax).map(([node, [life, number]]) => [node, life, number]);
  return encodeValue([systemVersion, { type: 'follow', restMs, after: places }]);
}

export type News = { readonly frame: Uint8Array; readonly upTo: Places };

/**
 * Encodes a response with the first chunks after these cursors, and returns it with the advanced cursors.
 * Returns null if there are none.
 */
export function encodeNews(traces: KeptTraces, after: Places): News | null {
  const chunks: unknown[] = [];
  const upTo = new Map(after);
  let bytes = 0;
  for (const [node, cursor] of after) {
    for (const { life, number, wallMs: toldMs, story, noise } of traces.after(node, cursor)) {
      if (bytes > answerBytes || chunks.length >= chunksMax) break;
      bytes += story.length + (noise?.length ?? 0);
      chunks.push([node, life, number, toldMs, story, noise]);
      upTo.set(node, [life, number]);
    }
  }
  if (chunks.length === 0) return null;
  return { frame: encodeValue([systemVersion, { type: 'chunks', chunks }]), upTo };
}

/** Decodes and validates a trace frame. Returns an error if it is invalid. */
export function readTraceMessage(frame: Uint8Array): TraceMessage | Error {
  try {
    const [, message] = v.parse(FrameSchema, decodeValue(frame));
    if (message.type === 'follow')
      return {
        type: 'follow',
        restMs: message.restMs,
        after: new Map(message.after.map(([node, life, number]) => [node, [life, number]])),
      };
    const chunks = message.chunks.map(([node, life, number, toldMs, story, noise]) => ({
      node,
      chunk: { life, number, wallMs: toldMs, story, noise },
    }));
    return { type: 'chunks', chunks };
  } catch (error) {
    if (error instanceof v.ValiError || error instanceof WireError) return error;
    throw error;
  }
}
