import { describe, expect, it } from 'vitest';
import { type Epoch, emptyDisk } from '../../core/index.js';
import { leaseClockAssumptions } from '../log/index.js';
import type { RaftMessage, RequestVote } from './messages.js';
import type { RaftState } from './state.js';
import {
  createServer,
  deliver,
  electAsLeader,
  notes,
  nowMs,
  persisted,
  sent,
  step,
  timeout,
} from './testing/index.js';
import { unsafeRecovery } from './unsafe-recovery.js';

const leases = { leaseReads: true, clockDriftPercent: 25 };
/** The lease duration for the 150 ms election timeout that these tests use. */
const leaseMs = 150 / 1.25;

const about = { client: 'z', hops: 0, configuration: { term: 0, index: 0 } };
const read: RaftMessage = {
  type: 'clientRequests',
  ...about,
  requests: [{ request: 1, mode: 'read', body: Uint8Array.of(1) }],
};
const accepted = (matchIndex: number, round: number, term: Epoch = 1): RaftMessage => ({
  type: 'appendEntriesResponse',
  success: true,
  term,
  matchIndex,
  round,
});
const vote = (term: Epoch, leadershipTransfer = false): RequestVote => ({
  type: 'requestVote',
  term,
  lastLogIndex: 9,
  lastLogTerm: 9,
  leadershipTransfer,
});
const heartbeat: RaftMessage = {
  type: 'appendEntries',
  term: 1,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  round: 0,
};

/** Creates leader `a` of `b` and `c`, with its no-op committed and a heartbeat sent at `nowMs`. */
function leading(options: object = leases): RaftState {
  const state = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, options));
  deliver(state, 'b', accepted(1, 0));
  timeout(state, 'heartbeat', nowMs);
  return state;
}

/** Sends a read and returns whether the leader serves it without contacting its followers. */
function servesReadLocally(state: RaftState, now: number): boolean {
  const effects = deliver(state, 'z', read, now);
  const asks = sent(effects).some(({ message }) => message.type === 'appendEntries');
  const answers = effects.some(({ type }) => type === 'query');
  expect(asks).toBe(!answers);
  return answers;
}

