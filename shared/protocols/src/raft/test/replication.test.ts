import { describe, expect, it } from 'vitest';
import { makeClientMessage } from '../../../testing/index.js';
import { lastIndex } from '../log.js';
import type { AppendEntries } from '../messages.js';
import {
  commandEntry,
  createServer,
  electAsLeader,
  getNonDiagnosticEffects,
  getSentMessages,
  getTraceNotes,
  makeAppendEntries,
  makeAppendRejection,
  makeAppendSuccess,
  makeVoteResponse,
  RaftCluster,
  type TestServer,
  testNowMs,
} from './index.js';

const append = (
  term: number,
  prevLogIndex: number,
  prevLogTerm: number,
  entries: readonly number[],
  leaderCommit = 0,
): AppendEntries =>
  makeAppendEntries(
    entries.map((entryTerm) => commandEntry(entryTerm)),
    { term, prevLogIndex, prevLogTerm, leaderCommit },
  );
const accepted = (term: number, matchIndex: number) => makeAppendSuccess(matchIndex, term);
const electionTimer = { type: 'setTimer', timer: 'election', afterMs: 150 };
const terms = (server: TestServer) => server.state.log.entries.map(({ term }) => term);
const appends = (effects: Parameters<typeof getSentMessages>[0], to: string) =>
  getSentMessages(effects).flatMap(({ to: each, message }) =>
    each === to && message.type === 'appendEntries' ? [message] : [],
  );
const request = (request: number, text = 'x') => ({
  request,
  mode: 'write' as const,
  body: Uint8Array.from(text, (letter) => letter.charCodeAt(0)),
});
const requests = (...numbers: readonly number[]) =>
  makeClientMessage(numbers.map((number) => request(number)));

