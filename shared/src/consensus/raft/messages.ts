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

/** The sender's name comes with every message, authenticated by the host: candidateId and leaderId need no field. */

/** "Could I win an election in term + 1?" Changes nothing at the receiver (dissertation 9.6). */
export type RequestPreVote = {
  readonly type: 'requestPreVote';
  readonly term: Reign;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: Reign;
};
/** `requestTerm` is the asker's term, which tells late answers from new ones; `term` is the answerer's. */
export type RequestPreVoteResponse = {
  readonly type: 'requestPreVoteResponse';
  readonly term: Reign;
  readonly requestTerm: Reign;
  readonly voteGranted: boolean;
};
/** `leadershipTransfer`: the leader itself asked for this election, so having heard it is no reason to refuse (4.2.3). */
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
/** The leader wants its receiver to lead, and to start an election at once (dissertation 3.10). */
export type TimeoutNow = { readonly type: 'timeoutNow'; readonly term: Reign };
/** `round` counts the leader's ReadIndex rounds; its echo proves that the sender still led when the round began. */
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
  /** The follower holds the leader's log up to here, durably. */
  readonly matchIndex: Index;
  readonly round: number;
};
export type AppendEntriesRejected = {
  readonly type: 'appendEntriesResponse';
  readonly success: false;
  readonly term: Reign;
  /** Of the message it answers. */
  readonly prevLogIndex: Index;
  /** The term at prevLogIndex, null where the log ends before, and where the leader should look next. */
  readonly conflictTerm: Reign | null;
  readonly conflictIndex: Index;
  readonly round: number;
};
export type AppendEntriesResponse = AppendEntriesAccepted | AppendEntriesRejected;
/** The host moves the snapshot itself; this arrives when all of it is there. */
export type InstallSnapshot = {
  readonly type: 'installSnapshot';
  readonly term: Reign;
  readonly lastIncludedIndex: Index;
  readonly lastIncludedTerm: Reign;
  /** In force at lastIncludedIndex. */
  readonly configuration: ConfigurationAt;
};
export type InstallSnapshotResponse = {
  readonly type: 'installSnapshotResponse';
  readonly term: Reign;
  readonly matchIndex: Index;
};

/** The messages between servers; all but the pre-vote fall under the rules for terms. */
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

/** Checks a decoded frame's body. Throws `MessageError` with the reason when it is no message of Raft's. */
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
