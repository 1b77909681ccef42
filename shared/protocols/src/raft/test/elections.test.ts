import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { extractSentMessages } from '../../../testing/index.js';
import type { AppendEntries } from '../messages.js';
import {
  createClusterWithLeader,
  createServer,
  electAsLeader,
  getNonDiagnosticEffects,
  getSentMessages,
  getTraceNotes,
  makeAppendEntries,
  makeAppendRejection,
  makeAppendSuccess,
  makeVoteRequest,
  makeVoteResponse,
  RaftCluster,
  testNowMs,
} from './index.js';

const heartbeat = (term: number): AppendEntries => makeAppendEntries([], { term });
const hardState = (currentTerm: number, votedFor: string | null) => ({
  kind: 'set',
  key: 'hardState',
  value: { currentTerm, votedFor },
});
const electionTimer = { type: 'setTimer', timer: 'election', afterMs: 150 };

describe('terms (5.1: "if a server’s current term is smaller, it updates its current term to the larger value")', () => {
  it('a follower persists a higher term and clears its vote before it responds', () => {
    const server = createServer({ currentTerm: 1, votedFor: 'c' });
    expect(getNonDiagnosticEffects(server.deliver('b', heartbeat(3)))).toEqual([
      { type: 'persist', write: 1, ops: [hardState(3, null)] },
      electionTimer,
      {
        type: 'send',
        to: 'b',
        message: makeAppendSuccess(0, 3),
        after: 1,
      },
    ]);
    expect(server.state).toMatchObject({ currentTerm: 3, votedFor: null, leader: 'b' });
  });

  it('a candidate that sees a higher term becomes a follower', () => {
    const server = createServer({ currentTerm: 1 });
    server.fire('election');
    const effects = server.deliver('b', makeVoteResponse(7, false));
    expect(getNonDiagnosticEffects(effects)).toEqual([
      { type: 'persist', write: 2, ops: [hardState(7, null)] },
    ]);
    expect(server.state.role).toEqual({ name: 'follower' });
  });

  it('a leader that sees a higher term becomes a follower and restarts its election timer', () => {
    const server = electAsLeader(createServer({ currentTerm: 1 }));
    const effects = server.deliver('b', makeAppendRejection(9, 0, null, 1));
    expect(getNonDiagnosticEffects(effects)).toEqual([
      { type: 'persist', write: 3, ops: [hardState(9, null)] },
      { type: 'cancelTimer', timer: 'heartbeat' },
      electionTimer,
    ]);
    expect(server.state.role).toEqual({ name: 'follower' });
    expect(getTraceNotes(effects)).toEqual([
      { code: 'stepped-down', data: { was: 'leader', reason: 'higher-term', term: 9, from: 'b' } },
    ]);
  });

  it('rejects a request with a stale term and includes the current term in the response', () => {
    const server = createServer({ currentTerm: 5 });
    expect(getNonDiagnosticEffects(server.deliver('b', heartbeat(4)))).toEqual([
      {
        type: 'send',
        to: 'b',
        message: makeAppendRejection(5, 0, null, 1),
      },
    ]);
    expect(getSentMessages(server.deliver('b', makeVoteRequest(4)))).toEqual([
      { to: 'b', message: makeVoteResponse(5, false) },
    ]);
    expect(server.state.leader).toBeNull();
  });

  it('ignores a vote response from an earlier term', () => {
    const server = createServer({ currentTerm: 5 });
    server.fire('election');
    expect(server.deliver('b', makeVoteResponse(5))).toEqual([]);
    expect(server.state.role).toMatchObject({ name: 'candidate', votes: {} });
  });

  it('grants a vote to a candidate that is not in the voter’s configuration (section 6)', () => {
    const server = createServer({ currentTerm: 1 });
    server.deliver('newcomer', makeVoteRequest(9));
    expect(server.state).toMatchObject({ currentTerm: 9, votedFor: 'newcomer' });
  });

  it('does not count votes or pre-votes from non-voters', () => {
    const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] });
    server.fire('election');
    server.completeWrite(1);
    server.deliver('stranger', makeVoteResponse(2));
    expect(server.state.role).toMatchObject({ name: 'candidate', votes: { a: 'yes' } });
    const asking = createServer({ voters: ['a', 'b', 'c'] }, { preVote: true });
    asking.fire('election');
    const yes = { type: 'requestPreVoteResponse', term: 0, requestTerm: 0, voteGranted: true } as const;
    expect(asking.deliver('stranger', yes)).toEqual([]);
    expect(asking.state.role).toEqual({ name: 'pre-candidate', votes: { a: 'yes' } });
  });
});

