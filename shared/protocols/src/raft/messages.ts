import * as v from 'valibot';
import {
  type ClientMessage,
  clientMessageSchemas,
  commandSchema,
  configurationIdSchema,
  nodeIdListSchema,
  votersSchema,
} from '../common/client/index.js';
import { createMessageParser, createWholeNumberSchema, type Epoch, type Index } from '../core/index.js';
import type { ConfigurationEntry } from './configuration.js';
import type { LogEntry } from './log.js';

/*
 * The messages omit the paper's `candidateId` and `leaderId`, because the runtime supplies the authenticated
 * sender.
 */

/**
 * Asks whether the sender could win an election in `term + 1`. It changes no state at the receiver
 * (dissertation 9.6).
 */
export type RequestPreVote = {
  readonly type: 'requestPreVote';
  readonly term: Epoch;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: Epoch;
};
/**
 * The response to a PreVote request. `term` is the responder's term. `requestTerm` echoes the request's term,
 * so that stale responses can be ignored.
 */
export type RequestPreVoteResponse = {
  readonly type: 'requestPreVoteResponse';
  readonly term: Epoch;
  readonly requestTerm: Epoch;
  readonly voteGranted: boolean;
};
/**
 * The RequestVote RPC. `leadershipTransfer` means that the leader asked for this election, so voters do not
 * reject it for having an active leader (dissertation 4.2.3).
 */
export type RequestVote = {
  readonly type: 'requestVote';
  readonly term: Epoch;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: Epoch;
  readonly leadershipTransfer: boolean;
};
export type RequestVoteResponse = {
  readonly type: 'requestVoteResponse';
  readonly term: Epoch;
  readonly voteGranted: boolean;
};
/** Instructs the target of a leadership transfer to start an election immediately (dissertation 3.10). */
export type TimeoutNow = { readonly type: 'timeoutNow'; readonly term: Epoch };
/**
 * The AppendEntries RPC. `round` is a heartbeat counter that followers echo in their responses. The leader
 * uses the echoes to confirm that it is still the leader before it serves reads, and to recognise delayed
 * rejections.
 */
export type AppendEntries = {
  readonly type: 'appendEntries';
  readonly term: Epoch;
  readonly prevLogIndex: Index;
  readonly prevLogTerm: Epoch;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: Index;
  readonly round: number;
};
export type AppendEntriesAccepted = {
  readonly type: 'appendEntriesResponse';
  readonly success: true;
  readonly term: Epoch;
  /** The highest index up to which the follower's durable log matches the leader's. */
  readonly matchIndex: Index;
  readonly round: number;
};
export type AppendEntriesRejected = {
  readonly type: 'appendEntriesResponse';
  readonly success: false;
  readonly term: Epoch;
  /** The `prevLogIndex` of the rejected request. */
  readonly prevLogIndex: Index;
  /**
   * The follower's term at `prevLogIndex`, or null if its log is shorter. `conflictIndex` is where the leader
   * should retry.
   */
  readonly conflictTerm: Epoch | null;
  readonly conflictIndex: Index;
  readonly round: number;
};
export type AppendEntriesResponse = AppendEntriesAccepted | AppendEntriesRejected;
/**
 * The InstallSnapshot RPC. The runtime transfers the snapshot's data, and delivers this message once all of
 * it has arrived.
 */
export type InstallSnapshot = {
  readonly type: 'installSnapshot';
  readonly term: Epoch;
  readonly lastIncludedIndex: Index;
  readonly lastIncludedTerm: Epoch;
  /** The configuration in effect at `lastIncludedIndex`. */
  readonly configuration: ConfigurationEntry;
};
export type InstallSnapshotResponse = {
  readonly type: 'installSnapshotResponse';
  readonly term: Epoch;
  readonly matchIndex: Index;
};

/** A message between Raft servers. The term rules of section 5.1 apply to all of them except PreVote. */
export type ServerMessage =
  | RequestPreVote
  | RequestPreVoteResponse
  | RequestVote
  | RequestVoteResponse
  | TimeoutNow
  | AppendEntries
  | AppendEntriesResponse
  | InstallSnapshot
  | InstallSnapshotResponse;
