import { concatBytes } from '@noble/hashes/utils.js';
import { CounterSchema } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import * as v from 'valibot';
import { PeerProtocolViolation } from '../framing/framing.js';
import { LinkTicketSchema } from '../mesh/link-messages.js';

/*
 * The mesh's own messages on the control lane, which let two unlinked tabs signal through other tabs. Each
 * starts with this byte. No value of the wire codec starts with it, so other frames cannot be mistaken for
 * these.
 */
export const MESH_FRAME_TAG = 0xc1;
/**
 * Maximum size of a frame that forwards signaling between tabs. Larger frames are rejected without being
 * decoded. An SDP description is at most 32 KiB.
 */
export const MAX_FORWARDING_FRAME_BYTES = 40 * 1024;
/**
 * Maximum number of links that a forwarded message may cross. An overlay of 100 tabs with six links each has
 * a diameter of four or five.
 */
export const MAX_FORWARDING_HOPS = 8;

const node = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
const id = v.pipe(v.string(), v.minLength(1), v.maxLength(96));
/** The number of links that the message crossed before the current one. */
const hops = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_FORWARDING_HOPS - 1));
const route = { from: node, to: node, hops };
const bytes = v.instance(Uint8Array);

const schema = v.variant('kind', [
  /**
   * A route request, which is flooded through the mesh to find a path to the tab `to`. Each tab remembers
   * which neighbour sent it, so that the reply can travel back.
   */
  v.object({ kind: v.literal('find'), id, ...route }),
  /**
   * A route reply, which reports that a route to the tab `to` exists. It travels back along the path of the
   * route request (`find`) with the same id.
   */
  v.object({ kind: v.literal('found'), id, to: node }),
  /**
   * A signaling message that is forwarded along a discovered route. Only the destination tab `to` interprets
   * `body`. `number` counts the signals of the page load `session`.
   */
  v.object({
    kind: v.literal('pass'),
    ...route,
    session: id,
    number: CounterSchema,
    body: bytes,
    publicKey: v.pipe(bytes, v.length(32)),
    ticket: LinkTicketSchema,
    signature: v.pipe(bytes, v.length(64)),
  }),
  /**
   * A route error. It returns to `from` along the reverse path and reports that there is no longer a route to
   * `to`.
   */
  v.object({ kind: v.literal('lost'), from: node, to: node }),
]);

export type ForwardingMessage = v.InferOutput<typeof schema>;
export type ForwardedSignal = Extract<ForwardingMessage, { kind: 'pass' }>;

/** Returns the bytes that the origin of a forwarded signal signs. */
export function encodeSignalStatement(
  room: string,
  { from, to, session, number, body }: Pick<ForwardedSignal, 'from' | 'to' | 'session' | 'number' | 'body'>,
): Uint8Array {
  return encodeValue(['quorate signal 1', room, from, to, session, number, body]);
}

export function isForwardingFrame(frame: Uint8Array): boolean {
  // A frame that starts with this byte twice is a path marker (see paths/transport-switch.ts).
  return frame[0] === MESH_FRAME_TAG && frame[1] !== MESH_FRAME_TAG;
}

export function encodeForwardingMessage(message: ForwardingMessage): Uint8Array<ArrayBuffer> {
  return concatBytes(Uint8Array.of(MESH_FRAME_TAG), encodeValue(message));
}

/** Decodes and validates a frame for which `isForwardingFrame` is true. */
export function decodeForwardingMessage(frame: Uint8Array): ForwardingMessage | PeerProtocolViolation {
  if (frame.length > MAX_FORWARDING_FRAME_BYTES) {
    return new PeerProtocolViolation('oversized', `a forwarded signal of ${frame.length} bytes is too large`);
  }
  let value: unknown;
  try {
    value = decodeValue(frame.subarray(1));
  } catch (error) {
    return new PeerProtocolViolation('malformed', `cannot decode forwarded signal: ${String(error)}`);
  }
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  return new PeerProtocolViolation(
    'malformed',
    `invalid forwarded signal: ${v.getDotPath(issue) ?? ''} ${issue.message}`,
  );
}
