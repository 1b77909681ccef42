import { describe, expect, it } from 'vitest';
import { makeClientMessage, makeControlRequest } from '../../../../testing/index.js';
import { type Epoch, emptyDisk } from '../../../core/index.js';
import { getLeaseClockAssumptions } from '../../common/log/index.js';
import type { RaftMessage, RequestVote } from '../messages.js';
import {
  createServer,
  electAsLeader,
  getSentMessages,
  getTraceNotes,
  makeAppendEntries,
  makeAppendSuccess,
  makeVoteRequest,
  makeVoteResponse,
  type TestServer,
  testNowMs,
} from './index.js';

const leases = { leaseReads: true, clockDriftPercent: 25 };
/**
 * The leader's lease duration in these tests: the 150 ms election timeout, shortened to allow for 25% clock
 * drift.
 */
const leaseMs = 150 / 1.25;

const read = makeClientMessage([{ request: 1, mode: 'read', body: Uint8Array.of(1) }]);
const accepted = (matchIndex: number, round: number, term: Epoch = 1): RaftMessage =>
  makeAppendSuccess(matchIndex, term, round);
const vote = (term: Epoch, leadershipTransfer = false): RequestVote => ({
  ...makeVoteRequest(term, 9, 9),
  leadershipTransfer,
});
const heartbeat: RaftMessage = makeAppendEntries([]);

/**
 * Creates a leader `a` with followers `b` and `c`. It has committed the no-op of its term and sent a
 * heartbeat at `nowMs`.
 */
function leading(options: object = leases): TestServer {
  const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, options));
  server.deliver('b', accepted(1, 0));
  server.fireAt('heartbeat', testNowMs);
  return server;
}

/** Sends a read and returns whether the leader serves it without contacting its followers. */
function servesReadLocally(server: TestServer, now: number): boolean {
  const effects = server.deliver('z', read, now);
  const asks = getSentMessages(effects).some(({ message }) => message.type === 'appendEntries');
  const answers = effects.some(({ type }) => type === 'query');
  expect(asks).toBe(!answers);
  return answers;
}

