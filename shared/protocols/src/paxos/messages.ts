import * as v from 'valibot';
import {
  CounterSchema,
  createMessageParser,
  type Epoch,
  type NodeId,
  ReceivedNodeIdSchema,
} from '../core/index.js';
import { maxValueBytesLimit } from './options.js';

/** A value that can be chosen: a payload and the node whose user submitted it. */
export type PaxosValue = { readonly by: NodeId; readonly payload: Uint8Array };
/** A value together with the ballot in which it is proposed. */
export type Proposal = { readonly ballot: Epoch; readonly value: PaxosValue };

/** Phase 1a: asks an acceptor to promise to accept no lower ballot, and to report what it has accepted. */
export type Prepare = { readonly type: 'prepare'; readonly ballot: Epoch };
/** Phase 1b: an acceptor's promise. `accepted` is its highest-numbered accepted proposal, or null. */
export type PromiseMessage = {
  readonly type: 'promise';
  readonly ballot: Epoch;
  readonly accepted: Proposal | null;
};
/** Phase 2a: asks an acceptor to accept a proposal. */
export type Accept = { readonly type: 'accept' } & Proposal;
/** Phase 2b: notifies every learner that an acceptor has accepted a proposal. */
export type Accepted = { readonly type: 'accepted' } & Proposal;
/** Rejects a ballot because the acceptor has promised the higher ballot `promised`. */
export type BallotRefusedMessage = {
  readonly type: 'refused';
  readonly ballot: Epoch;
  readonly promised: Epoch;
};
/** A learner's request for the chosen value. */
export type ChosenValueRequest = { readonly type: 'ask' };
/** Announces the chosen value, with the ballot in which the sender learned it. */
export type ChosenValueMessage = { readonly type: 'chosen' } & Proposal;
/** Forwards a value to a proposer from a node that is not a proposer. */
export type ForwardedValueMessage = { readonly type: 'propose'; readonly value: PaxosValue };

export type PaxosMessage =
  | Prepare
  | PromiseMessage
  | Accept
  | Accepted
  | BallotRefusedMessage
  | ChosenValueRequest
  | ChosenValueMessage
  | ForwardedValueMessage;

const ballot = v.pipe(CounterSchema, v.minValue(1));
const payload = v.pipe(
  v.instance(Uint8Array),
  v.check((bytes) => bytes.length <= maxValueBytesLimit, 'a value is too large'),
);
const value = v.strictObject({ by: ReceivedNodeIdSchema, payload });

/** Validates a proposal in a message or on disk. */
export const proposalSchema = v.strictObject({ ballot, value });

export const parseMessage = createMessageParser<PaxosMessage>('Paxos', {
  prepare: v.strictObject({ type: v.literal('prepare'), ballot }),
  promise: v.strictObject({ type: v.literal('promise'), ballot, accepted: v.nullable(proposalSchema) }),
  accept: v.strictObject({ type: v.literal('accept'), ballot, value }),
  accepted: v.strictObject({ type: v.literal('accepted'), ballot, value }),
  refused: v.strictObject({ type: v.literal('refused'), ballot, promised: ballot }),
  ask: v.strictObject({ type: v.literal('ask') }),
  chosen: v.strictObject({ type: v.literal('chosen'), ballot, value }),
  propose: v.strictObject({ type: v.literal('propose'), value }),
});