describe('lease reads (dissertation 6.4.1)', () => {
  it('serves reads locally for an election timeout minus drift after a quorum acknowledges a heartbeat', () => {
    const state = leading();
    expect(servesReadLocally(state, nowMs + 1)).toBe(false);
    const fresh = leading();
    deliver(fresh, 'b', accepted(1, 1), nowMs + 20);
    expect(servesReadLocally(fresh, nowMs + leaseMs - 1)).toBe(true);
    expect(servesReadLocally(fresh, nowMs + leaseMs)).toBe(false);
  });

  it('measures the lease from when the heartbeat was sent, not from its acknowledgement', () => {
    const state = leading();
    deliver(state, 'b', accepted(1, 1), nowMs + leaseMs - 10);
    expect(servesReadLocally(state, nowMs + leaseMs + 5)).toBe(false);
  });

  it('extends the lease only from the round that a response acknowledges', () => {
    const state = leading();
    timeout(state, 'heartbeat', nowMs + 100);
    deliver(state, 'b', accepted(1, 1), nowMs + 110);
    expect(servesReadLocally(state, nowMs + leaseMs)).toBe(false);
    const other = leading();
    timeout(other, 'heartbeat', nowMs + 100);
    deliver(other, 'b', accepted(1, 2), nowMs + 110);
    expect(servesReadLocally(other, nowMs + leaseMs)).toBe(true);
  });

  it('tracks at most 64 pending rounds and drops those that a quorum has acknowledged', () => {
    const state = leading();
    const rounds = () =>
      state.role.name === 'leader' ? state.role.lease.rounds.map(({ round }) => round) : [];
    for (let i = 0; i < 70; i++) timeout(state, 'heartbeat', nowMs + 1 + i);
    expect(rounds()).toEqual(Array.from({ length: 64 }, (_, i) => 8 + i));
    deliver(state, 'b', accepted(1, 70), nowMs + 80);
    expect(rounds()).toEqual([71]);
  });

  it('assumes bounded drift and no clock jumps only when lease reads are on', () => {
    expect(leaseClockAssumptions(createServer({}, leases).options)).toEqual({
      driftPercent: 25,
      jumps: false,
    });
    expect(leaseClockAssumptions(createServer().options)).toBeNull();
  });

  it('does not serve lease reads by default', () => {
    const state = leading({});
    deliver(state, 'b', accepted(1, 1), nowMs + 1);
    expect(servesReadLocally(state, nowMs + 2)).toBe(false);
  });

  it('holds reads until the leader has committed an entry of its term, even with a lease', () => {
    const state = electAsLeader(
      createServer({ currentTerm: 1, terms: [1], voters: ['a', 'b', 'c'] }, leases),
    );
    timeout(state, 'heartbeat', nowMs);
    deliver(state, 'b', { ...accepted(1, 1), term: 2 } as RaftMessage, nowMs + 1);
    expect(state.role).toMatchObject({ lease: { until: nowMs + leaseMs } });
    expect(deliver(state, 'z', read, nowMs + 2)).toEqual([]);
  });

  it('disables the lease for the rest of the term when it sends TimeoutNow', () => {
    const state = leading();
    deliver(state, 'b', accepted(1, 1), nowMs + 1);
    const action = { kind: 'transferLeadership' as const, to: 'b' };
    const effects = deliver(state, 'z', { type: 'controlRequest', ...about, request: 5, action }, nowMs + 2);
    expect(sent(effects)).toContainEqual({ to: 'b', message: { type: 'timeoutNow', term: 1 } });
    expect(servesReadLocally(state, nowMs + 3)).toBe(false);
    deliver(state, 'c', accepted(1, 2), nowMs + 100);
    timeout(state, 'heartbeat', nowMs + 160);
    expect(state.role).toMatchObject({ name: 'leader', transfer: null, lease: { isDisabled: true } });
    deliver(state, 'b', accepted(1, 3), nowMs + 161);
    expect(servesReadLocally(state, nowMs + 162)).toBe(false);
  });

  it('ends the lease on a speed change and renews it only with a later round', () => {
    const state = leading();
    deliver(state, 'b', accepted(1, 1), nowMs + 1);
    timeout(state, 'heartbeat', nowMs + 50);
    step(state, { type: 'clockJumped', now: nowMs + 60, byMs: 0 });
    deliver(state, 'b', accepted(1, 2), nowMs + 61);
    expect(state.role).toMatchObject({ name: 'leader', lease: { until: 0 } });
    timeout(state, 'heartbeat', nowMs + 100);
    deliver(state, 'b', accepted(1, 3), nowMs + 101);
    expect(servesReadLocally(state, nowMs + 102)).toBe(true);
  });

  it('ends the lease when a new configuration is appended', () => {
    const state = leading();
    deliver(state, 'b', accepted(1, 1), nowMs + 1);
    const action = { kind: 'reconfigure' as const, voters: ['a', 'b'] };
    deliver(state, 'z', { type: 'controlRequest', ...about, request: 5, action }, nowMs + 2);
    expect(state.role).toMatchObject({ lease: { until: 0 } });
  });

  it('rejects leaseReads without checkQuorum', () => {
    expect(() => createServer({}, { leaseReads: true, checkQuorum: false })).toThrow(
      'leaseReads needs checkQuorum',
    );
  });
});

describe('a follower with an active leader (dissertation 4.2.3)', () => {
  const voter = (options: object = leases): RaftState => {
    const state = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, options);
    deliver(state, 'b', heartbeat);
    return state;
  };

  it('rejects candidates for a minimum election timeout, even after adopting a higher term', () => {
    const state = voter();
    const late: RaftMessage = {
      type: 'requestPreVoteResponse',
      term: 2,
      requestTerm: 1,
      voteGranted: false,
    };
    deliver(state, 'c', late, nowMs + 1);
    expect(state.currentTerm).toBe(2);
    const answer = (now: number) => sent(deliver(state, 'c', vote(2), now)).map(({ message }) => message);
    expect(answer(nowMs + 149)).toMatchObject([{ voteGranted: false }]);
    expect(answer(nowMs + 150)).toMatchObject([{ voteGranted: true }]);
  });

  it('starts no election when its timer is fired by hand during a lease grant', () => {
    const state = voter();
    const effects = timeout(state, 'election', nowMs + 149);
    expect(sent(effects)).toEqual([]);
    expect(effects).toContainEqual({ type: 'setTimer', timer: 'election', afterMs: 150 });
    expect(notes(effects)).toEqual([
      { code: 'pre-vote-refused', data: { to: 'a', term: 2, reason: 'leader-active' } },
    ]);
    expect(notes(timeout(state, 'election', nowMs + 150))).toEqual([]);
    expect(state.role.name).toBe('pre-candidate');
  });

  it('starts a PreVote when its timer is fired by hand and lease reads are off', () => {
    const state = voter({});
    expect(sent(timeout(state, 'election', nowMs + 1))).toHaveLength(2);
  });
});