describe('AppendEntries at a follower (5.3, Figure 2)', () => {
  it('appends new entries and acknowledges them once they are durable', () => {
    const server = createServer({ currentTerm: 1, terms: [1] });
    expect(getNonDiagnosticEffects(server.deliver('b', append(1, 1, 1, [1, 1])))).toEqual([
      electionTimer,
      {
        type: 'persist',
        write: 1,
        ops: [
          { kind: 'append', index: 2, value: commandEntry(1) },
          { kind: 'append', index: 3, value: commandEntry(1) },
        ],
      },
      { type: 'send', to: 'b', message: accepted(1, 3), after: 1 },
    ]);
  });

  it('acknowledges only durable entries in response to a heartbeat', () => {
    const server = createServer({ currentTerm: 1, terms: [1] });
    server.deliver('b', append(1, 1, 1, [1]));
    expect(getSentMessages(server.deliver('b', append(1, 2, 1, [])))).toEqual([
      { to: 'b', message: accepted(1, 1) },
    ]);
    server.completeWrite(1);
    expect(getSentMessages(server.deliver('b', append(1, 2, 1, [])))).toEqual([
      { to: 'b', message: accepted(1, 2) },
    ]);
  });

  it('rejects AppendEntries whose prevLogIndex is beyond the end of its log', () => {
    const server = createServer({ currentTerm: 1, terms: [1] });
    expect(getSentMessages(server.deliver('b', append(1, 5, 1, [1])))).toEqual([
      { to: 'b', message: makeAppendRejection(1, 5, null, 2) },
    ]);
    expect(terms(server)).toEqual([1]);
  });

  it('never returns a conflict hint that points to a committed entry', () => {
    const server = createServer({ currentTerm: 4, terms: [1, 2, 2, 2] });
    server.deliver('b', append(4, 2, 2, [], 2));
    expect(getSentMessages(server.deliver('b', append(4, 4, 4, [4])))).toEqual([
      { to: 'b', message: makeAppendRejection(4, 4, 2, 3) },
    ]);
    expect(getSentMessages(server.deliver('b', append(4, 2, 2, [])))).toEqual([
      { to: 'b', message: accepted(4, 2) },
    ]);
  });

  it('rejects a mismatched prevLogTerm and returns the first index of the conflicting term', () => {
    const server = createServer({ currentTerm: 4, terms: [1, 2, 2, 2] });
    expect(getSentMessages(server.deliver('b', append(4, 4, 4, [4])))).toEqual([
      { to: 'b', message: makeAppendRejection(4, 4, 2, 2) },
    ]);
  });

  it('replaces a conflicting entry and all later ones with the leader’s entries in one write', () => {
    const server = createServer({ currentTerm: 4, terms: [1, 2, 2, 2] });
    const effects = server.deliver('b', append(4, 2, 2, [3, 4]));
    expect(effects.find(({ type }) => type === 'persist')).toEqual({
      type: 'persist',
      write: 1,
      ops: [
        { kind: 'truncateFrom', index: 3 },
        { kind: 'append', index: 3, value: commandEntry(3) },
        { kind: 'append', index: 4, value: commandEntry(4) },
      ],
    });
    expect(terms(server)).toEqual([1, 2, 3, 4]);
    // Only the first two entries count as durable until the new write completes.
    expect(server.state.durability.durableIndex).toBe(2);
    server.completeWrite(1);
    expect(server.state.durability).toMatchObject({ durableIndex: 4, unstable: [] });
    expect(getTraceNotes(effects)).toEqual([{ code: 'log-truncated', data: { from: 3, to: 4, term: 2 } }]);
  });

  it('advances its commit index no further than the last entry known to match the leader’s log', () => {
    const server = createServer({ currentTerm: 1, terms: [1, 1, 1] });
    const effects = server.deliver('b', append(1, 1, 1, [1], 9));
    expect(server.state.commitIndex).toBe(2);
    expect(effects.find(({ type }) => type === 'commit')).toEqual({
      type: 'commit',
      entries: [1, 2].map((index) => ({ index, epoch: 1, command: expect.any(Uint8Array) })),
    });
  });

  it('never decreases its commit index', () => {
    const server = createServer({ currentTerm: 1, terms: [1, 1, 1] });
    server.deliver('b', append(1, 3, 1, [], 3));
    server.deliver('b', append(1, 1, 1, [], 1));
    expect(server.state.commitIndex).toBe(3);
  });

  it('acknowledges a duplicate message without changing its log', () => {
    const server = createServer({ currentTerm: 1, terms: [1] });
    server.deliver('b', append(1, 1, 1, [1, 1]));
    server.completeWrite(1);
    expect(getNonDiagnosticEffects(server.deliver('b', append(1, 1, 1, [1, 1])))).toEqual([
      electionTimer,
      { type: 'send', to: 'b', message: accepted(1, 3) },
    ]);
  });

  it('does not rewrite entries that it already has, across several terms', () => {
    const server = createServer({ currentTerm: 4, terms: [1, 2, 3, 4] });
    expect(getNonDiagnosticEffects(server.deliver('b', append(4, 0, 0, [1, 2, 3, 4])))).toEqual([
      electionTimer,
      { type: 'send', to: 'b', message: accepted(4, 4) },
    ]);
  });

  it('ignores a leader that contradicts a committed entry', () => {
    const server = createServer({ currentTerm: 4, terms: [1, 2, 2] });
    server.deliver('b', append(4, 2, 2, [], 2));
    for (const message of [append(4, 1, 1, [3]), append(4, 2, 1, [1])]) {
      expect(server.deliver('b', message)).toEqual([electionTimer]);
      expect(server.reasons).toMatchObject([{ code: 'committed-entry-kept', index: 2, ownTerm: 2 }]);
    }
    expect(lastIndex(server.state.log)).toBe(3);
  });

  it('does not truncate newer entries when a delayed, shorter AppendEntries arrives', () => {
    const server = createServer({ currentTerm: 3, terms: [1] });
    server.deliver('b', append(3, 1, 1, [3]));
    server.deliver('b', append(3, 1, 1, [3, 3, 3]));
    server.deliver('b', append(3, 1, 1, [3]));
    expect(terms(server)).toEqual([1, 3, 3, 3]);
  });

  it('rejects an out-of-order message and accepts it when it is resent', () => {
    const server = createServer({ currentTerm: 1, terms: [1] });
    expect(getSentMessages(server.deliver('b', append(1, 3, 1, [1])))[0]?.message).toMatchObject({
      success: false,
    });
    server.deliver('b', append(1, 1, 1, [1, 1]));
    server.deliver('b', append(1, 3, 1, [1]));
    expect(lastIndex(server.state.log)).toBe(4);
  });

  it('does not count a replacement entry as durable when only the replaced entry’s write has completed', () => {
    const server = createServer({ currentTerm: 2, terms: [1] });
    server.deliver('b', append(2, 1, 1, [2, 2, 2]));
    server.deliver('c', append(3, 1, 1, [3]));
    server.completeWrite(1);
    expect(server.state.durability.durableIndex).toBe(1);
    server.completeWrite(2);
    expect(server.state.durability.durableIndex).toBe(2);
  });
});

