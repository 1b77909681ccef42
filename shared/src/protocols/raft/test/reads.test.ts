import { describe, expect, it } from 'vitest';
import type { RaftState } from '../state.js';
import {
  completeWrite,
  createServer,
  createServerWithConfiguration,
  deliver,
  electAsLeader,
  fireTimer,
  getSentMessages,
  handleRaftEvent,
  RaftCluster,
  testNowMs,
  voteGrantedResponse,
} from './index.js';

const body = Uint8Array.of(1);
const reads = (...numbers: readonly number[]) =>
  ({
    type: 'clientRequests',
    client: 'z',
    hops: 0,
    configuration: { term: 0, index: 0 },
    requests: numbers.map((request) => ({ request, mode: 'read' as const, body })),
  }) as const;
const echo = (state: RaftState, from: string, round: number, matchIndex = 1) =>
  deliver(state, from, {
    type: 'appendEntriesResponse',
    success: true,
    term: state.currentTerm,
    matchIndex,
    round,
  });
const queries = (effects: ReturnType<typeof deliver>) => effects.filter(({ type }) => type === 'query');

/** Creates a leader that has committed an entry of its own term. */
const established = () => {
  const state = electAsLeader(createServer());
  for (const from of ['b', 'c', 'd', 'e']) echo(state, from, 0);
  return state;
};