describe('a Raft leader and its read lease (Raft dissertation, section 6.4.1)', () => {
  it('serves reads locally for a limited time after a quorum acknowledges a heartbeat', () => {
    const server = leading();
    expect(servesReadLocally(server, testNowMs + 1)).toBe(false);
    const fresh = leading();
    fresh.deliver('b', accepted(1, 1), testNowMs + 20);
    expect(servesReadLocally(fresh, testNowMs + leaseMs - 1)).toBe(true);
    expect(servesReadLocally(fresh, testNowMs + leaseMs)).toBe(false);
  });

  it('measures the lease from when the heartbeat was sent, not from its acknowledgement', () => {
    const server = leading();
    server.deliver('b', accepted(1, 1), testNowMs + leaseMs - 10);
    expect(servesReadLocally(server, testNowMs + leaseMs + 5)).toBe(false);
  });

  it('extends the lease from the heartbeat that was acknowledged, not from a later one', () => {
    const server = leading();
    server.fireAt('heartbeat', testNowMs + 100);
    server.deliver('b', accepted(1, 1), testNowMs + 110);
    expect(servesReadLocally(server, testNowMs + leaseMs)).toBe(false);
    const other = leading();
    other.fireAt('heartbeat', testNowMs + 100);
    other.deliver('b', accepted(1, 2), testNowMs + 110);
    expect(servesReadLocally(other, testNowMs + leaseMs)).toBe(true);
  });

  it('tracks at most 64 heartbeat rounds that a quorum has not acknowledged', () => {
    const server = leading();
    const rounds = () =>
      server.state.role.name === 'leader' ? server.state.role.lease.rounds.map(({ round }) => round) : [];
    for (let i = 0; i < 70; i++) server.fireAt('heartbeat', testNowMs + 1 + i);
    expect(rounds()).toEqual(Array.from({ length: 64 }, (_, i) => 8 + i));
    server.deliver('b', accepted(1, 70), testNowMs + 80);
    expect(rounds()).toEqual([71]);
  });

  it('declares assumptions about clock drift only when lease reads are on', () => {
    expect(getLeaseClockAssumptions(createServer({}, leases).state.options)).toEqual({
      driftPercent: 25,
      jumps: false,
    });
    expect(getLeaseClockAssumptions(createServer().state.options)).toBeNull();
  });

  it('does not serve lease reads by default', () => {
    const server = leading({});
    server.deliver('b', accepted(1, 1), testNowMs + 1);
    expect(servesReadLocally(server, testNowMs + 2)).toBe(false);
  });

  it('holds reads until the leader has committed an entry of its term, even with a lease', () => {
    const server = electAsLeader(
      createServer({ currentTerm: 1, terms: [1], voters: ['a', 'b', 'c'] }, leases),
    );
    server.fireAt('heartbeat', testNowMs);
    server.deliver('b', { ...accepted(1, 1), term: 2 } as RaftMessage, testNowMs + 1);
    expect(server.state.role).toMatchObject({ lease: { until: testNowMs + leaseMs } });
    expect(server.deliver('z', read, testNowMs + 2)).toEqual([]);
  });

  it('stops using the lease for the rest of the term once it starts handing over leadership', () => {
    const server = leading();
    server.deliver('b', accepted(1, 1), testNowMs + 1);
    const action = { kind: 'transferLeadership' as const, to: 'b' };
    const effects = server.deliver('z', makeControlRequest(5, action), testNowMs + 2);
    expect(getSentMessages(effects)).toContainEqual({ to: 'b', message: { type: 'timeoutNow', term: 1 } });
    expect(servesReadLocally(server, testNowMs + 3)).toBe(false);
    server.deliver('c', accepted(1, 2), testNowMs + 100);
    server.fireAt('heartbeat', testNowMs + 160);
    expect(server.state.role).toMatchObject({ name: 'leader', transfer: null, lease: { isDisabled: true } });
    server.deliver('b', accepted(1, 3), testNowMs + 161);
    expect(servesReadLocally(server, testNowMs + 162)).toBe(false);
  });

  it('ends the lease when the speed of its clock changes', () => {
    const server = leading();
    server.deliver('b', accepted(1, 1), testNowMs + 1);
    server.fireAt('heartbeat', testNowMs + 50);
    server.step({ type: 'clockJumped', now: testNowMs + 60, byMs: 0 });
    server.deliver('b', accepted(1, 2), testNowMs + 61);
    expect(server.state.role).toMatchObject({ name: 'leader', lease: { until: 0 } });
    server.fireAt('heartbeat', testNowMs + 100);
    server.deliver('b', accepted(1, 3), testNowMs + 101);
    expect(servesReadLocally(server, testNowMs + 102)).toBe(true);
  });

  it('ends the lease when a new configuration is appended', () => {
    const server = leading();
    server.deliver('b', accepted(1, 1), testNowMs + 1);
    const action = { kind: 'reconfigure' as const, voters: ['a', 'b'] };
    server.deliver('z', makeControlRequest(5, action), testNowMs + 2);
    expect(server.state.role).toMatchObject({ lease: { until: 0 } });
  });

  it('cannot be configured with the `leaseReads` option unless `checkQuorum` is on', () => {
    expect(() => createServer({}, { leaseReads: true, checkQuorum: false })).toThrow(
      'leaseReads needs checkQuorum',
    );
  });
});