describe('Figure 7: the six followers of the leader of term 8', () => {
  const leaderTerms = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
  const followers = {
    a: [1, 1, 1, 4, 4, 5, 5, 6, 6],
    b: [1, 1, 1, 4],
    c: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    d: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    e: [1, 1, 1, 4, 4, 4, 4],
    f: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  };

  it.each(Object.entries(followers))('follower (%s) ends up with exactly the leader’s log', (_name, held) => {
    const voters = ['a', 'l', 'x'];
    const follower = createServer({ currentTerm: Math.max(...held), terms: held, voters });
    const leader = createServer({ currentTerm: 7, terms: leaderTerms, voters });
    leader.fire('election');
    leader.deliver('x', { type: 'requestPreVoteResponse', term: 7, requestTerm: 7, voteGranted: true });
    leader.completeWrite(1);
    let effects = leader.deliver('x', makeVoteResponse(8));
    let roundTrips = 0;
    // The leader knows this follower as "l", and the follower knows the leader as "x". Only the logs matter
    // here.
    for (;;) {
      const [message] = appends(effects, 'l');
      if (message === undefined) break;
      roundTrips += 1;
      const answers = follower.deliver('x', message);
      for (const effect of answers) if (effect.type === 'persist') follower.completeWrite(effect.write);
      const [answer] = getSentMessages(answers);
      if (answer === undefined) throw new Error('the follower did not respond');
      effects = leader.deliver('l', answer.message);
    }
    expect(terms(follower)).toEqual([...leaderTerms, 8]);
    // With the conflict hint, each round trip skips a whole term.
    expect(roundTrips).toBeLessThanOrEqual(3);
  });
});

