import { describe, expect, it } from 'vitest';
import { makeClientMessage } from '../../../testing/index.js';
import { summarizeRaftState } from '../observe.js';
import { raft } from '../protocol.js';
import {
  commandEntry,
  createServer,
  electAsLeader,
  makeAppendSuccess,
  makeConfigurationEntry,
  makeStableConfiguration,
  testNowMs,
} from './index.js';

describe('the observation of a Raft server', () => {
  it('shows a follower’s log, without votes', () => {
    const observation = summarizeRaftState(createServer({ currentTerm: 2, terms: [1, 2] }).state);
    expect(observation).toMatchObject({ role: 'follower', epoch: 2, firstIndex: 1, lastIndex: 2 });
    expect(observation.votes).toBeUndefined();
  });

  it.each([true, false])('shows the votes during an election (PreVote: %s)', (preVote) => {
    const server = createServer({}, { preVote });
    server.fire('election');
    server.flush();
    expect(summarizeRaftState(server.state).votes).toEqual({ a: 'yes' });
  });

  it('shows a leader’s pending requests', () => {
    const leader = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }));
    leader.fireAt('heartbeat', testNowMs);
    leader.deliver('b', makeAppendSuccess(1, 1, 1));
    leader.deliver('z', makeClientMessage([{ request: 1, mode: 'write', body: Uint8Array.of(1) }]));
    expect(summarizeRaftState(leader.state)).toMatchObject({
      detail: { pendingRequests: 1 },
    });
  });

  it('describes each appended entry as a command, a no-op or a configuration', () => {
    const entries = [
      commandEntry(2, 'x'),
      { term: 2, kind: 'noop' },
      makeConfigurationEntry(2, makeStableConfiguration('a')),
    ];
    expect(entries.map((value) => raft.entryIn?.({ kind: 'append', index: 7, value }))).toEqual(
      [new TextEncoder().encode('x'), 'no-op', 'configuration'].map((command) => ({
        index: 7,
        epoch: 2,
        command,
        ...(command === 'configuration' && { members: [['a'], ['a']] }),
      })),
    );
    expect(raft.entryIn?.({ kind: 'compactTo', index: 7 })).toBeNull();
  });
});
