import { describe, expect, test } from 'vitest';
import { summarizeZabState } from '../observe.js';
import {
  createServer,
  fiveVoters,
  makeAck,
  makeAckEpoch,
  makeNotification,
  makeVote,
  startServer,
  synchronizeWithLeader,
  writeRequest,
} from './index.js';

describe('the observation of a ZAB server', () => {
  test('shows a leader’s phase and its supporters in that phase', () => {
    const a = startServer(fiveVoters);
    const observe = () => summarizeZabState(a.state);
    const progress = () => [
      observe().role,
      observe().detail['phase'],
      Object.keys(observe().votes ?? {}).join(''),
    ];
    expect(progress()).toEqual(['looking', 'election', '']);
    a.deliver('b', makeNotification({ vote: makeVote('a') }));
    a.deliver('c', makeNotification());
    expect(progress()).toEqual(['looking', 'election', 'ab']);
    for (const voter of ['c', 'd', 'e']) a.deliver(voter, makeNotification({ vote: makeVote('a') }));
    for (const voter of ['b', 'c']) a.deliver(voter, { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    a.deliver('b', makeAckEpoch());
    expect(progress()).toEqual(['prospective-leader', 'discovery', 'ab']);
    a.deliver('c', makeAckEpoch());
    a.flush();
    a.deliver('c', makeAck());
    expect(progress()).toEqual(['prospective-leader', 'synchronization', 'ac']);
    a.deliver('b', makeAck());
    expect(progress()).toEqual(['leading', 'broadcast', '']);
    a.deliver('z', writeRequest(1));
    expect(observe()).toMatchObject({
      firstIndex: 1,
      lastIndex: 1,
      progress: { b: { match: 0, next: 2 } },
      detail: { pendingRequests: 1 },
    });
  });

  test('shows the role `following` once the server has a leader', () => {
    const a = createServer(['a', 'b', 'c']);
    a.start('b', 'c');
    expect(summarizeZabState(a.state).role).toBe('looking');
    synchronizeWithLeader(a, 'b', 1);
    expect(summarizeZabState(a.state)).toMatchObject({
      role: 'following',
      epoch: 1,
      detail: { pendingRequests: 0 },
    });
  });
});
