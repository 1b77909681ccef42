import { decodeValue, encodeValue, WireError } from '@quorate/protocols/encoding';
import type { TraceEvent, TraceEventBody } from '../trace/index.js';
import { deflate, inflate, wrapUncompressed } from './deflate.js';

const info = { kind: 'appendEntries', epoch: 1, entries: 0, answer: 'yes', summary: { commit: 1 } } as const;
const observation = {
  role: 'follower',
  epoch: 1,
  leader: '',
  firstIndex: 1,
  lastIndex: 1,
  commitIndex: 1,
  appliedIndex: 1,
  logEpochs: [[1, 1]],
  votes: {},
  progress: {},
  voters: [],
  incoming: [],
  learners: [],
  detail: {},
} as const;

/**
 * Samples of the most frequent trace events, the most frequent last, from which the compression dictionary is
 * built.
 */
const typicalEvents = [
  { type: 'role', role: 'candidate', epoch: 1, leader: null },
  { type: 'applied', first: 1, last: 1, digest: '' },
  {
    type: 'state',
    observation,
    timers: { heartbeat: { setAtMs: 0, dueAtMs: 0 }, election: { setAtMs: 0, dueAtMs: 0 } },
  },
  { type: 'persisted', write: 1, ops: 1 },
  { type: 'timerFired', timer: 'heartbeat' },
  { type: 'sent', message: '', to: '', info, bytes: 1 },
  { type: 'arrived', message: '', from: '', info, dueAtMs: 0 },
  { type: 'delivered', message: '', from: '', info: { ...info, kind: 'appendEntriesResponse' } },
] as const satisfies readonly TraceEventBody[];

const envelope = {
  node: '',
  incarnation: 1,
  seq: 1,
  count: 1,
  run: '',
  instance: 'server',
  clock: 1,
  atMs: 0,
  wallMs: 0,
};
/** The `deflate` dictionary for any data that contains trace events. */
export const traceCompressionDictionary = encodeValue(
  typicalEvents.map((body) => ({ ...body, ...envelope })),
);

/**
 * Maximum ratio of decompressed to compressed size. It bounds the decoding work that a peer can cause per
 * byte sent. Real traces have a ratio of about 8.
 */
const maxCompressionRatio = 64;

/** Encodes and compresses a node's trace events. */
export function encodeTraceEvents(events: readonly TraceEvent[]): Uint8Array<ArrayBuffer> {
  const encoded = encodeValue(events);
  const compressed = deflate(encoded, traceCompressionDictionary);
  return encoded.length > maxCompressionRatio * compressed.length ? wrapUncompressed(encoded) : compressed;
}

/**
 * Encodes trace events without compression. Used when they do not cross the network, so that compressing
 * would waste time.
 */
export function encodeTraceEventsUncompressed(events: readonly TraceEvent[]): Uint8Array<ArrayBuffer> {
  return wrapUncompressed(encodeValue(events));
}

/**
 * Decodes a list of trace events without validating the events. Throws a `WireError` if the data is not a
 * list or exceeds `maxBytes`.
 */
export function decodeTraceEvents(bytes: Uint8Array, maxBytes: number): readonly unknown[] {
  const limit = Math.min(maxBytes, maxCompressionRatio * bytes.length);
  const events = decodeValue(inflate(bytes, limit, traceCompressionDictionary));
  if (Array.isArray(events)) return events;
  throw new WireError('malformed', 'the trace events are not a list');
}
