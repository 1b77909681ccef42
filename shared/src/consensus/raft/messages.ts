import * as v from 'valibot';
import { type Index, messageParser, type Reign } from '../../core/index.js';
import {
  type ClientMessage,
  clientSchemas,
  commandSchema,
  configurationIdSchema,
  nodesSchema,
  votersSchema,
} from '../client/index.js';
import { type Speed, speedSchema } from '../log/index.js';
import type { ConfigurationAt } from './configuration.js';
import type { LogEntry } from './log.js';

/**
 * The messages omit the paper's `candidateId` and `leaderId`, because the runtime supplies the authenticated
 * sender.
 */

/**
 * Asks whether the sender could win an election in `term + 1`. It changes no state at the receiver
 * (dissertation 9.6).
 */
export type RequestPreVote = {
  readonly type: 'requestPreVote';
  readonly term: Reign;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: Reign;
};
/**
 * The response to a PreVote request. `term` is the responder's term. `requestTerm` echoes the request's term,
 * so that stale responses can be ignored.
 */
export type RequestPreVoteResponse = {
  readonly type: 'requestPreVoteResponse';
  readonly term: Reign;
  readonly requestTerm: Reign;
  readonly voteGranted: boolean;
};
/**
 * The RequestVote RPC. `leadershipTransfer` means that the leader asked for this election, so voters do not
 * reject it for having an active leader (dissertation 4.2.3).
 */
export type RequestVote = {
  readonly type: 'requestVote';
  readonly term: Reign;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: Reign;
  readonly leadershipTransfer: boolean;
};
export type RequestVoteResponse = {
  readonly type: 'requestVoteResponse';
  readonly term: Reign;
  readonly voteGranted: boolean;
};
/** Instructs the target of a leadership transfer to start an election immediately (dissertation 3.10). */
export type TimeoutNow = { readonly type: 'timeoutNow'; readonly term: Reign };
/**
 * The AppendEntries RPC. `round` numbers the leader's heartbeat rounds for ReadIndex. Followers echo it to
 * confirm that the sender was still leader when the round began.
 */
export type AppendEntries = {
  readonly type: 'appendEntries';
  readonly term: Reign;
  readonly prevLogIndex: Index;
  readonly prevLogTerm: Reign;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: Index;
  readonly round: number;
  /** The speed of the leader's clock, which decides how long the receiver's lease grant lasts. Absent means real time. */
  readonly speed?: Speed;
};
export type AppendEntriesAccepted = {
  readonly type: 'appendEntriesResponse';
  readonly success: true;
  readonly term: Reign;
  /** The highest index up to which the follower's durable log matches the leader's. */
  readonly matchIndex: Index;
  readonly round: number;
};
export type AppendEntriesRejected = {
  readonly type: 'appendEntriesResponse';
  readonly success: false;
  readonly term: Reign;
  /** The `prevLogIndex` of the rejected request. */
  readonly prevLogIndex: Index;
  /**
   * The follower's term at `prevLogIndex`, or null if its log is shorter. `conflictIndex` is where the leader
   * should retry.
   */
  readonly conflictTerm: Reign | null;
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
  readonly term: Reign;
  readonly lastIncludedIndex: Index;
  readonly lastIncludedTerm: Reign;
  /** The configuration in effect at `lastIncludedIndex`. */
  readonly configuration: ConfigurationAt;
};
export type InstallSnapshotResponse = {
  readonly type: 'installSnapshotResponse';
  readonly term: Reign;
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

const entriesMax = 4_096;
const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

export const configurationSchema = v.strictObject({
  voters: votersSchema,
  incoming: v.nullable(votersSchema),
  learners: nodesSchema,
});

export const configurationAtSchema = v.strictObject({
  ...configurationIdSchema.entries,
  configuration: configurationSchema,
});

export const logEntrySchema = v.variant('kind', [
  v.strictObject({ term: whole, kind: v.literal('command'), command: commandSchema }),
  v.strictObject({ term: whole, kind: v.literal('noop') }),
  v.strictObject({ term: whole, kind: v.literal('configuration'), configuration: configurationSchema }),
]);

/** Such an entry would bypass the bound on term jumps, and its log would look the most up to date in every later election. */
const futureTerm = 'an entry has a higher term than its leader';

const lastLog = { term: whole, lastLogIndex: whole, lastLogTerm: whole };

/** Validates a decoded frame body as a Raft message. Throws `MessageError` if it is invalid. */
export const parseMessage = messageParser<RaftMessage>('Raft', {
  ...clientSchemas,
  requestPreVote: v.strictObject({ type: v.literal('requestPreVote'), ...lastLog }),
  requestPreVoteResponse: v.strictObject({
    type: v.literal('requestPreVoteResponse'),
    term: whole,
    requestTerm: whole,
    voteGranted: v.boolean(),
  }),
  requestVote: v.strictObject({
    type: v.literal('requestVote'),
    ...lastLog,
    leadershipTransfer: v.boolean(),
  }),
  requestVoteResponse: v.strictObject({
    type: v.literal('requestVoteResponse'),
    term: whole,
    voteGranted: v.boolean(),
  }),
  timeoutNow: v.strictObject({ type: v.literal('timeoutNow'), term: whole }),
  appendEntries: v.pipe(
    v.strictObject({
      type: v.literal('appendEntries'),
      term: whole,
      prevLogIndex: whole,
      prevLogTerm: whole,
      entries: v.pipe(v.array(logEntrySchema), v.maxLength(entriesMax)),
      leaderCommit: whole,
      round: whole,
      speed: v.exactOptional(speedSchema),
    }),
    v.check(({ term, entries }) => entries.every((entry) => entry.term <= term), futureTerm),
  ),
  appendEntriesResponse: v.variant('success', [
    v.strictObject({
      type: v.literal('appendEntriesResponse'),
      success: v.literal(true),
      term: whole,
      matchIndex: whole,
      round: whole,
    }),
    v.strictObject({
      type: v.literal('appendEntriesResponse'),
      success: v.literal(false),
      term: whole,
      prevLogIndex: whole,
      conflictTerm: v.nullable(whole),
      conflictIndex: whole,
      round: whole,
    }),
  ]),
  installSnapshot: v.pipe(
    v.strictObject({
      type: v.literal('installSnapshot'),
      term: whole,
      lastIncludedIndex: whole,
      lastIncludedTerm: whole,
      configuration: configurationAtSchema,
    }),
    v.check(
      ({ term, lastIncludedTerm, configuration }) => Math.max(lastIncludedTerm, configuration.term) <= term,
      futureTerm,
    ),
  ),
  installSnapshotResponse: v.strictObject({
    type: v.literal('installSnapshotResponse'),
    term: whole,
    matchIndex: whole,
  }),
});
