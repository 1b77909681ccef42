import { describe, expect, test } from 'vitest';
import { maxObservers } from './observers.js';
import {
  ack,
  ackEpoch,
  createServer,
  establishedLeader,
  notification,
  prospectiveLeader,
  read,
  sentTo,
  type TestServer,
  typesSentTo,
  voteFor,
  write,
} from './testing/index.js';

const localReads = { localReads: true };
const voters = ['a', 'b', 'c'];

/** Creates leader `a` with follower `b` and a fully synchronized observer `z`. */
function observed(): TestServer {
  const a = establishedLeader(voters, localReads);
  a.deliver('z', { type: 'followerInfo', acceptedEpoch: 0 });
  a.deliver('z', ackEpoch());
  a.deliver('z', ack());
  return a;
}

const commits = (a: TestServer): number => a.state.commitIndex;

describe('an observer', () => {
  test('never becomes a candidate, and follows the announced leader', () => {
    const z = createServer(['b', 'c', 'd'], localReads);
    expect(typesSentTo(z.start('b', 'c', 'd'), 'b')).toContain('notification');
    for (const node of ['b', 'c', 'd']) z.deliver(node, notification({ vote: voteFor('a') }));
    z.fire('vote', 1_000);
    expect(z.state.role).toMatchObject({ name: 'looking', vote: null });
    const led = notification({ round: z.state.round, state: 'leading', vote: voteFor('b') });
    expect(typesSentTo(z.deliver('b', led), 'b')).toEqual(['followerInfo']);
  });

  test('receives proposals and commits but does not count towards the quorum', () => {
    const a = observed();
    expect(typesSentTo(a.deliver('z', write(1)), 'z')).toEqual(['propose']);
    a.flush();
    a.deliver('z', ack({ index: 1, next: 2 }));
    expect(commits(a)).toBe(0);
    expect(typesSentTo(a.deliver('b', ack({ index: 1, next: 2 })), 'z')).toEqual(['commit']);
    expect(commits(a)).toBe(1);
  });

  test('neither confirms reads nor keeps the leader in office', () => {
    const a = observed();
    const [ping] = sentTo(a.deliver('z', read(1)), 'b');
    const round = ping?.type === 'ping' ? ping.round : Number.NaN;
    expect(a.deliver('z', ack({ round }))).toEqual([]);
    expect(a.deliver('b', ack({ round }))).toMatchObject([{ type: 'query' }]);
    for (let i = 0; i < 20; i++) {
      a.fire('tick', 50);
      a.deliver('z', ack());
    }
    expect(a.state.role.name).toBe('looking');
  });

  test('does not depose the leader by reporting a later epoch', () => {
    const a = establishedLeader(voters, localReads);
    expect(a.deliver('z', { type: 'followerInfo', acceptedEpoch: 9 })).toEqual([]);
    expect(a.state.role.name).toBe('leading');
  });

  test('is accepted only by an established leader with local reads on', () => {
    const follow = { type: 'followerInfo', acceptedEpoch: 0 } as const;
    expect(prospectiveLeader(voters, localReads).deliver('z', follow)).toEqual([]);
    expect(establishedLeader(voters).deliver('z', follow)).toEqual([]);
    expect(typesSentTo(establishedLeader(voters, localReads).deliver('z', follow), 'z')).toEqual([
      'leaderInfo',
    ]);
  });

  test('is ignored at the observer limit until a silent observer is dropped', () => {
    const a = establishedLeader(voters, localReads);
    const looks = notification();
    for (let i = 0; i < maxObservers; i++) a.deliver(`z${i}`, { type: 'followerInfo', acceptedEpoch: 0 });
    expect(a.deliver('late', looks)).toEqual([]);
    for (let i = 0; i < 9; i++) {
      a.fire('tick', 50);
      a.deliver('b', ack());
    }
    expect(typesSentTo(a.deliver('late', looks), 'late')).toEqual(['notification']);
  });
});