describe('starting an election (5.2)', () => {
  it('a follower that times out requests pre-votes without changing its term or vote (dissertation 9.6)', () => {
    const server = createServer({ currentTerm: 2, terms: [1, 2] }, { preVote: true });
    const message = { type: 'requestPreVote', term: 2, lastLogIndex: 2, lastLogTerm: 2 };
    expect(getNonDiagnosticEffects(server.fire('election'))).toEqual([
      electionTimer,
      ...['b', 'c', 'd', 'e'].map((to) => ({ type: 'send', to, message })),
    ]);
    expect(server.state).toMatchObject({ currentTerm: 2, votedFor: null, role: { name: 'pre-candidate' } });
  });

  it.each([
    ['0', 1, 'follower'],
    ['0', 0, 'pre-candidate'],
    ['b', 1, 'pre-candidate'],
  ])('after a PreVote request from %s with %d entries, the pre-candidate a is a %s', (from, last, role) => {
    const server = createServer({ currentTerm: 1, terms: [1], voters: ['0', 'a', 'b'] }, { preVote: true });
    server.fire('election');
    server.deliver(from, { type: 'requestPreVote', term: 1, lastLogIndex: last, lastLogTerm: last });
    expect(server.state.role.name).toBe(role);
  });

  it('a candidate persists its new term and its own vote before it sends RequestVote to all voters', () => {
    const server = createServer({ currentTerm: 2, terms: [1, 2] });
    const message = makeVoteRequest(3, 2, 2);
    expect(getNonDiagnosticEffects(server.fire('election'))).toEqual([
      electionTimer,
      { type: 'persist', write: 1, ops: [hardState(3, 'a')] },
      ...['b', 'c', 'd', 'e'].map((to) => ({ type: 'send', to, message, after: 1 })),
    ]);
  });

  it('does not send RequestVote until the candidate’s last log entry is on disk', () => {
    const server = createServer({ currentTerm: 1 });
    server.deliver('b', { ...heartbeat(1), entries: [{ term: 1, kind: 'noop' }] }, 0);
    const { lastWrite } = server.state.durability;
    const effects = server.fire('election');
    expect(getSentMessages(effects)[0]?.message).toMatchObject({ type: 'requestVote', lastLogIndex: 1 });
    for (const effect of effects) if (effect.type === 'send') expect(effect.after).toBeGreaterThan(lastWrite);
  });

  it('starts an election on a quorum of pre-votes, not counting rejections or stale responses', () => {
    const server = createServer({ currentTerm: 2 }, { preVote: true });
    server.fire('election');
    const answer = (from: string, requestTerm: number, voteGranted: boolean) =>
      server.deliver(from, { type: 'requestPreVoteResponse', term: 2, requestTerm, voteGranted });
    expect(answer('b', 1, true)).toEqual([]);
    expect(answer('c', 2, false)).toEqual([]);
    expect(answer('d', 2, true)).toEqual([]);
    expect(server.state.role).toMatchObject({ name: 'pre-candidate' });
    answer('e', 2, true);
    expect(server.state).toMatchObject({ currentTerm: 3, votedFor: 'a', role: { name: 'candidate' } });
  });

  it('does not start an election if the term is the largest safe integer', () => {
    const server = createServer({ currentTerm: Number.MAX_SAFE_INTEGER });
    const effects = server.fire('election');
    expect(getSentMessages(effects)).toEqual([]);
    expect(getTraceNotes(effects).map(({ code }) => code)).toContain('no-term-left');
    expect(server.state.currentTerm).toBe(Number.MAX_SAFE_INTEGER);
  });

  it('counts the candidate’s own vote only once it is durable', () => {
    const server = createServer({ voters: ['a'] });
    server.fire('election');
    expect(server.state.role).toMatchObject({ name: 'candidate', votes: {} });
    server.completeWrite(1);
    expect(server.state.role.name).toBe('leader');
  });

  it('restarts the election timer after winning the PreVote (Figure 2)', () => {
    const server = createServer({ voters: ['a', 'b', 'c'] }, { preVote: true });
    server.fire('election');
    const yes = { type: 'requestPreVoteResponse', term: 0, requestTerm: 0, voteGranted: true } as const;
    expect(server.deliver('b', yes)).toContainEqual(electionTimer);
    const cluster = new RaftCluster(3, { preVote: true });
    const begunAt = cluster.nowMs;
    cluster.delayMs = () => 70;
    cluster.advanceUntil(() => cluster.leader() !== null, 10_000);
    expect(cluster.nowMs - begunAt).toBeLessThan(1_000);
  });

  it('logs the vote counts of a failed PreVote at the next election timeout', () => {
    const server = createServer({ currentTerm: 2 }, { preVote: true });
    server.fire('election');
    server.deliver('b', { type: 'requestPreVoteResponse', term: 2, requestTerm: 2, voteGranted: false });
    expect(getTraceNotes(server.fire('election'))).toEqual([
      { code: 'pre-vote-not-won', data: { term: 2, yes: 1, no: 1 } },
    ]);
  });

  it('samples each election timeout from the whole configured range', () => {
    const server = createServer({}, { electionTimeoutMinMs: 100, electionTimeoutMaxMs: 109 });
    const sampled = new Set<number>();
    for (let i = 0; i < 300; i++) {
      for (const effect of server.fire('election'))
        if (effect.type === 'setTimer') sampled.add(effect.afterMs);
    }
    expect([...sampled].sort((x, y) => x - y)).toEqual([100, 101, 102, 103, 104, 105, 106, 107, 108, 109]);
  });
});

