import * as v from 'valibot';
import {
  maxWindowSize,
  nodeIdSchema,
  nonNegativeIntegerSchema,
  payloadSchema,
  positiveIntegerSchema,
} from '../common/broadcast/schemas.js';
import type { SequenceNumberSet } from '../common/broadcast/sequence-set.js';
import {
  type BroadcastId,
  createMessageParser,
  type MessageDisplayInfo,
  type NodeId,
} from '../core/index.js';

/** One broadcast with its id and payload, as it is sent and stored. */
export type BroadcastRecord = BroadcastId & { readonly payload: Uint8Array };

/** The sequence numbers of one origin's broadcasts that a node has on disk or has declared lost. */
export type OriginSequenceNumbers = { readonly origin: NodeId } & Readonly<SequenceNumberSet>;

/** Carries broadcasts sent directly by their origin. */
export type BroadcastMessage = { readonly type: 'broadcast'; readonly messages: readonly BroadcastRecord[] };
/** Carries broadcasts forwarded by a node other than their origin. */
export type RelayMessage = { readonly type: 'relay'; readonly messages: readonly BroadcastRecord[] };
/**
 * An acknowledgement, which lists for one or more origins the broadcasts that the acknowledging node has on
 * disk.
 */
export type AcknowledgeMessage = {
  readonly type: 'acknowledge';
  readonly holdings: readonly OriginSequenceNumbers[];
};
/**
 * Lists all the messages that the sender has, so that the receiver can send any that are missing. If `asks`
 * is true, the receiver replies with its own digest.
 */
export type DigestMessage = {
  readonly type: 'digest';
  readonly holdings: readonly OriginSequenceNumbers[];
  readonly asks: boolean;
  /** The sender's last incarnation before it lost its disk, if it has. A higher one voids its earlier acknowledgements. */
  readonly erasedAfter?: number;
};
/**
 * A notice that lists broadcasts that the receiver lacks and the sender cannot supply, because it has evicted
 * them from its full store or declared them lost.
 */
export type EvictedMessagesNotice = {
  readonly type: 'dropped';
  readonly holdings: readonly OriginSequenceNumbers[];
};
export type ReliableMessage =
  | BroadcastMessage
  | RelayMessage
  | AcknowledgeMessage
  | DigestMessage
  | EvictedMessagesNotice;

/** Maximum number of broadcasts that are sent together in one network message. */
export const maxMessagesPerFrame = 64;
export const maxBytesPerFrame = 128 * 1024;
/**
 * Maximum number of peers that a node tracks. The same limit applies separately to broadcast senders. Beyond
 * it, nodes that have left are evicted.
 */
export const maxTrackedNodes = 256;
/**
 * Maximum number of departed senders for which a node still remembers the received sequence numbers.
 * Remembering them prevents duplicate deliveries.
 */
export const maxRememberedEvictedOrigins = 4_096;

const messages = v.pipe(
  v.array(
    v.strictObject({
      origin: nodeIdSchema,
      originIncarnation: positiveIntegerSchema,
      sequence: positiveIntegerSchema,
      payload: payloadSchema,
    }),
  ),
  v.minLength(1),
  v.maxLength(maxMessagesPerFrame),
);
const holdings = v.pipe(
  v.array(
    v.strictObject({
      origin: nodeIdSchema,
      upTo: nonNegativeIntegerSchema,
      ahead: v.pipe(v.array(positiveIntegerSchema), v.maxLength(maxWindowSize)),
    }),
  ),
  v.maxLength(maxTrackedNodes),
);

export const parseMessage = createMessageParser<ReliableMessage>('reliable broadcast', {
  broadcast: v.strictObject({ type: v.literal('broadcast'), messages }),
  relay: v.strictObject({ type: v.literal('relay'), messages }),
  acknowledge: v.strictObject({ type: v.literal('acknowledge'), holdings }),
  digest: v.strictObject({
    type: v.literal('digest'),
    holdings,
    asks: v.boolean(),
    erasedAfter: v.exactOptional(positiveIntegerSchema),
  }),
  dropped: v.strictObject({ type: v.literal('dropped'), holdings }),
});

/** Summarises a message for display in the UI. */
export function describeMessage(message: ReliableMessage): MessageDisplayInfo {
  const kind = message.type.charAt(0).toUpperCase() + message.type.slice(1);
  switch (message.type) {
    case 'broadcast':
    case 'relay': {
      const [first] = message.messages;
      const summary = { origin: first?.origin ?? null, sequence: first?.sequence ?? null };
      return { kind, epoch: 0, entries: message.messages.length, summary };
    }
    case 'acknowledge': {
      const [first] = message.holdings;
      const summary = { origin: first?.origin ?? null, upTo: first?.upTo ?? null };
      return { kind, epoch: 0, entries: 0, answer: 'yes', summary };
    }
    case 'digest':
      return {
        kind,
        epoch: 0,
        entries: 0,
        summary: { origins: message.holdings.length, asks: message.asks },
      };
    case 'dropped':
      return { kind, epoch: 0, entries: 0, answer: 'no', summary: { origins: message.holdings.length } };
  }
}
