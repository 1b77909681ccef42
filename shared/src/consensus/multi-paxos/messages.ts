import * as v from 'valibot';
import { CounterSchema, type Index, messageParser, type Reign } from '../../core/index.js';
import { type ClientMessage, clientSchemas, commandSchema } from '../client/index.js';
import { type Speed, speedSchema } from '../log/index.js';
import { commandsMax } from './options.js';

/** A change of the store, in its sessions' envelope; null for a no-op, which fills a gap. */
export type Value = Uint8Array | null;

/** Returns the size of a value in bytes: 0 for a no-op or an empty slot. */
export function sizeOf(value: Value | undefined): number {
  return value?.length ?? 0;
}
/** What an acceptor has accepted last in a slot. */
export type Proposal = { readonly ballot: Reign; readonly value: Value };
export type SlotProposal = Proposal & { readonly slot: Index };

/** Phase 1a: asks for a promise, and for what was accepted in slots after `after`; one message covers them all. */
export type Prepare = { readonly type: 'prepare'; readonly ballot: Reign; readonly after: Index };
/**
 * Phase 1b: accepts nothing below the ballot any more. It knows what is chosen up to `chosenIndex`, and `accepted` is what it has accepted
 * behind that. `isWhole`: there is no more of it than fits here.
 */
export type Promised = {
  readonly type: 'promise';
  readonly ballot: Reign;
  readonly chosenIndex: Index;
  readonly accepted: readonly SlotProposal[];
  readonly isWhole: boolean;
};
/** It has promised a higher ballot, or hears the leader of one: `promised` is the highest that it knows. */
export type Refused = { readonly type: 'refused'; readonly ballot: Reign; readonly promised: Reign };
/** Phase 2a, for slots that follow one another. Everything up to `chosenIndex` is chosen. */
export type Accept = {
  readonly type: 'accept';
  readonly ballot: Reign;
  readonly slot: Index;
  readonly values: readonly Value[];
  readonly chosenIndex: Index;
};
/** Phase 2b: so many slots from `slot` on are on its disk, accepted at this ballot. */
export type Accepted = {
  readonly type: 'accepted';
  readonly ballot: Reign;
  readonly slot: Index;
  readonly count: number;
};
/** Says that the leader is there, and what is chosen. Above 0, `round` asks for an answer. */
export type Heartbeat = {
  readonly type: 'heartbeat';
  readonly ballot: Reign;
  readonly chosenIndex: Index;
  readonly round: number;
  /** The speed of the leader's clock, which decides how long the receiver's lease grant lasts. Absent means real time. */
  readonly speed?: Speed;
};
/** Still promises no higher ballot than this one. */
export type Heard = { readonly type: 'heard'; readonly ballot: Reign; readonly round: number };
/** A learner lacks what is chosen from `from` on. */
export type Fetch = { readonly type: 'fetch'; readonly from: Index };
export type Learn = {
  readonly type: 'learn';
  readonly from: Index;
  readonly chosen: readonly Proposal[];
  readonly chosenIndex: Index;
};
/** The log no longer reaches back so far. The host moves the snapshot itself; this arrives when all of it is there. */
export type Snapshot = { readonly type: 'snapshot'; readonly index: Index; readonly ballot: Reign };

/** What servers say to each other. */
export type ServerMessage =
  | Prepare
  | Promised
  | Refused
  | Accept
  | Accepted
  | Heartbeat
  | Heard
  | Fetch
  | Learn
  | Snapshot;
export type MultiPaxosMessage = ServerMessage | ClientMessage;

const number = CounterSchema;
const place = v.pipe(number, v.minValue(1));
const value = v.nullable(commandSchema);
const proposal = { ballot: number, value };

/** As it stands in messages and on disks. */
export const proposalSchema = v.strictObject(proposal);
export const slotProposalSchema = v.strictObject({ ...proposal, slot: place });

/** Checks a decoded frame's body. Throws `MessageError` with the reason when it is no message of Multi-Paxos'. */
export const parseMessage = messageParser<MultiPaxosMessage>('Multi-Paxos', {
  ...clientSchemas,
  prepare: v.strictObject({ type: v.literal('prepare'), ballot: place, after: number }),
  promise: v.strictObject({
    type: v.literal('promise'),
    ballot: place,
    chosenIndex: number,
    accepted: v.pipe(v.array(slotProposalSchema), v.maxLength(commandsMax)),
    isWhole: v.boolean(),
  }),
  refused: v.strictObject({ type: v.literal('refused'), ballot: place, promised: number }),
  accept: v.strictObject({
    type: v.literal('accept'),
    ballot: place,
    slot: place,
    values: v.pipe(v.array(value), v.minLength(1), v.maxLength(commandsMax)),
    chosenIndex: number,
  }),
  accepted: v.strictObject({ type: v.literal('accepted'), ballot: place, slot: place, count: place }),
  heartbeat: v.strictObject({
    type: v.literal('heartbeat'),
    ballot: place,
    chosenIndex: number,
    round: number,
    speed: v.exactOptional(speedSchema),
  }),
  heard: v.strictObject({ type: v.literal('heard'), ballot: place, round: number }),
  fetch: v.strictObject({ type: v.literal('fetch'), from: place }),
  learn: v.strictObject({
    type: v.literal('learn'),
    from: place,
    chosen: v.pipe(v.array(proposalSchema), v.maxLength(commandsMax)),
    chosenIndex: number,
  }),
  snapshot: v.strictObject({ type: v.literal('snapshot'), index: place, ballot: number }),
});