describe('log replication at the leader (5.3)', () => {
  const leading = (options = {}) => {
    const server = electAsLeader(createServer({ currentTerm: 1, terms: [1] }, options));
    for (const from of ['b', 'c', 'd', 'e']) server.deliver(from, accepted(2, 2));
    return server;
  };

  it('turns a batch of client writes into one disk write and one message per follower', () => {
    const server = leading();
    const entries = [1, 2, 3].map(() => commandEntry(2, 'x'));
    const message = makeAppendEntries(entries, { term: 2, prevLogIndex: 2, prevLogTerm: 2, leaderCommit: 2 });
    expect(getNonDiagnosticEffects(server.deliver('z', requests(1, 2, 3)))).toEqual([
      {
        type: 'persist',
        write: 3,
        ops: entries.map((value, i) => ({ kind: 'append', index: 3 + i, value })),
      },
      ...['b', 'c', 'd', 'e'].map((to) => ({ type: 'send', to, message })),
    ]);
  });

  it('counts its own copy towards a commit only once it is durable', () => {
    const server = leading();
    server.deliver('z', requests(1));
    server.deliver('b', accepted(2, 3));
    server.deliver('c', accepted(2, 3));
    expect(server.state.commitIndex).toBe(2);
    const effects = server.completeWrite(3);
    expect(server.state.commitIndex).toBe(3);
    expect(effects.filter(({ type }) => type === 'commit')).toHaveLength(1);
    expect(getTraceNotes(effects)).toEqual([
      { code: 'committed', data: { first: 3, last: 3, term: 2, holders: 'a b c' } },
    ]);
  });

  it('commits before its own write completes if a quorum of followers has the entry', () => {
    const server = leading();
    server.deliver('z', requests(1));
    for (const from of ['b', 'c', 'd']) server.deliver(from, accepted(2, 3));
    expect(server.state.commitIndex).toBe(3);
  });

  it('responds to the client once the entry has been applied', () => {
    const server = leading();
    server.deliver('z', requests(7));
    server.completeWrite(3);
    server.deliver('b', accepted(2, 3));
    server.deliver('c', accepted(2, 3));
    const result = Uint8Array.of(9);
    const effects = server.step({
      type: 'executed',
      outcomes: [{ index: 3, result }],
      digest: '',
    });
    expect(effects).toEqual([
      {
        type: 'send',
        to: 'z',
        instance: 'client',
        message: {
          type: 'clientResponses',
          leader: 'a',
          applied: 3,
          responses: [{ request: 7, status: 'ok', result }],
        },
      },
    ]);
  });

  it('sends followers the new commit index immediately when commitNoticeMs is 0', () => {
    const server = leading();
    server.deliver('z', requests(1));
    server.completeWrite(3);
    server.deliver('b', accepted(2, 3));
    const effects = server.deliver('c', accepted(2, 3));
    for (const to of ['b', 'c', 'd', 'e']) {
      expect(appends(effects, to)).toMatchObject([{ entries: [], leaderCommit: 3 }]);
    }
  });

  it('sends no separate commit index update if new entries have already carried the commit index', () => {
    const server = leading({ commitNoticeMs: 5 });
    server.fire('commit');
    server.deliver('z', requests(1));
    server.completeWrite(3);
    server.deliver('b', accepted(2, 3));
    expect(getNonDiagnosticEffects(server.deliver('c', accepted(2, 3)))).toMatchObject([
      { type: 'commit' },
      { type: 'setTimer', timer: 'commit', afterMs: 5 },
    ]);
    server.deliver('z', requests(2));
    expect(server.fire('commit')).toEqual([]);
  });

  it('postpones the separate commit index update while the commit index keeps advancing', () => {
    const server = leading({ commitNoticeMs: 5 });
    server.fire('commit');
    const commit = (index: number) => {
      server.deliver('z', requests(index));
      server.completeWrite(index);
      for (const follower of ['b', 'c']) server.deliver(follower, accepted(2, index));
    };
    commit(3);
    commit(4);
    expect(server.fire('commit')).toEqual([{ type: 'setTimer', timer: 'commit', afterMs: 5 }]);
    expect(appends(server.fire('commit'), 'd')).toMatchObject([{ entries: [], leaderCommit: 4 }]);
  });

  it('pipelines messages up to the in-flight limit and then batches further entries', () => {
    const server = leading({ inflightMessagesMax: 2 });
    const counts = [1, 2, 3, 4].map((number) => appends(server.deliver('z', requests(number)), 'b').length);
    expect(counts).toEqual([1, 1, 0, 0]);
    expect(appends(server.deliver('b', accepted(2, 3)), 'b')).toMatchObject([
      { prevLogIndex: 4, entries: [commandEntry(2, 'x'), commandEntry(2, 'x')] },
    ]);
    expect(appends(server.deliver('z', requests(5)), 'b')).toEqual([]);
  });

  it('stops sending to a follower at the in-flight byte limit', () => {
    const server = leading({ inflightMessagesMax: 256, inflightBytesMax: 1_024 });
    const large = { ...requests(1), requests: [request(1, 'x'.repeat(1_024 - 40))] };
    expect(appends(server.deliver('z', large), 'b')).toHaveLength(1);
    expect(appends(server.deliver('z', requests(2)), 'b')).toEqual([]);
    expect(appends(server.deliver('z', requests(3)), 'b')).toEqual([]);
    expect(appends(server.deliver('b', accepted(2, 3)), 'b')).toMatchObject([
      { prevLogIndex: 3, entries: [commandEntry(2, 'x'), commandEntry(2, 'x')] },
    ]);
    expect(appends(server.deliver('z', requests(4)), 'b')).toHaveLength(1);
  });

  it('splits entries across messages at the entry and byte limits', () => {
    const server = leading({ entriesPerMessageMax: 2 });
    expect(
      appends(server.deliver('z', requests(1, 2, 3, 4, 5)), 'b').map(({ entries }) => entries.length),
    ).toEqual([2, 2, 1]);
    const narrow = leading({ bytesPerMessageMax: 1_024 });
    const body = new Uint8Array(700);
    const message = {
      ...requests(),
      requests: [1, 2].map((number) => ({ request: number, mode: 'write' as const, body })),
    };
    expect(appends(narrow.deliver('z', message), 'b').map(({ entries }) => entries.length)).toEqual([1, 1]);
  });

  it('ignores stale, duplicate and out-of-range rejections', () => {
    const server = leading();
    server.deliver('z', requests(1, 2, 3));
    expect(server.deliver('b', makeAppendRejection(2, 99, null, 1))).toEqual([]);
    expect(server.deliver('b', makeAppendRejection(2, 5, null, 4))).not.toEqual([]);
    expect(server.deliver('b', makeAppendRejection(2, 5, null, 4))).toEqual([]);
    expect(server.deliver('b', makeAppendRejection(2, 4, null, 3))).toEqual([]);
    expect(server.state.role).toMatchObject({ progress: { b: { matchIndex: 2, nextIndex: 4 } } });
  });

  it.each([
    ['after its own last entry of the conflicting term', 4, 2, 6],
    ['at the start of a conflicting term that it lacks', 3, 2, 2],
    ['after the end of the follower’s shorter log', null, 3, 3],
  ] as const)(
    'after a rejected AppendEntries, resumes sending %s',
    (_what, conflictTerm, conflictIndex, nextIndex) => {
      const server = electAsLeader(createServer({ currentTerm: 7, terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6] }));
      server.deliver('b', makeAppendRejection(8, 10, conflictTerm, conflictIndex));
      expect(server.state.role).toMatchObject({ progress: { b: { nextIndex } } });
    },
  );

  it('never increases `nextIndex` on a rejection, whichever index the follower suggests', () => {
    const server = leading();
    server.deliver('b', makeAppendRejection(2, 1, null, 1));
    server.deliver('z', requests(1, 2, 3));
    const progress = () =>
      server.state.role.name === 'leader' ? server.state.role.progress['b'] : undefined;
    // The follower rejects prevLogIndex 4 with a false hint that points beyond it.
    server.deliver('b', makeAppendRejection(2, 4, null, 6));
    expect(progress()).toMatchObject({ mode: 'probe', nextIndex: 4 });
    server.deliver('b', makeAppendRejection(2, 3, 9, 6));
    expect(progress()).toMatchObject({ mode: 'probe', nextIndex: 3 });
  });

  it('probes one message at a time after a rejection until the logs match', () => {
    const server = leading();
    server.deliver('z', requests(1));
    const effects = server.deliver('b', makeAppendRejection(2, 2, null, 1));
    // b has already acknowledged entry 2, so this rejection is stale.
    expect(effects).toEqual([]);
    const found = server.deliver('b', makeAppendRejection(2, 3, null, 3));
    expect(appends(found, 'b')).toMatchObject([{ prevLogIndex: 2 }]);
    expect(getTraceNotes(found)).toEqual([
      { code: 'append-rejected', data: { from: 'b', prevLogIndex: 3, conflictTerm: null, nextIndex: 3 } },
    ]);
    expect(appends(server.deliver('z', requests(2)), 'b')).toEqual([]);
    expect(appends(server.deliver('b', accepted(2, 3)), 'b')).toMatchObject([{ prevLogIndex: 3 }]);
  });

  it('skips the heartbeat for a follower that was recently sent entries (5.2)', () => {
    const countHeartbeats = (sentAfterMs: number): number => {
      const server = leading({ heartbeatMs: 50 });
      server.step({ type: 'deliver', now: testNowMs + sentAfterMs, from: 'z', message: requests(1) });
      return appends(server.fireAt('heartbeat', testNowMs + 50), 'b').length;
    };
    expect([25, 26].map(countHeartbeats)).toEqual([1, 0]);
  });

  it('sends a heartbeat to every follower when its timer is fired early', () => {
    const server = leading();
    server.deliver('z', requests(1));
    const effects = server.fireAt('heartbeat', testNowMs);
    for (const follower of ['b', 'c']) expect(appends(effects, follower)).toHaveLength(1);
  });

  it('stays leader under intermittent writes with the longest allowed heartbeat interval', () => {
    const cluster = new RaftCluster(3, { heartbeatMs: 75 });
    cluster.delayMs = () => 3;
    cluster.advanceUntil(() => cluster.leader() !== null, 5_000);
    const leader = cluster.leader() ?? '';
    const { currentTerm } = cluster.state(leader);
    for (let i = 0; i < 40; i++) {
      cluster.propose(leader, 'x');
      cluster.advanceTime(cluster.random(70, 150));
    }
    expect(cluster.state(leader)).toMatchObject({ role: { name: 'leader' }, currentTerm });
  });

  it('sends only heartbeats to an unresponsive follower, and resumes entries when it responds', () => {
    const server = leading();
    server.deliver('z', requests(1));
    const later = testNowMs + 150;
    expect(appends(server.fireAt('heartbeat', later), 'b')).toMatchObject([{ prevLogIndex: 2, entries: [] }]);
    expect(appends(server.fireAt('heartbeat', later + 50), 'b')).toMatchObject([
      { prevLogIndex: 2, entries: [] },
    ]);
    expect(appends(server.deliver('z', requests(2), later + 55), 'b')).toEqual([]);
    expect(appends(server.deliver('b', accepted(2, 2), later + 60), 'b')).toMatchObject([
      { prevLogIndex: 2, entries: [commandEntry(2, 'x'), commandEntry(2, 'x')] },
    ]);
  });

  it('checks where a follower’s log matches as soon as the link to it is restored', () => {
    const server = leading();
    server.deliver('z', requests(1));
    server.step({ type: 'peerDown', peer: 'b' });
    expect(appends(server.deliver('z', requests(2)), 'b')).toEqual([]);
    const effects = server.step({ type: 'peerUp', peer: 'b' });
    expect(appends(effects, 'b')).toMatchObject([{ prevLogIndex: 2, entries: [{}, {}] }]);
  });

  it('ignores responses that refer to indexes beyond its log', () => {
    const server = leading();
    server.deliver('b', accepted(2, 1_000_000));
    server.deliver('b', makeAppendRejection(2, 1_000_000, 1, 1_000_000));
    expect(server.state.role).toMatchObject({ progress: { b: { matchIndex: 2, nextIndex: 3 } } });
  });

  it('never commits an entry of an earlier term by counting replicas (5.4.2)', () => {
    const server = electAsLeader(createServer({ currentTerm: 2, terms: [1, 2] }));
    for (const from of ['b', 'c', 'd', 'e']) server.deliver(from, accepted(3, 2));
    expect(server.state.commitIndex).toBe(0);
    server.deliver('b', accepted(3, 3));
    server.deliver('c', accepted(3, 3));
    expect(server.state.commitIndex).toBe(3);
  });
});
