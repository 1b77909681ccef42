import { CounterSchema, type NodeId } from '@quorate/shared/core';
import { decodeValue, encodeValue, NodeIdSchema, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import type { TraceChunk } from '../../node/index.js';
import { systemVersion } from '../news/messages.js';
import type { Cursor, KeptTraces } from './kept-traces.js';

const nodesMax = 512;
/** In so many answers is told who asks for news as it comes. */
export const answersMax = 16;
/** Between two questions for a trace. */
const restMsMax = 60_000;
const chunksMax = 1_024;
/** An answer ends with the chunk that makes it longer than this, so that nobody waits long behind it. */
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
  /** Asks for the traces of these nodes, after these places. `restMs`: for so long it will not ask again once it has been answered; 0: it is to be told as news comes. */
  v.object({
    type: v.literal('follow'),
    restMs: v.pipe(CounterSchema, v.maxValue(restMsMax)),
    after: v.pipe(v.array(v.tuple([NodeIdSchema, CounterSchema, CounterSchema])), v.maxLength(nodesMax)),
  }),
  /** Answers it, as soon as there is something. */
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

/** The beginning of what there is after these places, and where it ends; null where there is nothing. */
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

/** Checks and decodes a frame. Answers with an error where it is none. */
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