export type RaftMessage = ServerMessage | ClientMessage;

const maxEntries = 4_096;
const nonNegativeInt = createWholeNumberSchema();

export const configurationSchema = v.strictObject({
  voters: votersSchema,
  incoming: v.nullable(votersSchema),
  learners: nodeIdListSchema,
});

export const configurationEntrySchema = v.strictObject({
  ...configurationIdSchema.entries,
  configuration: configurationSchema,
});

export const logEntrySchema = v.variant('kind', [
  v.strictObject({ term: nonNegativeInt, kind: v.literal('command'), command: commandSchema }),
  v.strictObject({ term: nonNegativeInt, kind: v.literal('noop') }),
  v.strictObject({
    term: nonNegativeInt,
    kind: v.literal('configuration'),
    configuration: configurationSchema,
  }),
]);

/**
 * The error text for a message that contains an entry with a higher term than its sender's. Accepting that
 * entry would make the receiver's log look the most up to date in later elections.
 */
const futureTerm = 'an entry has a higher term than its leader';

const lastLog = { term: nonNegativeInt, lastLogIndex: nonNegativeInt, lastLogTerm: nonNegativeInt };

/** Validates a decoded frame body as a Raft message. Throws `InvalidMessageError` if it is invalid. */
export const parseMessage = createMessageParser<RaftMessage>('Raft', {
  ...clientMessageSchemas,
  requestPreVote: v.strictObject({ type: v.literal('requestPreVote'), ...lastLog }),
  requestPreVoteResponse: v.strictObject({
    type: v.literal('requestPreVoteResponse'),
    term: nonNegativeInt,
    requestTerm: nonNegativeInt,
    voteGranted: v.boolean(),
  }),
  requestVote: v.strictObject({
    type: v.literal('requestVote'),
    ...lastLog,
    leadershipTransfer: v.boolean(),
  }),
  requestVoteResponse: v.strictObject({
    type: v.literal('requestVoteResponse'),
    term: nonNegativeInt,
    voteGranted: v.boolean(),
  }),
  timeoutNow: v.strictObject({ type: v.literal('timeoutNow'), term: nonNegativeInt }),
  appendEntries: v.pipe(
    v.strictObject({
      type: v.literal('appendEntries'),
      term: nonNegativeInt,
      prevLogIndex: nonNegativeInt,
      prevLogTerm: nonNegativeInt,
      entries: v.pipe(v.array(logEntrySchema), v.maxLength(maxEntries)),
      leaderCommit: nonNegativeInt,
      round: nonNegativeInt,
    }),
    v.check(({ term, entries }) => entries.every((entry) => entry.term <= term), futureTerm),
  ),
  appendEntriesResponse: v.variant('success', [
    v.strictObject({
      type: v.literal('appendEntriesResponse'),
      success: v.literal(true),
      term: nonNegativeInt,
      matchIndex: nonNegativeInt,
      round: nonNegativeInt,
    }),
    v.strictObject({
      type: v.literal('appendEntriesResponse'),
      success: v.literal(false),
      term: nonNegativeInt,
      prevLogIndex: nonNegativeInt,
      conflictTerm: v.nullable(nonNegativeInt),
      conflictIndex: nonNegativeInt,
      round: nonNegativeInt,
    }),
  ]),
  installSnapshot: v.pipe(
    v.strictObject({
      type: v.literal('installSnapshot'),
      term: nonNegativeInt,
      lastIncludedIndex: nonNegativeInt,
      lastIncludedTerm: nonNegativeInt,
      configuration: configurationEntrySchema,
    }),
    v.check(
      ({ term, lastIncludedTerm, configuration }) => Math.max(lastIncludedTerm, configuration.term) <= term,
      futureTerm,
    ),
  ),
  installSnapshotResponse: v.strictObject({
    type: v.literal('installSnapshotResponse'),
    term: nonNegativeInt,
    matchIndex: nonNegativeInt,
  }),
});