describe('a follower with an active leader (dissertation 4.2.3)', () => {
  const voter = (options: object = leases): TestServer => {
    const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, options);
    server.deliver('b', heartbeat);
    return server;
  };

  it('rejects candidates until the minimum election timeout has passed, even after adopting a higher term', () => {
    const server = voter();
    const late: RaftMessage = {
      type: 'requestPreVoteResponse',
      term: 2,
      requestTerm: 1,
      voteGranted: false,
    };
    server.deliver('c', late, testNowMs + 1);
    expect(server.state.currentTerm).toBe(2);
    const answer = (now: number) =>
      getSentMessages(server.deliver('c', vote(2), now)).map(({ message }) => message);
    expect(answer(testNowMs + 149)).toMatchObject([{ voteGranted: false }]);
    expect(answer(testNowMs + 150)).toMatchObject([{ voteGranted: true }]);
  });

  it('starts no election when its timer is fired by hand while the leader’s lease is valid', () => {
    const server = voter();
    const effects = server.fireAt('election', testNowMs + 149);
    expect(getSentMessages(effects)).toEqual([]);
    expect(effects).toContainEqual({ type: 'setTimer', timer: 'election', afterMs: 150 });
    expect(getTraceNotes(effects)).toEqual([
      { code: 'pre-vote-refused', data: { to: 'a', term: 2, reason: 'leader-active' } },
    ]);
    expect(getTraceNotes(server.fireAt('election', testNowMs + 150))).toEqual([]);
    expect(server.state.role.name).toBe('pre-candidate');
  });

  it('starts a PreVote when its timer is fired by hand and lease reads are off', () => {
    const server = voter({});
    expect(getSentMessages(server.fireAt('election', testNowMs + 1))).toHaveLength(2);
  });
});

it('does not acknowledge a heartbeat from an old term, which could wrongly renew a lease', () => {
  const server = createServer({ currentTerm: 3, voters: ['a', 'b', 'c'] }, leases);
  expect(getSentMessages(server.deliver('b', { ...heartbeat, round: 50 }))).toMatchObject([
    { to: 'b', message: { type: 'appendEntriesResponse', term: 3, round: 0 } },
  ]);
});

describe('a node that sleeps while its clock is stopped', () => {
  it('loses its lease and asks clients to retry their reads', () => {
    const server = leading();
    server.deliver('b', accepted(1, 1), testNowMs + 1);
    expect(servesReadLocally(server, testNowMs + 2)).toBe(true);
    server.step({ type: 'clockJumped', now: testNowMs + 2, byMs: 60_000 });
    expect(getSentMessages(server.deliver('z', read, testNowMs + 2))).toMatchObject([
      { to: 'z', message: { responses: [{ request: 1, status: 'retry' }] } },
    ]);
  });

  it('neither votes nor starts an election for a minimum election timeout', () => {
    const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, leases);
    server.deliver('b', heartbeat);
    server.step({ type: 'clockJumped', byMs: 60_000 });
    server.deliver('c', vote(5), testNowMs + 149);
    server.fireAt('election', testNowMs + 149);
    expect(server.state).toMatchObject({ currentTerm: 1, role: { name: 'follower' } });
    server.deliver('c', vote(5), testNowMs + 150);
    expect(server.state.votedFor).toBe('c');
  });
});

describe('elections while an earlier leader’s read lease may still be valid', () => {
  const voter = (options: object = leases): TestServer => {
    const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, options);
    const values = { hardState: { currentTerm: 1, votedFor: null } };
    server.step({ type: 'start', disk: { ...emptyDisk, values } });
    return server;
  };

  it('a restarted voter rejects candidates for a minimum election timeout', () => {
    const server = voter();
    expect(getSentMessages(server.deliver('b', vote(5), testNowMs + 149))).toEqual([]);
    expect(server.state.currentTerm).toBe(1);
    const ask: RaftMessage = { type: 'requestPreVote', term: 5, lastLogIndex: 9, lastLogTerm: 9 };
    expect(getTraceNotes(server.deliver('b', ask, testNowMs + 149))).toMatchObject([
      { code: 'pre-vote-refused', data: { reason: 'leader-active' } },
    ]);
    server.deliver('b', vote(5), testNowMs + 150);
    expect(server.state.votedFor).toBe('b');
  });

  it('a restarted server waits longer if the old leader’s clock was slowed down', () => {
    const values = { leaderSpeed: { epoch: 1, factor: 1 / 20, version: 1 } };
    const server = createServer({ voters: ['a'] }, leases);
    server.step({ type: 'start', disk: { ...emptyDisk, values } });
    server.fireAt('election', testNowMs + 2_999);
    expect(server.state.role.name).toBe('follower');
    server.fireAt('election', testNowMs + 3_000);
    expect(server.state.role.name).toBe('candidate');
  });

  it('a restarted voter votes immediately when lease reads are off', () => {
    const server = voter({});
    server.deliver('b', vote(5), testNowMs + 1);
    expect(server.state.votedFor).toBe('b');
  });

  it('a restarted voter votes immediately in a leadership transfer', () => {
    const server = voter();
    server.deliver('b', vote(5, true), testNowMs + 1);
    expect(server.state.votedFor).toBe('b');
  });

  it('a voter waits a full election timeout again after its device has slept', () => {
    const byMs = 60_000;
    const server = voter();
    server.deliver('b', heartbeat, testNowMs + 100);
    const effects = server.step({ type: 'clockJumped', now: testNowMs + 200, byMs });
    expect(effects).toContainEqual({ type: 'setTimer', timer: 'election', afterMs: 150 });
    server.deliver('c', vote(5), testNowMs + 349);
    expect(server.state.currentTerm).toBe(1);
    server.deliver('c', vote(5), testNowMs + 350);
    server.completeWrite(server.state.durability.lastWrite);
    expect(server.state.votedFor).toBe('c');
  });
});

