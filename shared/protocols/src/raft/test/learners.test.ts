import { describe, expect, it } from 'vitest';
import { makeClientMessage } from '../../../testing/index.js';
import type { Effect } from '../../core/index.js';
import type { Configuration } from '../configuration.js';
import type { RaftMessage } from '../messages.js';
import {
  createClusterWithLeader,
  createServer,
  createServerWithConfiguration,
  electAsLeader,
  getSentMessages,
  getTraceNotes,
  makeAppendEntries,
  makeAppendSuccess,
  makeConfigurationEntry,
  makeJointConfiguration,
  makeReconfigureRequest,
  makeStableConfiguration,
  makeVoteResponse,
  RaftCluster,
  testNowMs,
} from './index.js';

describe('non-voting learners during a membership change (Raft dissertation, section 4.2.1)', () => {
  const learning: Configuration = { voters: ['a', 'b', 'c'], incoming: null, learners: ['d', 'e'] };

  it('do not count towards election or commit quorums', () => {
    const server = createServerWithConfiguration(learning);
    server.fire('election');
    server.completeWrite(server.state.durability.lastWrite);
    for (const from of ['d', 'e']) server.deliver(from, makeVoteResponse(2));
    expect(server.state.role.name).toBe('candidate');
    server.deliver('b', makeVoteResponse(2));
    server.completeWrite(server.state.durability.lastWrite);
    for (const from of ['d', 'e']) server.deliver(from, makeAppendSuccess(2, 2));
    expect(server.state.commitIndex).toBe(0);
    server.deliver('c', makeAppendSuccess(2, 2));
    expect(server.state.commitIndex).toBe(2);
  });

  it('start no elections but grant votes, since they may already have been promoted', () => {
    const server = createServer({ currentTerm: 1, voters: ['b', 'c'] });
    server.deliver(
      'b',
      makeAppendEntries([makeConfigurationEntry(1, { voters: ['b', 'c'], incoming: null, learners: ['a'] })]),
      0,
    );
    expect(server.fire('election')).toEqual([]);
    const lastLog = { lastLogIndex: 1, lastLogTerm: 1, leadershipTransfer: false };
    server.deliver('c', { type: 'requestVote', term: 2, ...lastLog });
    expect(server.state).toMatchObject({ currentTerm: 2, votedFor: 'c' });
  });

  it('a node outside the initial configuration stays idle until it is added', () => {
    const cluster = new RaftCluster(4, {}, { voterCount: 3 });
    cluster.advanceTime(5_000);
    expect(cluster.state('s4')).toMatchObject({ role: { name: 'follower' }, currentTerm: 0 });
  });

  it('the leader keeps a new server as a learner while it lags by more than an election timeout', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }));
    server.deliver('b', makeAppendSuccess(1, 1));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'b', 'd'));
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('b', makeAppendSuccess(2, 1));
    server.deliver('d', makeAppendSuccess(2, 1), testNowMs + 1_000);
    expect(server.state.role).toMatchObject({
      change: { newcomers: [{ node: 'd', round: 2, isCaughtUp: false }] },
    });
    server.deliver('d', makeAppendSuccess(2, 1), testNowMs + 1_001);
    expect(server.state.configuration).toEqual(makeJointConfiguration(['a', 'b', 'c'], ['a', 'b', 'd']));
  });

  it('the leader aborts the change when a learner needs too many catch-up rounds', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, { catchUpRoundsMax: 3 }));
    server.deliver('b', makeAppendSuccess(1, 1));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'b', 'd'));
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('b', makeAppendSuccess(2, 1));
    const answers = [1, 2, 3].map((round) =>
      server.deliver('d', makeAppendSuccess(2, 1), testNowMs + 1_000 * round),
    );
    expect(answers.map(getTraceNotes)).toEqual([
      [],
      [],
      [
        { code: 'learner-too-slow', data: { nodes: 'd' } },
        { code: 'configuration-entered', data: { voters: 'a b c' } },
      ],
    ]);
    // Removing the learners has no requester, so its completion sends no response.
    server.completeWrite(server.state.durability.lastWrite);
    expect(getSentMessages(server.deliver('b', makeAppendSuccess(3, 1))).map(({ to }) => to)).not.toContain(
      undefined,
    );
    expect(server.state.role).toMatchObject({ change: null });
  });

  it('the leader continues a change past its deadline if all the new voters are responsive', () => {
    const server = electAsLeader(
      createServer({ currentTerm: 1, terms: [1], voters: ['a', 'b', 'c'] }, { catchUpTimeoutMs: 10 }),
    );
    for (const from of ['b', 'c']) server.deliver(from, makeAppendSuccess(1, 2));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'b'));
    expect(getTraceNotes(server.fireAt('heartbeat', testNowMs + 50))).toEqual([]);
    expect(server.state.role).toMatchObject({ change: { target: ['a', 'b'] } });
  });

  it('the leader aborts the change if a new server never responds, and allows the next change', () => {
    const cluster = createClusterWithLeader(5, { catchUpTimeoutMs: 2_000 }, { voterCount: 3 });
    cluster.crash('s4');
    const dead = cluster.reconfigure('s1', 's1', 's2', 's4');
    cluster.advanceTime(3_000);
    expect(cluster.responses).toContainEqual({ request: dead, status: 'refused', reason: 'not-caught-up' });
    expect(cluster.state('s1').configuration).toEqual(makeStableConfiguration('s1', 's2', 's3'));
    const next = cluster.reconfigure('s1', 's1', 's2', 's5');
    cluster.advanceTime(1_000);
    expect(cluster.responses).toContainEqual({ request: next, status: 'ok', result: new Uint8Array() });
  });

  it('the leader cancels a pending change when a request asks to keep the current voters', () => {
    const cluster = createClusterWithLeader(5, {}, { voterCount: 3 });
    cluster.crash('s4');
    const dead = cluster.reconfigure('s1', 's1', 's2', 's3', 's4');
    cluster.advanceTime(1_000);
    expect(cluster.state('s1').configuration.learners).toEqual(['s4']);
    const off = cluster.reconfigure('s1', 's1', 's2', 's3');
    cluster.advanceTime(1_000);
    expect(cluster.statusesOf(dead)).toEqual(['not-caught-up']);
    expect(cluster.statusesOf(off)).toEqual(['ok']);
    expect(cluster.state('s1').configuration).toEqual(makeStableConfiguration('s1', 's2', 's3'));
    const next = cluster.reconfigure('s1', 's1', 's2', 's5');
    cluster.advanceTime(1_000);
    expect(cluster.statusesOf(next)).toEqual(['ok']);
  });

  it('the leader does not let an outdated request cancel a change in progress', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }));
    server.deliver('b', makeAppendSuccess(1, 1));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'b', 'd'));
    expect(getSentMessages(server.deliver('z', makeReconfigureRequest(8, 'a', 'b', 'c')))).toContainEqual({
      to: 'z',
      message: expect.objectContaining({ responses: [{ request: 8, status: 'retry' }] }),
    });
    expect(server.state.role).toMatchObject({ change: { target: ['a', 'b', 'd'] } });
  });

  it.each(['constructor', 'toString'])(
    'a learner whose id is %s, the name of an inherited object property, is treated like any other node',
    (name) => {
      const cluster = createClusterWithLeader(3);
      const asked = cluster.reconfigure('s1', 's1', 's2', 's3', name);
      cluster.advanceTime(cluster.options.catchUpTimeoutMs + 1_000, ({ to }) => to !== name);
      expect(cluster.statusesOf(asked)).toEqual(['not-caught-up']);
      expect(cluster.leader()).toBe('s1');
    },
  );

  it('the leader sends a snapshot to a learner that needs compacted entries', () => {
    const cluster = createClusterWithLeader(
      4,
      { snapshotEveryEntries: 5, snapshotTrailingEntries: 0 },
      { voterCount: 3 },
    );
    for (let i = 0; i < 20; i++) {
      cluster.propose('s1', `${i}`);
      cluster.settle();
    }
    const request = cluster.reconfigure('s1', 's1', 's2', 's3', 's4');
    cluster.advanceTime(1_000);
    expect(cluster.responses).toContainEqual({ request, status: 'ok', result: new Uint8Array() });
    expect(cluster.state('s4').snapshot).not.toBeNull();
    expect(cluster.state('s4').configuration).toEqual(makeStableConfiguration('s1', 's2', 's3', 's4'));
  });

  it('a server can be added after all the initial voters have left', () => {
    const cluster = createClusterWithLeader(6, {}, { voterCount: 2 });
    cluster.reconfigure('s1', 's3', 's4');
    cluster.advanceTime(1_000);
    for (const id of ['s1', 's2']) cluster.crash(id);
    cluster.advanceTime(1_000);
    const request = cluster.reconfigure(cluster.leader() ?? '', 's3', 's4', 's5');
    cluster.advanceTime(1_000);
    expect(cluster.responses).toContainEqual({ request, status: 'ok', result: new Uint8Array() });
    expect(cluster.state('s5').configuration).toEqual(makeStableConfiguration('s3', 's4', 's5'));
  });

  it('a learner must also receive the entries that were appended during its last catch-up round', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }));
    server.deliver('b', makeAppendSuccess(1, 1));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'b', 'd'));
    server.flush();
    server.deliver('b', makeAppendSuccess(2, 1));
    server.deliver('z', makeClientMessage([{ request: 8, mode: 'write', body: Uint8Array.of(1) }]));
    server.flush();
    const later = testNowMs + 1_000;
    server.deliver('b', makeAppendSuccess(3, 1), later);
    for (let i = 0; i < 2; i++) server.deliver('d', makeAppendSuccess(2, 1), later);
    server.fireAt('heartbeat', later);
    expect(server.state.configuration.incoming).toBeNull();
    server.deliver('d', makeAppendSuccess(3, 1), later);
    expect(server.state.configuration.incoming).toEqual(['a', 'b', 'd']);
  });

  it('the leader sends the current servers to a client whose control request names an old configuration', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }));
    server.deliver('b', makeAppendSuccess(1, 1));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'b', 'd'));
    const sent = getSentMessages(server.deliver('z', makeReconfigureRequest(8, 'a', 'b', 'd')));
    expect(sent).toContainEqual({ to: 'z', message: expect.objectContaining({ type: 'clusterServers' }) });
  });
});

