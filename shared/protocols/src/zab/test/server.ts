import { extractSentMessages, makeClientMessage, ProcessHarness } from '../../../testing/index.js';
import type { ClientRequests } from '../../common/client/index.js';
import { lastIndex } from '../../common/log/index.js';
import type { Effect } from '../../core/index.js';
import { type EpochAndLastZxid, lastZxid, type Transaction } from '../history.js';
import type { Ack, AckEpoch, ElectionNotification, Vote, ZabMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import type { ZabState } from '../state.js';
import { zabServer } from '../zab.js';
import { initialZxid, type Zxid } from '../zxid.js';

/** A single ZAB server under test, named `a`. */
export type TestServer = ProcessHarness<ZabState, ZabMessage>;

export const fiveVoters = ['a', 'b', 'c', 'd', 'e'] as const;

export function createServer(voters: readonly string[] = ['a', 'b', 'c'], options: object = {}): TestServer {
  return new ProcessHarness<ZabState, ZabMessage>(zabServer, { options: parseOptions(options), voters });
}

/** Creates server `a` and starts it, connected to all other voters. */
export function startServer(voters: readonly string[] = ['a', 'b', 'c'], options: object = {}): TestServer {
  const a = createServer(voters, options);
  a.start(...voters.filter((voter) => voter !== 'a'));
  return a;
}

export const zxid = (epoch: number, counter: number): Zxid => ({ epoch, counter });

export const transaction = (epoch: number, counter: number): Transaction => ({
  zxid: zxid(epoch, counter),
  command: Uint8Array.of(epoch, counter),
});

const emptyHistory: EpochAndLastZxid = { epoch: 0, zxid: initialZxid };

export const makeVote = (leader: string, history: EpochAndLastZxid = emptyHistory): Vote => ({
  leader,
  ...history,
});

/**
 * Builds a leader election notification. By default the sender is looking for a leader, has received the
 * recipient's notification and has not voted.
 */
export const makeNotification = (overrides: Partial<ElectionNotification> = {}): ElectionNotification => ({
  type: 'notification',
  round: 1,
  state: 'looking',
  history: emptyHistory,
  vote: null,
  acked: true,
  ...overrides,
});

export const makeAckEpoch = (overrides: Partial<AckEpoch> = {}): AckEpoch => ({
  type: 'ackEpoch',
  epoch: 1,
  isPromise: true,
  currentEpoch: 0,
  last: initialZxid,
  ...overrides,
});

export const makeAck = (overrides: Partial<Ack> = {}): Ack => ({
  type: 'ack',
  epoch: 1,
  follows: true,
  index: 0,
  next: 1,
  round: 0,
  ...overrides,
});

export const makePropose = (
  epoch: number,
  index: number,
  ...transactions: readonly Transaction[]
): ZabMessage => ({
  type: 'propose',
  epoch,
  index,
  transactions,
});

/** Builds a write request from client `z`, whose command is the request number. */
export const writeRequest = (request: number): ClientRequests =>
  makeClientMessage([{ request, mode: 'write', body: Uint8Array.of(request) }]);

export const readRequest = (request: number): ClientRequests => ({
  ...writeRequest(request),
  requests: [{ request, mode: 'read', body: Uint8Array.of(request) }],
});

/** Makes `a` follow `leader` and durably accept its epoch. */
export function acceptEpoch(a: TestServer, leader: string, epoch: number): Effect<ZabMessage>[] {
  a.deliver(leader, makeNotification({ round: a.state.round, state: 'leading', vote: makeVote(leader) }));
  return [...a.deliver(leader, { type: 'leaderInfo', epoch }), ...a.flush()];
}

/** Makes `a` follow `leader` and receive an empty DIFF, so that it keeps its whole history. */
export function synchronizeWithLeader(a: TestServer, leader: string, epoch: number): void {
  acceptEpoch(a, leader, epoch);
  const last = lastZxid(a.state.history);
  a.deliver(leader, { type: 'synchronize', epoch, of: last, keep: last, index: lastIndex(a.state.history) });
}

/** Creates server `a` as the prospective leader, elected by all other voters. */
export function createProspectiveLeader(
  voters: readonly string[] = ['a', 'b', 'c'],
  options?: object,
): TestServer {
  const a = startServer(voters, options);
  deliverWinningVotes(
    a,
    voters.filter((voter) => voter !== 'a'),
  );
  return a;
}

/** Delivers the votes of `others` for `a` in its current election round. */
export function deliverWinningVotes(a: TestServer, others: readonly string[]): void {
  const { round } = a.state;
  for (const voter of others) a.deliver(voter, makeNotification({ round }));
  const { role } = a.state;
  for (const voter of others)
    a.deliver(voter, makeNotification({ round, vote: role.name === 'looking' ? role.vote : null }));
}

/** Creates server `a` as the established leader of epoch 1, followed by all voters except the last. */
export function createEstablishedLeader(
  voters: readonly string[] = ['a', 'b', 'c'],
  options?: object,
): TestServer {
  const a = createProspectiveLeader(voters, options);
  const followers = voters.slice(1, -1);
  for (const node of followers) a.deliver(node, { type: 'followerInfo', acceptedEpoch: 0 });
  a.flush();
  for (const node of followers) a.deliver(node, makeAckEpoch());
  a.flush();
  for (const node of followers) a.deliver(node, makeAck());
  return a;
}

/** Returns the messages that the effects send to node `to`. */
export const messagesSentTo = (effects: readonly Effect<ZabMessage>[], to: string): readonly ZabMessage[] =>
  extractSentMessages(effects).flatMap(([node, message]) => (node === to ? [message] : []));

export const messageTypesSentTo = (effects: readonly Effect<ZabMessage>[], to: string): readonly string[] =>
  messagesSentTo(effects, to).map(({ type }) => type);

/** Returns the reason for each election that the effects start. */
export const getElectionReasons = (effects: readonly Effect<ZabMessage>[]): readonly unknown[] =>
  effects.flatMap((effect) =>
    effect.type === 'note' && effect.code === 'looking' ? [effect.data['reason']] : [],
  );