describe('a leader that serves reads with ReadIndex (Raft dissertation, section 6.4)', () => {
  it('holds reads until the leader has committed an entry of its own term', () => {
    const state = electAsLeader(createServer({ currentTerm: 1, terms: [1] }));
    expect(deliver(state, 'z', reads(1))).toEqual([]);
    expect(queries(echo(state, 'b', 0, 2))).toEqual([]);
    const effects = echo(state, 'c', 0, 2);
    expect(state.commitIndex).toBe(2);
    expect(
      getSentMessages(effects).filter(
        ({ message }) => message.type === 'appendEntries' && message.round === 1,
      ),
    ).toHaveLength(4);
    echo(state, 'b', 1, 2);
    expect(queries(echo(state, 'c', 1, 2))).toEqual([
      { type: 'query', query: 1, operation: body, atIndex: 2 },
    ]);
  });

  it('queries the store only after a quorum has confirmed the leadership', () => {
    const state = established();
    expect(
      getSentMessages(deliver(state, 'z', reads(1))).map(({ to, message }) => [to, message.type]),
    ).toEqual(['b', 'c', 'd', 'e'].map((to) => [to, 'appendEntries']));
    expect(queries(echo(state, 'b', 1))).toEqual([]);
    expect(queries(echo(state, 'c', 1))).toHaveLength(1);
    const result = Uint8Array.of(7);
    expect(handleRaftEvent(state, { type: 'queried', now: testNowMs, query: 1, index: 1, result })).toEqual([
      {
        type: 'send',
        to: 'z',
        instance: 'client',
        message: {
          type: 'clientResponses',
          applied: 0,
          leader: 'a',
          responses: [{ request: 1, status: 'ok', result }],
        },
      },
    ]);
  });

  it('does not confirm a read with responses to an earlier heartbeat round', () => {
    const state = established();
    deliver(state, 'z', reads(1));
    for (const from of ['b', 'c', 'd', 'e']) expect(queries(echo(state, from, 0))).toEqual([]);
  });

  it('does not count a learner’s response towards confirming a read', () => {
    const state = createServerWithConfiguration(
      { voters: ['a', 'b', 'c'], incoming: null, learners: ['d', 'e'] },
      { preVote: false },
    );
    fireTimer(state, 'election');
    completeWrite(state, state.durability.lastWrite);
    deliver(state, 'b', voteGrantedResponse(2));
    echo(state, 'b', 0, 2);
    completeWrite(state, state.durability.lastWrite);
    deliver(state, 'z', reads(1));
    for (const from of ['d', 'e']) expect(queries(echo(state, from, 1, 2))).toEqual([]);
    expect(queries(echo(state, 'c', 1, 2))).toHaveLength(1);
  });

  it('answers a duplicate read again after a separate heartbeat round', () => {
    const state = established();
    deliver(state, 'z', reads(1));
    deliver(state, 'z', reads(1));
    for (const [i, round] of [1, 2].entries()) {
      echo(state, 'b', round);
      expect(queries(echo(state, 'c', round))).toMatchObject([{ query: i + 1 }]);
      const result = handleRaftEvent(state, {
        type: 'queried',
        now: testNowMs,
        query: i + 1,
        index: 1,
        result: body,
      });
      expect(getSentMessages(result)).toMatchObject([
        { to: 'z', message: { responses: [{ request: 1, status: 'ok' }] } },
      ]);
    }
  });

  it('counts an AppendEntries rejection in the current term towards confirming a read', () => {
    const state = established();
    deliver(state, 'z', reads(1));
    echo(state, 'b', 1);
    const effects = deliver(state, 'c', {
      type: 'appendEntriesResponse',
      success: false,
      term: state.currentTerm,
      prevLogIndex: 1,
      conflictTerm: null,
      conflictIndex: 1,
      round: 1,
    });
    expect(queries(effects)).toHaveLength(1);
  });

  it('makes all reads that arrive during a heartbeat round wait for the next round', () => {
    const state = established();
    deliver(state, 'z', reads(1));
    expect(deliver(state, 'z', reads(2, 3))).toEqual([]);
    echo(state, 'b', 1);
    const effects = echo(state, 'c', 1);
    expect(queries(effects)).toHaveLength(1);
    expect(
      getSentMessages(effects).filter(
        ({ message }) => message.type === 'appendEntries' && message.round === 2,
      ),
    ).toHaveLength(4);
    echo(state, 'b', 2);
    expect(queries(echo(state, 'd', 2))).toHaveLength(2);
  });

  it('confirms a read with its next regular heartbeats if the first ones are lost', () => {
    const state = established();
    deliver(state, 'z', reads(1));
    const later = testNowMs + state.options.heartbeatMs;
    const messages = getSentMessages(fireTimer(state, 'heartbeat', later)).map(({ message }) => message);
    expect(messages).toHaveLength(4);
    for (const message of messages) expect(message).toMatchObject({ type: 'appendEntries', round: 1 });
  });

  it('serves reads immediately in a single-voter cluster', () => {
    const state = createServer({ voters: ['a'] });
    fireTimer(state, 'election');
    completeWrite(state, 1);
    completeWrite(state, 2);
    expect(queries(deliver(state, 'z', reads(1)))).toEqual([
      { type: 'query', query: 1, operation: body, atIndex: 1 },
    ]);
  });

  it.each([2, 3])('answers a pending read when the cluster shrinks from %s voters to one', (count) => {
    const cluster = new RaftCluster(count);
    cluster.elect('s1');
    // The leader persists C_old,new last, and the responses for the read's round arrive only after C_new is
    // durable.
    const change = cluster.reconfigure('s1', 's1');
    while (cluster.inFlight[0] !== undefined) {
      const { to } = cluster.inFlight[0];
      cluster.deliver(cluster.inFlight[0]);
      cluster.flush(to === 's1' ? 's2' : to);
    }
    const read = cluster.read('s1');
    const echoes = cluster.inFlight.splice(0);
    cluster.flush('s1');
    cluster.inFlight.unshift(...echoes);
    cluster.settle();
    const later = cluster.read('s1');
    expect([change, read, later].map((request) => cluster.statusesOf(request))).toEqual([
      ['ok'],
      ['ok'],
      ['ok'],
    ]);
  });

  it('a leader in a minority partition serves no reads', () => {
    const cluster = new RaftCluster(5);
    cluster.elect('s1');
    const split = ({ from, to }: { from: string; to: string }) =>
      (from === 's1' || from === 's2') === (to === 's1' || to === 's2');
    const request = cluster.read('s1');
    cluster.advanceTime(1_000, split);
    expect(cluster.responses).toEqual([{ request, status: 'retry' }]);
  });
});