describe('voting (5.2, 5.4.1)', () => {
  it('persists a vote for the first candidate before it responds', () => {
    const server = createServer({ currentTerm: 3 });
    expect(getNonDiagnosticEffects(server.deliver('b', makeVoteRequest(3)))).toEqual([
      { type: 'persist', write: 1, ops: [hardState(3, 'b')] },
      electionTimer,
      {
        type: 'send',
        to: 'b',
        message: makeVoteResponse(3),
        after: 1,
      },
    ]);
  });

  it('rejects a second candidate in the same term', () => {
    const server = createServer({ currentTerm: 3 });
    server.deliver('b', makeVoteRequest(3));
    const effects = server.deliver('c', makeVoteRequest(3));
    expect(getSentMessages(effects)).toEqual([{ to: 'c', message: makeVoteResponse(3, false) }]);
    expect(getTraceNotes(effects)).toEqual([
      { code: 'vote-refused', data: { to: 'c', term: 3, reason: 'already-voted' } },
    ]);
    expect(server.state.votedFor).toBe('b');
  });

  it('remembers its vote across a restart', () => {
    const server = createServer({ currentTerm: 3, votedFor: 'b' });
    expect(getSentMessages(server.deliver('c', makeVoteRequest(3)))[0]?.message).toMatchObject({
      voteGranted: false,
    });
    expect(getSentMessages(server.deliver('b', makeVoteRequest(3)))[0]?.message).toMatchObject({
      voteGranted: true,
    });
  });

  it('grants a repeated request from the same candidate without another disk write', () => {
    const server = createServer({ currentTerm: 3 });
    server.deliver('b', makeVoteRequest(3));
    server.completeWrite(1);
    expect(getNonDiagnosticEffects(server.deliver('b', makeVoteRequest(3)))).toEqual([
      electionTimer,
      { type: 'send', to: 'b', message: makeVoteResponse(3) },
    ]);
  });

  it.each([
    ['an earlier last term and a longer log', [1, 3], makeVoteRequest(4, 9, 2), 'log-older'],
    ['the same last term and a shorter log', [1, 3], makeVoteRequest(4, 1, 3), 'log-shorter'],
    ['the same last term and length', [1, 3], makeVoteRequest(4, 2, 3), null],
    ['the same last term and a longer log', [1, 3], makeVoteRequest(4, 3, 3), null],
    ['a later last term and a shorter log', [1, 3, 3], makeVoteRequest(5, 1, 4), null],
  ] as const)('applies the up-to-date rule to a candidate with %s', (_what, terms, message, refusal) => {
    const effects = createServer({ currentTerm: 3, terms }).deliver('b', message);
    expect(getSentMessages(effects)[0]?.message).toMatchObject({ voteGranted: refusal === null });
    expect(getTraceNotes(effects)[0]).toMatchObject(
      refusal === null ? { code: 'vote-granted' } : { code: 'vote-refused', data: { reason: refusal } },
    );
  });

  it('grants pre-votes to several candidates with higher terms without persisting anything', () => {
    const server = createServer({ currentTerm: 2 });
    for (const from of ['b', 'c']) {
      expect(
        getNonDiagnosticEffects(
          server.deliver(from, { type: 'requestPreVote', term: 4, lastLogIndex: 0, lastLogTerm: 0 }),
        ),
      ).toEqual([
        {
          type: 'send',
          to: from,
          message: { type: 'requestPreVoteResponse', term: 2, requestTerm: 4, voteGranted: true },
        },
      ]);
    }
    expect(server.state).toMatchObject({ currentTerm: 2, votedFor: null });
  });

  it('rejects pre-votes and ignores vote requests while a leader is active (dissertation 4.2.3)', () => {
    const server = createServer({ currentTerm: 2 }, { checkQuorum: true });
    server.deliver('e', heartbeat(2));
    const ask = { type: 'requestPreVote', term: 2, lastLogIndex: 5, lastLogTerm: 2 } as const;
    expect(getSentMessages(server.deliver('b', ask, testNowMs + 149))[0]?.message).toMatchObject({
      voteGranted: false,
    });
    expect(getNonDiagnosticEffects(server.deliver('b', makeVoteRequest(3, 5, 2), testNowMs + 149))).toEqual(
      [],
    );
    expect(server.state.currentTerm).toBe(2);
    expect(getSentMessages(server.deliver('b', ask, testNowMs + 150))[0]?.message).toMatchObject({
      voteGranted: true,
    });
    expect(
      getSentMessages(server.deliver('b', makeVoteRequest(3, 5, 2), testNowMs + 150))[0]?.message,
    ).toMatchObject({
      voteGranted: true,
    });
  });
});

