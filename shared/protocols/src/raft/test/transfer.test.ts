import { describe, expect, it } from 'vitest';
import { makeClientMessage, makeControlRequest } from '../../../testing/index.js';
import type { Effect, Epoch } from '../../core/index.js';
import type { RaftMessage } from '../messages.js';
import {
  createClusterWithLeader,
  createServer,
  electAsLeader,
  getSentMessages,
  getTraceNotes,
  type InFlightRaftMessage,
  makeAppendEntries,
  makeAppendSuccess,
  makeConfigurationEntry,
  makeStableConfiguration,
  type TestServer,
  testNowMs,
} from './index.js';

const transfer = (request: number, to: string): RaftMessage =>
  makeControlRequest(request, { kind: 'transferLeadership', to });
const write = (request: number): RaftMessage =>
  makeClientMessage([{ request, mode: 'write', body: new Uint8Array(8) }]);
const timeoutNow = (term: Epoch): RaftMessage => ({ type: 'timeoutNow', term });

/** Creates leader `a` of `b` and `c` in term 1. The followers have not responded yet. */
const leading = (options = {}): TestServer =>
  electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, options));
const done = (request: number) => ({ request, status: 'ok', result: new Uint8Array() });

describe('leadership transfer (dissertation 3.10)', () => {
  it('makes the target leader of the next term without a PreVote, and reports success', () => {
    const cluster = createClusterWithLeader(3);
    const { currentTerm } = cluster.state('s1');
    const request = cluster.transfer('s1', 's3');
    cluster.settle(({ message }) => message.type !== 'requestPreVote');
    expect(cluster.leader()).toBe('s3');
    expect(cluster.state('s3').currentTerm).toBe(currentTerm + 1);
    expect(cluster.responses).toEqual([done(request)]);
    const again = cluster.transfer('s1', 's3');
    cluster.settle();
    expect(cluster.responses).toContainEqual(done(again));
  });

  it('refuses the request if a different server becomes leader', () => {
    const cluster = createClusterWithLeader(3);
    const request = cluster.transfer('s1', 's3');
    cluster.settle(({ message }) => message.type !== 'timeoutNow');
    cluster.elect('s2');
    expect(cluster.responses).toEqual([{ request, status: 'refused', reason: 'not-transferred' }]);
  });

  it('refuses the request if the target deposes the leader but cannot reach a majority', () => {
    const cluster = createClusterWithLeader(5);
    const request = cluster.transfer('s1', 's5');
    cluster.advanceTime(2_000, ({ from, to }) => from !== 's5' || to === 's1');
    expect(cluster.statusesOf(request)).toEqual(['not-transferred']);
  });

  it('repeats the response to a retransmitted request instead of starting the transfer again', () => {
    const server = leading();
    server.deliver('z', transfer(1, 'b'));
    server.deliver('c', makeAppendSuccess(1, 1), testNowMs + 140);
    server.fireAt('heartbeat', testNowMs + 150);
    expect(getSentMessages(server.deliver('z', transfer(1, 'b')))).toMatchObject([
      { message: { responses: [{ request: 1, status: 'refused', reason: 'not-transferred' }] } },
    ]);
    expect(server.state.role).toMatchObject({ transfer: null });
    server.deliver('z', transfer(2, 'b'));
    expect(server.state.role).toMatchObject({ transfer: { to: 'b' } });
  });

  it('sends TimeoutNow only after the target has the whole log', () => {
    const server = leading();
    const effects = server.deliver('z', transfer(7, 'b'));
    expect(getSentMessages(effects)).not.toContainEqual({ to: 'b', message: timeoutNow(1) });
    expect(getSentMessages(server.deliver('c', makeAppendSuccess(1, 1)))).not.toContainEqual({
      to: 'b',
      message: timeoutNow(1),
    });
    expect(getSentMessages(server.deliver('b', makeAppendSuccess(1, 1)))).toContainEqual({
      to: 'b',
      message: timeoutNow(1),
    });
  });

  it('the leader answers writes with a `busy` status during a transfer', () => {
    const cluster = createClusterWithLeader(3);
    cluster.transfer('s1', 's2');
    const [request] = cluster.propose('s1', 'x');
    expect(cluster.responses).toContainEqual({ request, status: 'busy' });
    cluster.settle();
    cluster.propose('s2', 'x');
    cluster.settle();
    expect(cluster.state('s2').commitIndex).toBe(cluster.state('s2').log.entries.length);
  });

  it('marks the target’s RequestVote as a transfer, so that voters with an active leader grant it', () => {
    const cluster = createClusterWithLeader(3);
    const asked: RaftMessage[] = [];
    cluster.transfer('s1', 's2');
    cluster.settle(({ message }) => {
      if (message.type === 'requestVote') asked.push(message);
      return true;
    });
    expect(asked).toMatchObject([{ leadershipTransfer: true }, { leadershipTransfer: true }]);
    expect(cluster.leader()).toBe('s2');
  });

  it('aborts the transfer after an election timeout and resumes accepting writes', () => {
    const cluster = createClusterWithLeader(3);
    const request = cluster.transfer('s1', 's2');
    const silent = ({ from, to }: InFlightRaftMessage): boolean => from !== 's2' && to !== 's2';
    cluster.advanceTime(cluster.options.electionTimeoutMaxMs + cluster.options.heartbeatMs, silent);
    expect(cluster.responses).toContainEqual({ request, status: 'refused', reason: 'not-transferred' });
    const [next] = cluster.propose('s1', 'x');
    cluster.settle(silent);
    expect(cluster.responses).toContainEqual(expect.objectContaining({ request: next, status: 'ok' }));
  });

  it('resends a lost TimeoutNow', () => {
    const cluster = createClusterWithLeader(3);
    cluster.transfer('s1', 's2');
    let lost = 0;
    cluster.advanceTime(200, ({ message }) => message.type !== 'timeoutNow' || lost++ > 0);
    expect(cluster.leader()).toBe('s2');
  });

  it('the leader sends TimeoutNow once, and then repeats it on each heartbeat until the transfer is aborted', () => {
    const server = leading();
    server.deliver('b', makeAppendSuccess(1, 1));
    const isAsked = (effects: readonly Effect<RaftMessage>[]) =>
      getSentMessages(effects).some(({ message }) => message.type === 'timeoutNow');
    const begun = server.deliver('z', transfer(1, 'b'));
    expect(isAsked(begun)).toBe(true);
    expect(getTraceNotes(begun)).toEqual([{ code: 'transfer-began', data: { to: 'b' } }]);
    expect(isAsked(server.deliver('b', makeAppendSuccess(1, 1)))).toBe(false);
    expect(isAsked(server.fireAt('heartbeat', testNowMs + 50))).toBe(true);
    expect(getTraceNotes(server.fireAt('heartbeat', testNowMs + 150))).toEqual([
      { code: 'transfer-aborted', data: { to: 'b' } },
    ]);
  });

  it.each<[string, object]>([
    ['a transfer', { kind: 'transferLeadership', to: 'b' }],
    ['a change of voters', { kind: 'reconfigure', voters: ['a', 'b'] }],
  ])('answers `busy` once 64 requests are waiting for %s', (_what, action) => {
    const server = leading();
    const ask = (request: number) =>
      getSentMessages(server.deliver('z', { ...transfer(request, 'b'), action } as RaftMessage));
    for (let request = 1; request <= 64; request++) expect(ask(request)).toEqual([]);
    expect(ask(64)).toEqual([]);
    const busy = (request: number) => [{ message: { responses: [{ request, status: 'busy' }] } }];
    expect(ask(65)).toMatchObject(busy(65));
    // The same request number from another client is a different request.
    const other = { ...transfer(64, 'b'), client: 'y', action } as RaftMessage;
    expect(getSentMessages(server.deliver('y', other))).toMatchObject(busy(64));
  });

  it('ignores TimeoutNow from an earlier term', () => {
    const server = createServer({ currentTerm: 3 });
    expect(server.deliver('b', timeoutNow(2))).toEqual([]);
    expect(server.state.role.name).toBe('follower');
  });

  it('a transfer to the current leader succeeds immediately, and one to an invalid target is refused', () => {
    const server = leading();
    const answer = (effects: readonly Effect<RaftMessage>[]) =>
      getSentMessages(effects).flatMap(({ message }) =>
        message.type === 'clientResponses' ? message.responses : [],
      );
    expect(answer(server.deliver('z', transfer(1, 'a')))).toEqual([done(1)]);
    expect(answer(server.deliver('z', transfer(2, 'nobody')))).toEqual([
      { request: 2, status: 'refused', reason: 'bad-voters' },
    ]);
    expect(answer(server.deliver('z', transfer(3, 'b')))).toEqual([]);
    expect(answer(server.deliver('z', transfer(4, 'c')))).toEqual([
      { request: 4, status: 'refused', reason: 'change-in-progress' },
    ]);
    expect(answer(server.deliver('z', transfer(5, 'b')))).toEqual([]);
  });

  it('the leader answers a reconfiguration request with a `busy` status during a transfer', () => {
    const server = leading();
    server.deliver('z', transfer(1, 'b'));
    const voters = ['a', 'b'];
    const about = { client: 'z', hops: 0, configuration: { term: 0, index: 0 } };
    const action = { kind: 'reconfigure' as const, voters };
    const effects = server.deliver('z', { type: 'controlRequest', ...about, request: 2, action });
    expect(getSentMessages(effects)).toMatchObject([
      { message: { responses: [{ request: 2, status: 'busy' }] } },
    ]);
    server.deliver('c', makeAppendSuccess(1, 1));
    expect(server.state.configuration.incoming).toBeNull();
  });

  it('appends writes again after an aborted transfer', () => {
    const server = leading();
    server.deliver('z', transfer(1, 'b'));
    server.deliver('c', makeAppendSuccess(1, 1), testNowMs + 140);
    server.fireAt('heartbeat', testNowMs + 150);
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('z', write(2));
    expect(server.state.log.entries).toHaveLength(2);
  });

  /** Creates a cluster in which a TimeoutNow from s1 to s2 is in flight. */
  const startTransfer = () => {
    const cluster = createClusterWithLeader(3);
    const request = cluster.transfer('s1', 's2');
    const flight = cluster.inFlight.find(({ message }) => message.type === 'timeoutNow');
    if (flight === undefined) throw new Error('the leader sent no TimeoutNow');
    return { cluster, request, flight };
  };

  it('elects the target immediately if the leader crashes after sending TimeoutNow', () => {
    const { cluster, flight } = startTransfer();
    cluster.crash('s1');
    cluster.deliver(flight);
    cluster.settle();
    expect(cluster.leader()).toBe('s2');
  });

  it('keeps the old leader if the target crashes before receiving TimeoutNow', () => {
    const { cluster, request } = startTransfer();
    cluster.crash('s2');
    cluster.advanceTime(400);
    expect(cluster.statusesOf(request)).toEqual(['not-transferred']);
    const [next] = cluster.propose('s1', 'x');
    cluster.settle();
    expect(cluster.statusesOf(next)).toEqual(['ok']);
  });

  it('still elects a leader if the target’s election fails', () => {
    const { cluster } = startTransfer();
    let lost = 0;
    cluster.advanceTime(2_000, ({ message }) => message.type !== 'requestVote' || lost++ > 1);
    const leader = cluster.leader() ?? '';
    const [next] = cluster.propose(leader, 'x');
    cluster.settle();
    expect(cluster.statusesOf(next)).toEqual(['ok']);
  });

  it('a removed server ignores TimeoutNow', () => {
    const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] });
    const removal = makeAppendEntries([makeConfigurationEntry(1, makeStableConfiguration('b', 'c'))], {
      leaderCommit: 1,
    });
    server.deliver('b', removal);
    expect(server.deliver('b', timeoutNow(1))).toEqual([]);
    expect(server.state).toMatchObject({ currentTerm: 1, role: { name: 'follower' } });
  });
});