it('does not echo the round of a stale term, which a re-elected leader would count as a grant in its new term', () => {
  const state = createServer({ currentTerm: 3, voters: ['a', 'b', 'c'] }, leases);
  expect(sent(deliver(state, 'b', { ...heartbeat, round: 50 }))).toMatchObject([
    { to: 'b', message: { type: 'appendEntriesResponse', term: 3, round: 0 } },
  ]);
});

describe('a node that sleeps while its clock is stopped', () => {
  it('loses its lease and asks clients to retry their reads', () => {
    const state = leading();
    deliver(state, 'b', accepted(1, 1), nowMs + 1);
    expect(servesReadLocally(state, nowMs + 2)).toBe(true);
    step(state, { type: 'clockJumped', now: nowMs + 2, byMs: 60_000 });
    expect(sent(deliver(state, 'z', read, nowMs + 2))).toMatchObject([
      { to: 'z', message: { responses: [{ request: 1, status: 'retry' }] } },
    ]);
  });

  it('neither votes nor starts an election for a minimum election timeout', () => {
    const state = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, leases);
    deliver(state, 'b', heartbeat);
    step(state, { type: 'clockJumped', now: nowMs, byMs: 60_000 });
    deliver(state, 'c', vote(5), nowMs + 149);
    timeout(state, 'election', nowMs + 149);
    expect(state).toMatchObject({ currentTerm: 1, role: { name: 'follower' } });
    deliver(state, 'c', vote(5), nowMs + 150);
    expect(state.votedFor).toBe('c');
  });
});

describe('waiting out a lease', () => {
  const voter = (options: object = leases): RaftState => {
    const state = createServer({ currentTerm: 1, voters: ['a', 'b', 'c'] }, options);
    const values = { hardState: { currentTerm: 1, votedFor: null } };
    step(state, { type: 'start', now: nowMs, disk: { ...emptyDisk, values } });
    return state;
  };

  it('a restarted voter rejects candidates for a minimum election timeout', () => {
    const state = voter();
    expect(sent(deliver(state, 'b', vote(5), nowMs + 149))).toEqual([]);
    expect(state.currentTerm).toBe(1);
    const ask: RaftMessage = { type: 'requestPreVote', term: 5, lastLogIndex: 9, lastLogTerm: 9 };
    expect(notes(deliver(state, 'b', ask, nowMs + 149))).toMatchObject([
      { code: 'pre-vote-refused', data: { reason: 'leader-active' } },
    ]);
    deliver(state, 'b', vote(5), nowMs + 150);
    expect(state.votedFor).toBe('b');
  });

  it("a server waits at the old leader's speed after unsafe recovery", () => {
    const values = { leaderSpeed: { epoch: 1, factor: 1 / 20, version: 1 } };
    const state = createServer({ voters: ['a'] }, leases);
    step(state, { type: 'start', now: nowMs, disk: unsafeRecovery({ ...emptyDisk, values }, 'a').disk });
    timeout(state, 'election', nowMs + 2_999);
    expect(state.role.name).toBe('follower');
    timeout(state, 'election', nowMs + 3_000);
    expect(state.role.name).toBe('candidate');
  });

  it('a restarted voter votes immediately when lease reads are off', () => {
    const state = voter({});
    deliver(state, 'b', vote(5), nowMs + 1);
    expect(state.votedFor).toBe('b');
  });

  it('a restarted voter votes immediately in a leadership transfer', () => {
    const state = voter();
    deliver(state, 'b', vote(5, true), nowMs + 1);
    expect(state.votedFor).toBe('b');
  });

  it('a voter restarts its wait and its election timer after a sleep', () => {
    const byMs = 60_000;
    const state = voter();
    deliver(state, 'b', heartbeat, nowMs + 100);
    const effects = step(state, { type: 'clockJumped', now: nowMs + 200, byMs });
    expect(effects).toContainEqual({ type: 'setTimer', timer: 'election', afterMs: 150 });
    deliver(state, 'c', vote(5), nowMs + 349);
    expect(state.currentTerm).toBe(1);
    deliver(state, 'c', vote(5), nowMs + 350);
    persisted(state, state.durability.lastWrite);
    expect(state.votedFor).toBe('c');
  });
});