describe('Raft leases when clocks change', () => {
  const slow = { factor: 0.25, version: 1 };
  const grantsPreVote = (server: TestServer, now: number): boolean => {
    const request = { type: 'requestPreVote', term: 1, lastLogIndex: 9, lastLogTerm: 9 } as const;
    const [response] = getSentMessages(server.deliver('c', request, now));
    return response?.message.type === 'requestPreVoteResponse' && response.message.voteGranted;
  };

  it('a paused leader does not serve reads under its lease', () => {
    const server = leading();
    server.deliver('b', accepted(1, 1));
    server.step({ type: 'speedChanged', speed: 1, isPaused: true });
    expect(servesReadLocally(server, testNowMs)).toBe(false);
  });

  it('a follower honours the lease of a leader with a slow clock for longer', () => {
    const server = createServer({ currentTerm: 1 }, leases);
    server.deliver('b', { ...makeAppendEntries([]), speed: slow });
    expect([599, 600].map((afterMs) => grantsPreVote(server, testNowMs + afterMs))).toEqual([false, true]);
  });

  it('a new leader discards the clock speed of its predecessor', () => {
    const server = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, leases);
    server.deliver('b', { ...makeAppendEntries([]), speed: slow });
    server.deliver('b', { type: 'timeoutNow', term: 1 });
    server.flush();
    server.deliver('b', makeVoteResponse(2));
    expect(server.state.leaderSpeed).toMatchObject({ epoch: 2, factor: 1 });
  });

  it('a follower restarts its election timer when its clock resumes', () => {
    const effects = createServer({}, leases).step({ type: 'clockJumped', byMs: 0 });
    expect(effects).toMatchObject([{ type: 'setTimer', timer: 'election' }]);
  });
});

describe('renewing a Raft lease', () => {
  it('a ReadIndex round renews the lease', () => {
    const server = leading();
    const later = testNowMs + leaseMs;
    expect(servesReadLocally(server, later)).toBe(false);
    server.deliver('b', accepted(1, 2), later);
    expect(servesReadLocally(server, later + 1)).toBe(true);
  });

  it('the leader sends a heartbeat even to a follower that it has just sent entries to', () => {
    const server = leading();
    const write = makeClientMessage([{ request: 2, mode: 'write', body: Uint8Array.of(1) }]);
    server.deliver('z', write, testNowMs + 49);
    const sent = getSentMessages(server.fireAt('heartbeat', testNowMs + 50));
    expect(sent.map(({ to }) => to)).toContain('b');
  });

  it('a delayed response does not undo a follower’s acknowledgement of a later round', () => {
    const server = electAsLeader(createServer({}, leases));
    server.fireAt('heartbeat', testNowMs);
    for (const round of [1, 0]) server.deliver('b', accepted(1, round));
    server.deliver('c', accepted(1, 1));
    expect(servesReadLocally(server, testNowMs + 1)).toBe(true);
  });
});