describe('a reconfiguration that includes slow or unreachable servers (Raft dissertation, section 4.2.1)', () => {
  it('is aborted if the new servers crash after catching up', () => {
    const cluster = createClusterWithLeader(6, { catchUpTimeoutMs: 5_000 }, { voterCount: 3 });
    cluster.crash('s6');
    const change = cluster.reconfigure('s1', 's4', 's5', 's6');
    cluster.advanceTime(1_000);
    for (const id of ['s4', 's5']) cluster.crash(id);
    cluster.advanceTime(1_000);
    cluster.restart('s6');
    cluster.advanceTime(5_000);
    expect(cluster.statusesOf(change)).toEqual(['not-caught-up']);
    expect(cluster.state('s1').configuration).toEqual(makeStableConfiguration('s1', 's2', 's3'));
    const [request] = cluster.propose('s1', 'x');
    cluster.settle();
    expect(cluster.statusesOf(request)).toEqual(['ok']);
  });

  it('delays removing a live voter until a crashed voter returns', () => {
    const cluster = createClusterWithLeader(3);
    cluster.crash('s3');
    cluster.advanceTime(5_000);
    const change = cluster.reconfigure('s1', 's1', 's3');
    cluster.advanceTime(5_000);
    expect(cluster.state('s1')).toMatchObject({
      role: { name: 'leader' },
      configuration: makeStableConfiguration('s1', 's2', 's3'),
    });
    cluster.restart('s3');
    cluster.advanceTime(500);
    expect(cluster.statusesOf(change)).toEqual(['ok']);
    expect(cluster.state('s3').configuration).toEqual(makeStableConfiguration('s1', 's3'));
  });

  it('waits for all new servers, even if the responsive ones form a majority', () => {
    const cluster = createClusterWithLeader(6, {}, { voterCount: 3 });
    cluster.crash('s6');
    cluster.reconfigure('s1', 's4', 's5', 's6');
    cluster.advanceTime(500);
    cluster.crash('s4');
    cluster.advanceTime(500);
    cluster.restart('s6');
    cluster.advanceTime(500);
    expect(cluster.state('s1').configuration).toMatchObject({ incoming: null, learners: ['s4', 's5', 's6'] });
  });

  it('does not begin joint consensus if a required voter has never responded to this leader', () => {
    const cluster = new RaftCluster(3);
    cluster.crash('s3');
    cluster.elect('s1');
    cluster.reconfigure('s1', 's1', 's3');
    cluster.settle();
    expect(cluster.state('s1').configuration).toEqual(makeStableConfiguration('s1', 's2', 's3'));
  });

  it('is aborted at its deadline with an error that names the slow learner', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, { catchUpTimeoutMs: 10 }));
    for (const from of ['b', 'c']) server.deliver(from, makeAppendSuccess(1, 1));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'd'));
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('b', makeAppendSuccess(2, 1));
    const codes = (effects: readonly Effect<RaftMessage>[]) => getTraceNotes(effects).map(({ code }) => code);
    expect(codes(server.fireAt('heartbeat', testNowMs + 9))).toEqual([]);
    expect(getTraceNotes(server.fireAt('heartbeat', testNowMs + 10))).toContainEqual({
      code: 'learner-too-slow',
      data: { nodes: 'd' },
    });
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('b', makeAppendSuccess(3, 1));
    server.deliver('z', {
      ...makeReconfigureRequest(8, 'a', 'c'),
      configuration: { term: 1, index: 3 },
    } as RaftMessage);
    expect(server.state.configuration).toEqual(makeJointConfiguration(['a', 'b', 'c'], ['a', 'c']));
    expect(codes(server.fireAt('heartbeat', testNowMs + 5_000))).toEqual([]);
  });

  it('is aborted with an error that names only the unresponsive voter', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, { catchUpTimeoutMs: 10 }));
    server.deliver('b', makeAppendSuccess(1, 1));
    server.deliver('z', makeReconfigureRequest(7, 'a', 'c'));
    expect(getTraceNotes(server.fireAt('heartbeat', testNowMs + 10))).toContainEqual({
      code: 'learner-too-slow',
      data: { nodes: 'c' },
    });
  });

  it('is refused, leaving the voters unchanged, if a required voter never returns', () => {
    const cluster = createClusterWithLeader(3, { catchUpTimeoutMs: 2_000 });
    cluster.crash('s3');
    cluster.advanceTime(1_000);
    const change = cluster.reconfigure('s1', 's1', 's3');
    cluster.advanceTime(3_000);
    expect(cluster.statusesOf(change)).toEqual(['not-caught-up']);
    const removal = cluster.reconfigure('s1', 's1', 's2');
    cluster.advanceTime(500);
    expect(cluster.statusesOf(removal)).toEqual(['ok']);
  });
});