describe('the outcome of an election (5.2)', () => {
  const candidate = () => {
    const server = createServer({ currentTerm: 1, terms: [1] });
    server.fire('election');
    server.completeWrite(1);
    return server;
  };

  it('a candidate with a majority becomes leader, then persists and replicates a no-op', () => {
    const server = candidate();
    server.deliver('b', makeVoteResponse(2));
    const entry = { term: 2, kind: 'noop' } as const;
    const message = makeAppendEntries([entry], { term: 2, prevLogIndex: 1, prevLogTerm: 1 });
    expect(getNonDiagnosticEffects(server.deliver('c', makeVoteResponse(2)))).toEqual([
      { type: 'cancelTimer', timer: 'election' },
      { type: 'setTimer', timer: 'heartbeat', afterMs: 50 },
      { type: 'persist', write: 2, ops: [{ kind: 'append', index: 2, value: entry }] },
      ...['b', 'c', 'd', 'e'].map((to) => ({ type: 'send', to, message })),
    ]);
  });

  it('counts a duplicate vote only once', () => {
    const server = candidate();
    server.deliver('b', makeVoteResponse(2));
    server.deliver('b', makeVoteResponse(2));
    expect(server.state.role.name).toBe('candidate');
  });

  it('a candidate becomes a follower on AppendEntries from a leader of the same term', () => {
    const server = candidate();
    const notification = {
      type: 'send',
      to: 'a',
      message: { type: 'clientResponses', applied: 0, leader: 'd', responses: [] },
    };
    expect(server.deliver('d', heartbeat(2))).toContainEqual(expect.objectContaining(notification));
    expect(server.state).toMatchObject({
      role: { name: 'follower' },
      leader: 'd',
      currentTerm: 2,
      votedFor: 'a',
    });
    expect(server.deliver('d', heartbeat(2))).not.toContainEqual(expect.objectContaining(notification));
  });

  it('a candidate stays a candidate on AppendEntries from an earlier term', () => {
    const server = candidate();
    server.deliver('d', heartbeat(1));
    expect(server.state.role.name).toBe('candidate');
  });

  it('split votes repeat indefinitely when timeouts are not randomised', () => {
    const fixed = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 150 };
    const cluster = new RaftCluster(4, fixed);
    // All timers fire before any message is delivered, so every node votes for itself.
    for (let round = 0; round < 30; round++) {
      for (const id of cluster.ids) cluster.fire(id, 'election');
      cluster.settle();
      expect(cluster.ids.map((id) => cluster.state(id).role.name)).not.toContain('leader');
    }
    expect(cluster.state('s1').currentTerm).toBe(30);
  });

  it('randomised timeouts resolve a split vote', () => {
    const cluster = new RaftCluster(4);
    for (const id of cluster.ids) cluster.fire(id, 'election');
    cluster.settle();
    cluster.advanceTime(5_000);
    expect(cluster.ids.filter((id) => cluster.state(id).role.name === 'leader')).toHaveLength(1);
  });
});

