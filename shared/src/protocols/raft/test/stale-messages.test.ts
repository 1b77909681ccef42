import { describe, expect, it } from 'vitest';
import type { AppendEntries, RaftMessage, RequestVote } from '../messages.js';
import {
  commandEntry,
  completeWrite,
  createServer,
  deliver,
  electAsLeader,
  fireTimer,
  getSentMessages,
  getTraceNotes,
  handleRaftEvent,
  makeAppendEntries,
  testNowMs,
  voteGrantedResponse,
} from './index.js';

const voters = ['a', 'b', 'c'];
const heartbeat: AppendEntries = makeAppendEntries([]);
const vote = (term: number, lastLogIndex = 9, lastLogTerm = 9): RequestVote => ({
  type: 'requestVote',
  term,
  lastLogIndex,
  lastLogTerm,
  leadershipTransfer: false,
});
const preVoteGranted = (requestTerm: number): RaftMessage => ({
  type: 'requestPreVoteResponse',
  term: 1,
  requestTerm,
  voteGranted: true,
});

describe('stale messages and timers', () => {
  it('a leader ignores its election timer and a TimeoutNow message', () => {
    const state = electAsLeader(createServer({ voters }));
    expect(fireTimer(state, 'election')).toEqual([]);
    expect(deliver(state, 'b', { type: 'timeoutNow', term: 1 })).toEqual([]);
    expect(state).toMatchObject({ currentTerm: 1, role: { name: 'leader' } });
  });

  it('a server ignores TimeoutNow while it installs a snapshot', () => {
    const state = createServer({ currentTerm: 1, voters });
    const configuration = { term: 0, index: 0, configuration: state.configuration };
    const message = { type: 'installSnapshot', term: 1, lastIncludedIndex: 5, lastIncludedTerm: 1 } as const;
    handleRaftEvent(state, {
      type: 'deliver',
      now: testNowMs,
      from: 'b',
      message: { ...message, configuration },
      snapshot: {},
    });
    expect(deliver(state, 'b', { type: 'timeoutNow', term: 1 })).toEqual([]);
  });

  it('counts a pre-vote only in the pre-candidate role and only from a voter', () => {
    const state = createServer({ currentTerm: 1, voters });
    expect(deliver(state, 'b', preVoteGranted(1))).toEqual([]);
    fireTimer(state, 'election');
    expect(deliver(state, 'stranger', preVoteGranted(1))).toEqual([]);
    expect(state.role).toMatchObject({ name: 'pre-candidate', votes: { a: 'yes' } });
  });

  it('a candidate does not count its own vote until the disk write of that vote has completed', () => {
    const state = createServer({ currentTerm: 1, voters }, { preVote: false });
    deliver(state, 'b', makeAppendEntries([commandEntry(1)]), 0);
    fireTimer(state, 'election');
    deliver(state, 'b', voteGrantedResponse(2));
    completeWrite(state, 1);
    expect(state.role.name).toBe('candidate');
    completeWrite(state, 2);
    expect(state.role.name).toBe('leader');
  });

  it('a candidate becomes a follower after its clock jumps', () => {
    const state = createServer({ currentTerm: 1, voters }, { preVote: false });
    fireTimer(state, 'election');
    handleRaftEvent(state, { type: 'clockJumped', now: testNowMs, byMs: 60_000 });
    expect(state.role.name).toBe('follower');
  });

  it('a leader does not follow or answer a second leader of its own term', () => {
    const state = electAsLeader(createServer({ voters }));
    const effects = deliver(state, 'c', heartbeat);
    expect(getSentMessages(effects)).toEqual([]);
    expect(getTraceNotes(effects)).toEqual([{ code: 'second-leader', data: { from: 'c', term: 1 } }]);
    expect(state.role.name).toBe('leader');
  });
});

