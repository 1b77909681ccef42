import { CounterSchema } from '@quorate/protocols/core';
import { decodeValue, WireError } from '@quorate/protocols/encoding';
import * as v from 'valibot';
import { PeerProtocolViolation } from '../framing/framing.js';

/*
 * The signaling messages that two tabs exchange through a `SignalingTransport`. `session` identifies the sending
 * page. It is random for each page load, so a tab that returns with the same node id is recognised as
 * restarted. A connection is identified by its initiator's session and the signal's generation.
 */
const MAX_SESSION_LENGTH = 64;
const MAX_SDP_LENGTH = 32 * 1024;
const MAX_CANDIDATE_LENGTH = 1_024;

const session = v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_SESSION_LENGTH));
const sdp = v.pipe(v.string(), v.maxLength(MAX_SDP_LENGTH));
const candidate = v.object({
  candidate: v.pipe(v.string(), v.maxLength(MAX_CANDIDATE_LENGTH)),
  sdpMLineIndex: v.nullish(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(255)), null),
  sdpMid: v.nullish(v.pipe(v.string(), v.maxLength(MAX_SESSION_LENGTH)), null),
});

const schema = v.variant('kind', [
  /** Sent by the initiator to start a new connection. */
  v.object({ kind: v.literal('offer'), session, sdp }),
  /** The SDP answer to an offer. `initiatorSession` identifies the page load that sent the offer. */
  v.object({ kind: v.literal('answer'), session, initiatorSession: session, sdp }),
  /** An ICE candidate, sent by either side. */
  v.object({ kind: v.literal('candidate'), session, initiatorSession: session, candidate }),
  /**
   * Asks the peer to send an SDP offer. `initiatorSession` identifies the page load that sent the last offer
   * seen, or is null if there was none. The accompanying `generation` is that offer's attempt number, or
   * zero.
   */
  v.object({ kind: v.literal('request-offer'), session, initiatorSession: v.nullable(session) }),
  /**
   * Checks that the peer is still there after a failed attempt, before a new connection is created for it.
   * The peer replies with `request-offer`.
   */
  v.object({ kind: v.literal('probe'), session }),
]);

/**
 * The error reply to an invalid signaling message. Its shape must be the same in every version, or two
 * incompatible tabs would keep answering each other's errors.
 */
export const invalidSignalReply = { kind: 'refused', code: 'bad-signal' } as const;

/**
 * Returns true if the data is the error reply to an invalid signaling message, ignoring its other fields.
 * Such a reply must never be answered with another one.
 */
export function isInvalidSignalReply(data: unknown): boolean {
  return typeof data === 'object' && data !== null && 'kind' in data && data.kind === invalidSignalReply.kind;
}

export type MeshSignalingMessage = v.InferOutput<typeof schema>;

/** The part of a signal that simple-peer produces and consumes. */
export type ConnectionSignal =
  | { readonly type: 'offer' | 'answer'; readonly sdp: string }
  | { readonly type: 'candidate'; readonly candidate: v.InferOutput<typeof candidate> };

/** Validates a signal received from a `SignalingTransport`. */
export function parseSignal(
  generation: unknown,
  data: unknown,
): MeshSignalingMessage | PeerProtocolViolation {
  if (!v.is(CounterSchema, generation)) {
    return new PeerProtocolViolation('bad-signal', "a signal's generation must be a non-negative integer");
  }
  const result = v.safeParse(schema, data, { abortEarly: true });
  if (result.success) return result.output;
  const issue = result.issues[0];
  return new PeerProtocolViolation(
    'bad-signal',
    `invalid mesh signal: ${v.getDotPath(issue) ?? ''} ${issue.message}`,
  );
}

/**
 * Validates a signal emitted by simple-peer. Returns null for anything else, such as renegotiation requests,
 * which links never need.
 */
export function parseConnectionSignal(data: unknown): ConnectionSignal | null {
  const description = v.safeParse(v.object({ type: v.picklist(['offer', 'answer']), sdp }), data);
  if (description.success) return description.output;
  const trickled = v.safeParse(v.object({ type: v.literal('candidate'), candidate }), data);
  return trickled.success ? trickled.output : null;
}

const EncodedSignalSchema = v.strictTuple([v.number(), v.unknown()]);

/**
 * Decodes a signal. An undecodable one becomes an empty signal, which the mesh rejects like any
 * other invalid one.
 */
export function decodeSignal(signal: Uint8Array): [generation: number, data: unknown] {
  try {
    const value = decodeValue(signal);
    return v.is(EncodedSignalSchema, value) ? value : [0, null];
  } catch (error) {
    if (error instanceof WireError) return [0, null];
    throw error;
  }
}
