import * as v from 'valibot';
import { type MessageInfo, messageParser, type NodeId } from '../../core/index.js';
import { payload, positive, sender } from '../common/schemas.js';

/** Maximum number of peers, and of origins, that a node tracks. A tab cannot have more links than this. */
export const nodesMax = 256;

/** Carries one broadcast. Its origin is the sender, which the runtime has authenticated. */
export type Broadcast = {
  readonly type: 'broadcast';
  readonly incarnation: number;
  readonly sequence: number;
  /**
   * The lowest sequence number that may still be sent to this receiver. Lower ones were acknowledged,
   * dropped, or sent before the receiver was known.
   */
  readonly base: number;
  readonly payload: Uint8Array;
};
/** Acknowledges one broadcast, so that the origin stops retransmitting it. */
export type Acknowledge = {
  readonly type: 'acknowledge';
  readonly incarnation: number;
  readonly sequence: number;
  /** The sender's other connected peers. Only a voter includes this, in an acknowledgement to a non-voter. */
  readonly reaches?: readonly NodeId[];
};
export type BestEffortMessage = Broadcast | Acknowledge;

export const parseMessage = messageParser<BestEffortMessage>('best-effort broadcast', {
  broadcast: v.strictObject({
    type: v.literal('broadcast'),
    incarnation: positive,
    sequence: positive,
    base: positive,
    payload,
  }),
  acknowledge: v.strictObject({
    type: v.literal('acknowledge'),
    incarnation: positive,
    sequence: positive,
    reaches: v.exactOptional(v.pipe(v.array(sender), v.maxLength(nodesMax))),
  }),
});

/** Summarises a message for display in the UI. */
export function describe(message: BestEffortMessage): MessageInfo {
  const { incarnation, sequence } = message;
  if (message.type === 'acknowledge') {
    return { kind: 'Acknowledge', reign: 0, entries: 0, answer: 'yes', summary: { incarnation, sequence } };
  }
  const summary = { incarnation, sequence, bytes: message.payload.length };
  return { kind: 'Broadcast', reign: 0, entries: 1, summary };
}