describe('granting and rejecting votes', () => {
  it('a server writes nothing to disk when it rejects a candidate', () => {
    const state = createServer({ currentTerm: 3, terms: [3], voters });
    const effects = deliver(state, 'b', vote(3, 1, 2));
    expect(effects.some(({ type }) => type === 'persist')).toBe(false);
    expect(state.votedFor).toBeNull();
  });

  it('rejects a pre-vote for a past term even if the candidate’s log is up to date', () => {
    const ask: RaftMessage = { type: 'requestPreVote', term: 2, lastLogIndex: 9, lastLogTerm: 9 };
    expect(getTraceNotes(deliver(createServer({ currentTerm: 3, voters }), 'b', ask))).toEqual([
      { code: 'pre-vote-refused', data: { to: 'b', term: 3, reason: 'older-term' } },
    ]);
  });

  it('grants a vote despite an active leader when the `checkQuorum` option is off', () => {
    const state = createServer({ currentTerm: 1, voters }, { checkQuorum: false });
    deliver(state, 'b', heartbeat);
    deliver(state, 'c', vote(2));
    expect(state.votedFor).toBe('c');
  });

  it('a server that has just started and knows no leader grants a vote', () => {
    const state = createServer({ currentTerm: 1, voters });
    deliver(state, 'c', vote(2), 10);
    expect(state.votedFor).toBe('c');
  });
});

describe('the diagnostic events that a server records about elections', () => {
  it('records each vote’s candidate and term, and the reason for a rejection', () => {
    const state = createServer({ currentTerm: 1, voters });
    expect(getTraceNotes(deliver(state, 'b', vote(2)))).toEqual([
      { code: 'vote-granted', data: { to: 'b', term: 2 } },
    ]);
    deliver(state, 'b', makeAppendEntries([], { term: 2 }));
    expect(getTraceNotes(deliver(state, 'c', vote(3)))).toEqual([
      { code: 'vote-refused', data: { to: 'c', term: 3, reason: 'leader-active' } },
    ]);
  });

  it('records the vote counts of a failed election', () => {
    const state = createServer({ currentTerm: 1 }, { preVote: false });
    fireTimer(state, 'election');
    completeWrite(state, state.durability.lastWrite);
    deliver(state, 'b', voteGrantedResponse(2));
    deliver(state, 'c', { type: 'requestVoteResponse', term: 2, voteGranted: false });
    expect(getTraceNotes(fireTimer(state, 'election'))).toEqual([
      { code: 'election-not-won', data: { term: 2, yes: 2, no: 1 } },
    ]);
  });

  it('records a follower’s term increase and a TimeoutNow request', () => {
    const state = createServer({ currentTerm: 1, voters });
    deliver(state, 'b', heartbeat);
    const late = { type: 'requestPreVoteResponse', term: 4, requestTerm: 1, voteGranted: false } as const;
    expect(getTraceNotes(deliver(state, 'c', late))).toEqual([
      { code: 'term-raised', data: { term: 4, from: 'c', leader: 'b' } },
    ]);
    expect(getTraceNotes(deliver(state, 'b', { type: 'timeoutNow', term: 4 }))).toEqual([
      { code: 'timeout-now', data: { from: 'b', term: 4 } },
    ]);
  });

  it('a leader that steps down records the reason and cancels its timers', () => {
    const state = electAsLeader(createServer({ voters }, { commitNoticeMs: 5 }));
    deliver(state, 'b', { type: 'appendEntriesResponse', success: true, term: 1, matchIndex: 1, round: 0 });
    const effects = handleRaftEvent(state, { type: 'clockJumped', now: testNowMs, byMs: 60_000 });
    expect(getTraceNotes(effects)).toEqual([
      { code: 'stepped-down', data: { was: 'leader', reason: 'clock-jumped', term: 1, from: null } },
    ]);
    for (const timer of ['heartbeat', 'commit'])
      expect(effects).toContainEqual({ type: 'cancelTimer', timer });
  });
});
