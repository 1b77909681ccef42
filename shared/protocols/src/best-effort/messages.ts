import * as v from 'valibot';
import { nodeIdSchema, payloadSchema, positiveIntegerSchema } from '../common/broadcast/schemas.js';
import { createMessageParser, type MessageDisplayInfo, type NodeId } from '../core/index.js';

/**
 * Maximum number of peers that a node tracks, and also of broadcast senders. A tab cannot have more links
 * than this.
 */
export const maxTrackedNodes = 256;

/**
 * A message that carries one broadcast. It has no origin field, because the origin is always the
 * authenticated sender.
 */
export type BroadcastMessage = {
  readonly type: 'broadcast';
  readonly originIncarnation: number;
  readonly sequence: number;
  /**
   * The lowest sequence number that may still be sent to this receiver. Lower ones were acknowledged,
   * dropped, or sent before the receiver was known.
   */
  readonly base: number;
  readonly payload: Uint8Array;
};
/** Acknowledges one broadcast, so that the origin stops retransmitting it. */
export type AcknowledgeMessage = {
  readonly type: 'acknowledge';
  readonly originIncarnation: number;
  readonly sequence: number;
  /**
   * The other peers that the acknowledging node is connected to, so that the sender can discover more
   * receivers. Only the core nodes (`voters`), to which every node connects, send this list.
   */
  readonly reaches?: readonly NodeId[];
};
export type BestEffortMessage = BroadcastMessage | AcknowledgeMessage;

export const parseMessage = createMessageParser<BestEffortMessage>('best-effort broadcast', {
  broadcast: v.strictObject({
    type: v.literal('broadcast'),
    originIncarnation: positiveIntegerSchema,
    sequence: positiveIntegerSchema,
    base: positiveIntegerSchema,
    payload: payloadSchema,
  }),
  acknowledge: v.strictObject({
    type: v.literal('acknowledge'),
    originIncarnation: positiveIntegerSchema,
    sequence: positiveIntegerSchema,
    reaches: v.exactOptional(v.pipe(v.array(nodeIdSchema), v.maxLength(maxTrackedNodes))),
  }),
});

/** Summarises a message for display in the UI. */
export function describeMessage(message: BestEffortMessage): MessageDisplayInfo {
  const { originIncarnation, sequence } = message;
  if (message.type === 'acknowledge') {
    return {
      kind: 'Acknowledge',
      epoch: 0,
      entries: 0,
      answer: 'yes',
      summary: { originIncarnation, sequence },
    };
  }
  const summary = { originIncarnation, sequence, bytes: message.payload.length };
  return { kind: 'Broadcast', epoch: 0, entries: 1, summary };
}
