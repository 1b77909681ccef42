import * as v from 'valibot';
import { type ClientMessage, clientMessageSchemas, commandSchema } from '../common/client/index.js';
import { CounterSchema, createMessageParser, type Epoch, type Index } from '../core/index.js';
import { type ClockSpeed, clockSpeedSchema } from './extensions/lease.js';
import { maxValuesPerMessage } from './options.js';

/**
 * The value of a Multi-Paxos slot: an encoded client command, or null for a no-op that fills a gap in the
 * log.
 */
export type SlotValue = Uint8Array | null;

/** Returns the size of a value in bytes: 0 for a no-op or an empty slot. */
export function getValueSizeBytes(value: SlotValue | undefined): number {
  return value?.length ?? 0;
}
/** A value together with the ballot in which an acceptor accepted it. */
export type Proposal = { readonly ballot: Epoch; readonly value: SlotValue };
export type SlotProposal = Proposal & { readonly slot: Index };

/** Phase 1a: asks for a promise, and for the proposals accepted in all slots after `after`. */
export type Prepare = { readonly type: 'prepare'; readonly ballot: Epoch; readonly after: Index };
/**
 * Phase 1b: promises to accept no lower ballot. The sender knows the chosen values up to `chosenIndex`, and
 * `accepted` lists its proposals in later slots. `isWhole` is false if more proposals remain than fit in this
 * message.
 */
export type PromiseMessage = {
  readonly type: 'promise';
  readonly ballot: Epoch;
  readonly chosenIndex: Index;
  readonly accepted: readonly SlotProposal[];
  readonly isWhole: boolean;
};
/**
 * Rejects a ballot because the acceptor has promised a higher one or has an active leader. `promised` is its
 * current promise.
 */
export type BallotRefusedMessage = {
  readonly type: 'refused';
  readonly ballot: Epoch;
  readonly promised: Epoch;
};
/**
 * Phase 2a: proposes values for consecutive slots starting at `slot`. It also reports that all slots up to
 * `chosenIndex` are chosen.
 */
export type Accept = {
  readonly type: 'accept';
  readonly ballot: Epoch;
  readonly slot: Index;
  readonly values: readonly SlotValue[];
  readonly chosenIndex: Index;
};
/** Phase 2b: confirms that `count` slots starting at `slot` are accepted in `ballot` and durable. */
export type Accepted = {
  readonly type: 'accepted';
  readonly ballot: Epoch;
  readonly slot: Index;
  readonly count: number;
};
/**
 * The leader's heartbeat. It reports the index up to which all slots are chosen. The receiver acknowledges it
 * only if `round` is above 0.
 */
export type Heartbeat = {
  readonly type: 'heartbeat';
  readonly ballot: Epoch;
  readonly chosenIndex: Index;
  readonly round: number;
  /**
   * The speed of the leader's clock relative to real time, or absent for normal speed. It determines how long
   * the receiver must honour the leader's lease.
   */
  readonly speed?: ClockSpeed;
};
/** Acknowledges a heartbeat round, confirming that the sender has promised no higher ballot. */
export type HeartbeatAck = { readonly type: 'heartbeatAck'; readonly ballot: Epoch; readonly round: number };
/** A learner's request for the chosen values from slot `from` onwards. */
export type FetchChosenValuesMessage = { readonly type: 'fetch'; readonly from: Index };
export type ChosenValuesMessage = {
  readonly type: 'learn';
  readonly from: Index;
  readonly chosen: readonly Proposal[];
  readonly chosenIndex: Index;
};
/**
 * Announces a snapshot that replaces slots that the sender has compacted. The snapshot's data travels
 * separately, and this message is delivered once all of it has arrived.
 */
export type SnapshotMessage = { readonly type: 'snapshot'; readonly index: Index; readonly ballot: Epoch };

/** A message between Multi-Paxos servers. */
export type ServerMessage =
  | Prepare
  | PromiseMessage
  | BallotRefusedMessage
  | Accept
  | Accepted
  | Heartbeat
  | HeartbeatAck
  | FetchChosenValuesMessage
  | ChosenValuesMessage
  | SnapshotMessage;
export type MultiPaxosMessage = ServerMessage | ClientMessage;

const number = CounterSchema;
const positiveCounter = v.pipe(number, v.minValue(1));
const value = v.nullable(commandSchema);
const proposal = { ballot: number, value };

/** Validates a proposal in a message or on disk. */
export const proposalSchema = v.strictObject(proposal);
export const slotProposalSchema = v.strictObject({ ...proposal, slot: positiveCounter });

/** Validates a decoded frame body as a Multi-Paxos message. Throws `InvalidMessageError` if it is invalid. */
export const parseMessage = createMessageParser<MultiPaxosMessage>('Multi-Paxos', {
  ...clientMessageSchemas,
  prepare: v.strictObject({ type: v.literal('prepare'), ballot: positiveCounter, after: number }),
  promise: v.strictObject({
    type: v.literal('promise'),
    ballot: positiveCounter,
    chosenIndex: number,
    accepted: v.pipe(v.array(slotProposalSchema), v.maxLength(maxValuesPerMessage)),
    isWhole: v.boolean(),
  }),
  refused: v.strictObject({ type: v.literal('refused'), ballot: positiveCounter, promised: number }),
  accept: v.strictObject({
    type: v.literal('accept'),
    ballot: positiveCounter,
    slot: positiveCounter,
    values: v.pipe(v.array(value), v.minLength(1), v.maxLength(maxValuesPerMessage)),
    chosenIndex: number,
  }),
  accepted: v.strictObject({
    type: v.literal('accepted'),
    ballot: positiveCounter,
    slot: positiveCounter,
    count: positiveCounter,
  }),
  heartbeat: v.strictObject({
    type: v.literal('heartbeat'),
    ballot: positiveCounter,
    chosenIndex: number,
    round: number,
    speed: v.exactOptional(clockSpeedSchema),
  }),
  heartbeatAck: v.strictObject({ type: v.literal('heartbeatAck'), ballot: positiveCounter, round: number }),
  fetch: v.strictObject({ type: v.literal('fetch'), from: positiveCounter }),
  learn: v.strictObject({
    type: v.literal('learn'),
    from: positiveCounter,
    chosen: v.pipe(v.array(proposalSchema), v.maxLength(maxValuesPerMessage)),
    chosenIndex: number,
  }),
  snapshot: v.strictObject({ type: v.literal('snapshot'), index: positiveCounter, ballot: number }),
});
