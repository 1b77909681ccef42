import { describe, expect, it } from 'vitest';
import type { AppendEntries, RaftMessage, RequestVote } from '../messages.js';
import {
  commandEntry,
  createServer,
  electAsLeader,
  getSentMessages,
  getTraceNotes,
  makeAppendEntries,
  makeAppendSuccess,
  makeVoteRequest,
  makeVoteResponse,
} from './index.js';

const voters = ['a', 'b', 'c'];
const heartbeat: AppendEntries = makeAppendEntries([]);
const vote = (term: number, lastLogIndex = 9, lastLogTerm = 9): RequestVote =>
  makeVoteRequest(term, lastLogIndex, lastLogTerm);
const preVoteGranted = (requestTerm: number): RaftMessage => ({
  type: 'requestPreVoteResponse',
  term: 1,
  requestTerm,
  voteGranted: true,
});

describe('stale messages and timers', () => {
  it('a leader ignores its election timer and a TimeoutNow message', () => {
    const server = electAsLeader(createServer({ voters }));
    expect(server.fire('election')).toEqual([]);
    expect(server.deliver('b', { type: 'timeoutNow', term: 1 })).toEqual([]);
    expect(server.state).toMatchObject({ currentTerm: 1, role: { name: 'leader' } });
  });

  it('a server ignores TimeoutNow while it installs a snapshot', () => {
    const server = createServer({ currentTerm: 1, voters });
    const configuration = { term: 0, index: 0, configuration: server.state.configuration };
    const message = { type: 'installSnapshot', term: 1, lastIncludedIndex: 5, lastIncludedTerm: 1 } as const;
    server.step({
      type: 'deliver',
      from: 'b',
      message: { ...message, configuration },
      snapshot: {},
    });
    expect(server.deliver('b', { type: 'timeoutNow', term: 1 })).toEqual([]);
  });

  it('counts a pre-vote only in the pre-candidate role and only from a voter', () => {
    const server = createServer({ currentTerm: 1, voters }, { preVote: true });
    expect(server.deliver('b', preVoteGranted(1))).toEqual([]);
    server.fire('election');
    expect(server.deliver('stranger', preVoteGranted(1))).toEqual([]);
    expect(server.state.role).toMatchObject({ name: 'pre-candidate', votes: { a: 'yes' } });
  });

  it('a candidate does not count its own vote until the disk write of that vote has completed', () => {
    const server = createServer({ currentTerm: 1, voters });
    server.deliver('b', makeAppendEntries([commandEntry(1)]), 0);
    server.fire('election');
    server.deliver('b', makeVoteResponse(2));
    server.completeWrite(1);
    expect(server.state.role.name).toBe('candidate');
    server.completeWrite(2);
    expect(server.state.role.name).toBe('leader');
  });

  it('a candidate becomes a follower after its clock jumps', () => {
    const server = createServer({ currentTerm: 1, voters });
    server.fire('election');
    server.step({ type: 'clockJumped', byMs: 60_000 });
    expect(server.state.role.name).toBe('follower');
  });

  it('a leader does not follow or answer a second leader of its own term', () => {
    const server = electAsLeader(createServer({ voters }));
    const effects = server.deliver('c', heartbeat);
    expect(getSentMessages(effects)).toEqual([]);
    expect(getTraceNotes(effects)).toEqual([{ code: 'second-leader', data: { from: 'c', term: 1 } }]);
    expect(server.state.role.name).toBe('leader');
  });
});

describe('granting and rejecting votes', () => {
  it('a server writes nothing to disk when it rejects a candidate', () => {
    const server = createServer({ currentTerm: 3, terms: [3], voters });
    const effects = server.deliver('b', vote(3, 1, 2));
    expect(effects.some(({ type }) => type === 'persist')).toBe(false);
    expect(server.state.votedFor).toBeNull();
  });

  it('rejects a pre-vote for a past term even if the candidate’s log is up to date', () => {
    const ask: RaftMessage = { type: 'requestPreVote', term: 2, lastLogIndex: 9, lastLogTerm: 9 };
    expect(getTraceNotes(createServer({ currentTerm: 3, voters }).deliver('b', ask))).toEqual([
      { code: 'pre-vote-refused', data: { to: 'b', term: 3, reason: 'older-term' } },
    ]);
  });

  it('grants a vote despite an active leader when the `checkQuorum` option is off', () => {
    const server = createServer({ currentTerm: 1, voters });
    server.deliver('b', heartbeat);
    server.deliver('c', vote(2));
    expect(server.state.votedFor).toBe('c');
  });

  it('a server that has just started and knows no leader grants a vote', () => {
    const server = createServer({ currentTerm: 1, voters });
    server.deliver('c', vote(2), 10);
    expect(server.state.votedFor).toBe('c');
  });
});

describe('the diagnostic events that a server records about elections', () => {
  it('records each vote’s candidate and term, and the reason for a rejection', () => {
    const server = createServer({ currentTerm: 1, voters }, { checkQuorum: true });
    expect(getTraceNotes(server.deliver('b', vote(2)))).toEqual([
      { code: 'vote-granted', data: { to: 'b', term: 2 } },
    ]);
    server.deliver('b', makeAppendEntries([], { term: 2 }));
    expect(getTraceNotes(server.deliver('c', vote(3)))).toEqual([
      { code: 'vote-refused', data: { to: 'c', term: 3, reason: 'leader-active' } },
    ]);
  });

  it('records the vote counts of a failed election', () => {
    const server = createServer({ currentTerm: 1 });
    server.fire('election');
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('b', makeVoteResponse(2));
    server.deliver('c', makeVoteResponse(2, false));
    expect(getTraceNotes(server.fire('election'))).toEqual([
      { code: 'election-not-won', data: { term: 2, yes: 2, no: 1 } },
    ]);
  });

  it('records a follower’s term increase and a TimeoutNow request', () => {
    const server = createServer({ currentTerm: 1, voters });
    server.deliver('b', heartbeat);
    const late = { type: 'requestPreVoteResponse', term: 4, requestTerm: 1, voteGranted: false } as const;
    expect(getTraceNotes(server.deliver('c', late))).toEqual([
      { code: 'term-raised', data: { term: 4, from: 'c', leader: 'b' } },
    ]);
    expect(getTraceNotes(server.deliver('b', { type: 'timeoutNow', term: 4 }))).toEqual([
      { code: 'timeout-now', data: { from: 'b', term: 4 } },
    ]);
  });

  it('a leader that steps down records the reason and cancels its timers', () => {
    const server = electAsLeader(createServer({ voters }, { commitNoticeMs: 5, checkQuorum: true }));
    server.deliver('b', makeAppendSuccess(1, 1));
    const effects = server.step({ type: 'clockJumped', byMs: 60_000 });
    expect(getTraceNotes(effects)).toEqual([
      { code: 'stepped-down', data: { was: 'leader', reason: 'clock-jumped', term: 1, from: null } },
    ]);
    for (const timer of ['heartbeat', 'commit'])
      expect(effects).toContainEqual({ type: 'cancelTimer', timer });
  });
});