describe('heartbeats (5.2, Figure 2: "repeat during idle periods to prevent election timeouts")', () => {
  it('a leader keeps sending heartbeats to all followers, so that none starts an election', () => {
    const server = electAsLeader(createServer({ currentTerm: 1 }));
    const beats = getSentMessages(server.fire('heartbeat')).map(({ to, message }) => [to, message.type]);
    expect(beats).toEqual(['b', 'c', 'd', 'e'].map((to) => [to, 'appendEntries']));
    const cluster = new RaftCluster(5);
    cluster.elect('s2');
    const { currentTerm } = cluster.state('s2');
    cluster.advanceTime(10_000);
    for (const id of cluster.ids) expect(cluster.state(id)).toMatchObject({ currentTerm, leader: 's2' });
  });
});

describe('a disruptive server', () => {
  const partitionAndHeal = (preVote: boolean) => {
    const cluster = createClusterWithLeader(3, { preVote });
    cluster.advanceTime(3_000, isolating('s3'));
    const termBefore = cluster.state('s1').currentTerm;
    cluster.advanceTime(1_000);
    return { cluster, termBefore };
  };

  it('with PreVote, a partitioned server rejoins without deposing the leader', () => {
    const { cluster, termBefore } = partitionAndHeal(true);
    expect(cluster.state('s1')).toMatchObject({ role: { name: 'leader' }, currentTerm: termBefore });
    expect(cluster.state('s3')).toMatchObject({ leader: 's1', currentTerm: termBefore });
  });

  it('without PreVote, a partitioned server rejoins with a higher term and deposes the leader', () => {
    const { cluster, termBefore } = partitionAndHeal(false);
    expect(cluster.state('s1').currentTerm).toBeGreaterThan(termBefore + 3);
  });
});

