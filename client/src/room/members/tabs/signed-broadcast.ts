import { CounterSchema } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';

/** Maximum payload size of one room broadcast, in bytes. */
export const maxBroadcastBytes = 64 * 1024;

/** Copies the bytes, because a view would keep the whole received frame in memory. */
export const CopiedBytesSchema = v.pipe(
  v.instance(Uint8Array),
  v.transform((bytes) => bytes.slice()),
);

/** A room broadcast in the form in which other tabs can relay it. */
export const SignedBroadcastSchema = v.object({
  origin: NodeIdSchema,
  /** With `origin` and `sequence`, the id by which gossip detects duplicates. */
  originIncarnation: CounterSchema,
  sequence: CounterSchema,
  /** The stamp of the origin's latest published record. It orders broadcasts across reloads. */
  stamp: CounterSchema,
  /** The compressed control message. */
  body: CopiedBytesSchema,
  signature: v.pipe(CopiedBytesSchema, v.length(64)),
});

export type SignedBroadcast = v.InferOutput<typeof SignedBroadcastSchema>;
export type BroadcastPosition = Pick<SignedBroadcast, 'stamp' | 'sequence'>;
type GossipedBroadcast = Pick<SignedBroadcast, 'origin' | 'originIncarnation' | 'sequence'> & {
  readonly payload: Uint8Array;
};

/** Returns the bytes that the origin signs. They include the gossip id, so that a relay cannot use up another id. */
export function encodeBroadcastStatement(
  room: string,
  broadcast: Omit<SignedBroadcast, 'signature'>,
): Uint8Array {
  const { origin, originIncarnation, sequence, stamp, body } = broadcast;
  return encodeValue(['quorate broadcast 1', room, origin, originIncarnation, sequence, stamp, body]);
}

/** Returns whether one tab sent `broadcast` after `other`. */
export function isLaterBroadcast(broadcast: BroadcastPosition, other?: BroadcastPosition): boolean {
  return other === undefined || (broadcast.stamp - other.stamp || broadcast.sequence - other.sequence) > 0;
}

export function toGossip({ stamp, body, signature, ...id }: SignedBroadcast): GossipedBroadcast {
  return { ...id, payload: encodeValue([stamp, body, signature]) };
}

/** Reverses `toGossip`. Throws if the payload is malformed. */
export function fromGossip({ payload, ...id }: GossipedBroadcast): SignedBroadcast {
  const [stamp, body, signature] = v.parse(v.array(v.unknown()), decodeValue(payload));
  return v.parse(SignedBroadcastSchema, { ...id, stamp, body, signature });
}
