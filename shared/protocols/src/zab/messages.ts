import * as v from 'valibot';
import { type ClientMessage, clientMessageSchemas, commandSchema } from '../common/client/index.js';
import {
  CounterSchema,
  createMessageParser,
  type Epoch,
  type Index,
  type NodeId,
  ReceivedNodeIdSchema,
} from '../core/index.js';
import type { EpochAndLastZxid, Transaction } from './history.js';
import { maxTransactionsPerMessage } from './options.js';
import { type Zxid, zxidSchema } from './zxid.js';

/** A vote in ZAB's leader election: the candidate, with its current epoch and last zxid. */
export type Vote = EpochAndLastZxid & { readonly leader: NodeId };

/**
 * A leader election message. It carries the sender's role, its latest epoch and zxid, and its vote (null
 * until it knows a candidate). `acked` is true if the sender has received such a message from the recipient
 * in this round.
 */
export type ElectionNotification = {
  readonly type: 'notification';
  readonly round: number;
  readonly state: 'looking' | 'leading';
  readonly history: EpochAndLastZxid;
  readonly vote: Vote | null;
  readonly acked: boolean;
};
/**
 * FOLLOWERINFO (CEPOCH in the paper): a request to follow, with the highest epoch that the sender has
 * promised.
 */
export type FollowerInfo = { readonly type: 'followerInfo'; readonly acceptedEpoch: Epoch };
/** LEADERINFO (NEWEPOCH in the paper): the new epoch that the prospective leader proposes. */
export type LeaderInfo = { readonly type: 'leaderInfo'; readonly epoch: Epoch };
/**
 * ACKEPOCH (ACK-E in the paper): acknowledges the new epoch and reports the follower's history. `isPromise`
 * is false if the follower had already promised this epoch to another leader.
 */
export type AckEpoch = {
  readonly type: 'ackEpoch';
  readonly epoch: Epoch;
  readonly isPromise: boolean;
  readonly currentEpoch: Epoch;
  readonly last: Zxid;
};
/**
 * The DIFF or TRUNC message, which instructs a follower to keep its history up to the zxid `keep`. The field `of`
 * is the follower's last zxid. If the two are equal, nothing is removed (DIFF). Otherwise the rest is
 * truncated (TRUNC).
 */
export type Synchronize = {
  readonly type: 'synchronize';
  readonly epoch: Epoch;
  readonly of: Zxid;
  readonly keep: Zxid;
  readonly index: Index;
};
/**
 * The SNAP message, which accompanies a snapshot. The leader sends it when a follower needs transactions that
 * have been compacted. The field `of` is that follower's last zxid.
 */
export type Snap = {
  readonly type: 'snap';
  readonly epoch: Epoch;
  readonly of: Zxid;
  readonly index: Index;
  readonly zxid: Zxid;
};
/** PROPOSE: consecutive transactions, the first of which belongs at `index` in the history. */
export type Propose = {
  readonly type: 'propose';
  readonly epoch: Epoch;
  readonly index: Index;
  readonly transactions: readonly Transaction[];
};
/**
 * NEWLEADER: asks a follower to adopt the epoch once it has the leader's initial history, which ends at
 * `index`.
 */
export type NewLeader = { readonly type: 'newLeader'; readonly epoch: Epoch; readonly index: Index };
/**
 * A follower's acknowledgement that its history is on disk up to `index`. `follows` is true once it has
 * adopted the leader's epoch. `next` is the next index that it expects. `round` is the number of the last
 * ping that it received.
 */
export type Ack = {
  readonly type: 'ack';
  readonly epoch: Epoch;
  readonly follows: boolean;
  readonly index: Index;
  readonly next: Index;
  readonly round: number;
};
/** COMMIT: all transactions up to `index` are committed. */
export type Commit = { readonly type: 'commit'; readonly epoch: Epoch; readonly index: Index };
/** PING: the leader's heartbeat, which repeats the commit index and requests an ACK. */
export type Ping = {
  readonly type: 'ping';
  readonly epoch: Epoch;
  readonly round: number;
  readonly committed: Index;
};

/** A message between ZAB servers. */
export type ServerMessage =
  | ElectionNotification
  | FollowerInfo
  | LeaderInfo
  | AckEpoch
  | Synchronize
  | Snap
  | Propose
  | NewLeader
  | Ack
  | Commit
  | Ping;
export type ZabMessage = ServerMessage | ClientMessage;

const number = CounterSchema;
const historyEntries = { epoch: number, zxid: zxidSchema };
const transactionEntries = { zxid: zxidSchema, command: commandSchema };

/** Validates a transaction in a message or on disk. */
export const transactionSchema = v.strictObject(transactionEntries);

/** Validates a decoded frame body as a ZAB message. Throws `InvalidMessageError` if it is invalid. */
export const parseMessage = createMessageParser<ZabMessage>('ZAB', {
  ...clientMessageSchemas,
  notification: v.strictObject({
    type: v.literal('notification'),
    round: number,
    state: v.picklist(['looking', 'leading']),
    history: v.strictObject(historyEntries),
    vote: v.nullable(v.strictObject({ leader: ReceivedNodeIdSchema, ...historyEntries })),
    acked: v.boolean(),
  }),
  followerInfo: v.strictObject({ type: v.literal('followerInfo'), acceptedEpoch: number }),
  leaderInfo: v.strictObject({ type: v.literal('leaderInfo'), epoch: number }),
  ackEpoch: v.strictObject({
    type: v.literal('ackEpoch'),
    epoch: number,
    isPromise: v.boolean(),
    currentEpoch: number,
    last: zxidSchema,
  }),
  synchronize: v.strictObject({
    type: v.literal('synchronize'),
    epoch: number,
    of: zxidSchema,
    keep: zxidSchema,
    index: number,
  }),
  snap: v.strictObject({
    type: v.literal('snap'),
    epoch: number,
    of: zxidSchema,
    index: number,
    zxid: zxidSchema,
  }),
  propose: v.strictObject({
    type: v.literal('propose'),
    epoch: number,
    index: v.pipe(number, v.minValue(1)),
    transactions: v.pipe(v.array(transactionSchema), v.minLength(1), v.maxLength(maxTransactionsPerMessage)),
  }),
  newLeader: v.strictObject({ type: v.literal('newLeader'), epoch: number, index: number }),
  ack: v.strictObject({
    type: v.literal('ack'),
    epoch: number,
    follows: v.boolean(),
    index: number,
    next: number,
    round: number,
  }),
  commit: v.strictObject({ type: v.literal('commit'), epoch: number, index: number }),
  ping: v.strictObject({ type: v.literal('ping'), epoch: number, round: number, committed: number }),
});