describe('CheckQuorum (dissertation 6.2)', () => {
  it('an isolated leader steps down within an election timeout and asks its clients to retry', () => {
    const cluster = createClusterWithLeader(3, { checkQuorum: true });
    const [request] = cluster.propose('s1', 'lost');
    cluster.advanceTime(400, isolating('s1'));
    expect(cluster.state('s1').role.name).not.toBe('leader');
    expect(cluster.nodesThatNoted('stepped-down')).toContain('s1');
    expect(cluster.responses).toEqual([{ request, status: 'retry' }]);
  });

  it('a leader steps down exactly when no quorum has responded for the maximum election timeout', () => {
    const options = { electionTimeoutMaxMs: 300 };
    for (const [ms, role] of [
      [300, 'leader'],
      [301, 'follower'],
    ] as const) {
      const server = electAsLeader(
        createServer({ voters: ['a', 'b', 'c'] }, { ...options, checkQuorum: true }),
      );
      server.fireAt('heartbeat', testNowMs + ms);
      expect(server.state.role.name).toBe(role);
    }
  });

  it('a leader stays in its role while a minority is unreachable', () => {
    const cluster = createClusterWithLeader(5, { checkQuorum: true });
    const { currentTerm } = cluster.state('s1');
    cluster.advanceTime(5_000, isolating('s4', 's5'));
    expect(cluster.state('s1')).toMatchObject({ role: { name: 'leader' }, currentTerm });
  });

  it('a leader steps down immediately after its clock jumps', () => {
    const cluster = createClusterWithLeader(3, { checkQuorum: true });
    cluster.step('s1', { type: 'clockJumped', byMs: 60_000 });
    expect(cluster.state('s1')).toMatchObject({ role: { name: 'follower' }, leader: null });
  });

  it('a leader stays in office after a sleep that is shorter than an election timeout', () => {
    const cluster = createClusterWithLeader(3, { checkQuorum: true });
    cluster.step('s1', { type: 'clockJumped', byMs: 60 });
    expect(cluster.state('s1')).toMatchObject({ role: { name: 'leader' }, leader: 's1' });
  });

  it('a follower stops treating the leader as active after its clock jumps', () => {
    const cluster = createClusterWithLeader(3, { checkQuorum: true });
    expect(cluster.state('s2').leaderActiveUntil).toBeGreaterThan(cluster.nowMs);
    cluster.step('s2', { type: 'clockJumped', byMs: 60_000 });
    expect(cluster.state('s2').leaderActiveUntil).toBe(0);
  });
});

describe('the start and end of an election', () => {
  it('a server sets its election timer when it starts', () => {
    expect([...createServer().timers.keys()]).toEqual(['election']);
  });

  it('a follower forgets its leader when it times out, and when the leader asks it to take over', () => {
    const [timedOut, successor] = [
      createServer({ currentTerm: 1 }, { preVote: true }),
      createServer({ currentTerm: 1 }, { preVote: true }),
    ];
    for (const server of [timedOut, successor]) server.deliver('b', makeAppendEntries([]));
    expect(timedOut.state.leader).toBe('b');
    timedOut.fire('election', 150);
    successor.deliver('b', { type: 'timeoutNow', term: 1 });
    expect(timedOut.state).toMatchObject({ role: { name: 'pre-candidate' }, leader: null });
    expect(successor.state).toMatchObject({ role: { name: 'candidate' }, leader: null });
  });

  it('a server ignores a term that is implausibly far ahead', () => {
    const server = createServer({ currentTerm: 1 });
    expect(server.deliver('b', makeVoteRequest(2 ** 40))).toEqual([]);
    expect(server.state.currentTerm).toBe(1);
  });

  it('a new leader notifies its own client', () => {
    const server = createServer({ voters: ['a', 'b', 'c'] });
    server.fire('election');
    server.flush();
    const sent = extractSentMessages(server.deliver('b', makeVoteResponse(1)));
    expect(sent).toContainEqual(['a', expect.objectContaining({ type: 'clientResponses', responses: [] })]);
  });
});
