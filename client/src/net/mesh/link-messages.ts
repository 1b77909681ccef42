import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { TicketSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { linkViolationCodes, PeerProtocolViolation } from '../framing/framing.js';
import { authFailureReasons, linkDownReasons } from '../types.js';

/**
 * The version of the link protocol, which covers the connection management messages and the data signed in
 * the handshake.
 */
export const LINK_PROTOCOL_VERSION = 7;

/**
 * Maximum size of the data that a tab signs in the handshake. Two 26-character ids, a room code and six
 * 32-byte fields take about 350 bytes.
 */
export const MAX_SIGNED_HANDSHAKE_BYTES = 512;
const bytes: v.GenericSchema<Uint8Array> = v.instance(Uint8Array);
const bytesOf = (length: number) => v.pipe(bytes, v.length(length));
/** A ticket without its node id. The receiver fills in the authenticated id, so a stolen ticket fails to verify. */
export const LinkTicketSchema = v.omit(TicketSchema, ['nodeId']);
const tokenSchema = v.pipe(v.number(), v.safeInteger());

/**
 * The schema of the connection management messages, such as handshake steps and pings, that the two ends of a
 * link exchange.
 */
const schema = v.variant('type', [
  /**
   * The first message that each side sends once its channels open: its public key, its ticket and a random
   * nonce for this link.
   */
  v.object({
    type: v.literal('identity'),
    publicKey: bytesOf(32),
    nonce: bytesOf(32),
    ticket: LinkTicketSchema,
  }),
  /**
   * The sender's proof of identity: a description of this link (see signed-handshake.ts) and its signature. Sent
   * after the peer's `identity` message arrives.
   */
  v.object({
    type: v.literal('proof'),
    signature: bytesOf(64),
    statement: v.pipe(bytes, v.maxLength(MAX_SIGNED_HANDSHAKE_BYTES)),
  }),
  /** Informs the receiver that its proof was rejected and the link is closing. */
  v.object({ type: v.literal('proofRejected'), problem: v.picklist(authFailureReasons) }),
  /**
   * Notifies the receiver that it has been authenticated and may start sending data. `wanted` is true if the
   * sender itself needs this link to stay open.
   */
  v.object({ type: v.literal('hello'), wanted: v.boolean() }),
  v.object({ type: v.literal('wanted'), wanted: v.boolean() }),
  /** A liveness probe. The receiver treats `token` as opaque and echoes it in a `pong`. */
  v.object({ type: v.literal('ping'), token: tokenSchema }),
  v.object({ type: v.literal('pong'), token: tokenSchema }),
  v.object({ type: v.literal('goodbye'), reason: v.picklist(linkDownReasons) }),
  /** Informs the receiver that one of its messages violated the protocol and was dropped. */
  v.object({ type: v.literal('violation'), code: v.picklist(linkViolationCodes) }),
]);
export type LinkMessage = v.InferOutput<typeof schema>;

export function encodeLinkMessage(message: LinkMessage): Uint8Array<ArrayBuffer> {
  return encodeValue([LINK_PROTOCOL_VERSION, message]);
}

export function decodeLinkMessage(frame: Uint8Array): LinkMessage | PeerProtocolViolation {
  let value: unknown;
  try {
    value = decodeValue(frame);
  } catch (error) {
    return new PeerProtocolViolation('malformed', `cannot decode link message: ${String(error)}`);
  }
  if (!Array.isArray(value) || value[0] !== LINK_PROTOCOL_VERSION)
    return new PeerProtocolViolation(
      'wrong-version',
      `reload the page to get link version ${LINK_PROTOCOL_VERSION}`,
    );
  const result = v.safeParse(schema, value[1], { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  return new PeerProtocolViolation(
    'malformed',
    `invalid link message: ${v.getDotPath(issue) ?? ''} ${issue.message}`,
  );
}
