import { describe, expect, test } from 'vitest';
import { maxObservers } from '../extensions/observers.js';
import {
  createEstablishedLeader,
  createProspectiveLeader,
  createServer,
  makeAck,
  makeAckEpoch,
  makeNotification,
  makeVote,
  messagesSentTo,
  messageTypesSentTo,
  readRequest,
  synchronizeWithLeader,
  type TestServer,
  writeRequest,
} from './index.js';

const localReads = { localReads: true };
const voters = ['a', 'b', 'c'];

/** Creates leader `a` with follower `b` and a fully synchronized observer `z`. */
function observed(): TestServer {
  const a = createEstablishedLeader(voters, localReads);
  a.deliver('z', { type: 'followerInfo', acceptedEpoch: 0 });
  a.deliver('z', makeAckEpoch());
  a.deliver('z', makeAck());
  return a;
}

const commits = (a: TestServer): number => a.state.commitIndex;

describe('an observer (a non-voting replica)', () => {
  test('never becomes a candidate, and follows the announced leader', () => {
    const z = createServer(['b', 'c', 'd'], localReads);
    expect(messageTypesSentTo(z.start('b', 'c', 'd'), 'b')).toContain('notification');
    for (const node of ['b', 'c', 'd']) z.deliver(node, makeNotification({ vote: makeVote('a') }));
    z.fire('vote', 1_000);
    expect(z.state.role).toMatchObject({ name: 'looking', vote: null });
    const led = makeNotification({ round: z.state.round, state: 'leading', vote: makeVote('b') });
    expect(messageTypesSentTo(z.deliver('b', led), 'b')).toEqual(['followerInfo']);
  });

  test('receives proposals and commits but does not count towards the quorum', () => {
    const a = observed();
    expect(messageTypesSentTo(a.deliver('z', writeRequest(1)), 'z')).toEqual(['propose']);
    a.flush();
    a.deliver('z', makeAck({ index: 1, next: 2 }));
    expect(commits(a)).toBe(0);
    expect(messageTypesSentTo(a.deliver('b', makeAck({ index: 1, next: 2 })), 'z')).toEqual(['commit']);
    expect(commits(a)).toBe(1);
  });

  test('does not count towards the quorum with which the leader confirms its leadership', () => {
    const a = observed();
    const [ping] = messagesSentTo(a.deliver('z', readRequest(1)), 'b');
    const round = ping?.type === 'ping' ? ping.round : Number.NaN;
    expect(a.deliver('z', makeAck({ round }))).toEqual([]);
    expect(a.deliver('b', makeAck({ round }))).toMatchObject([{ type: 'query' }]);
    for (let i = 0; i < 20; i++) {
      a.fire('tick', 50);
      a.deliver('z', makeAck());
    }
    expect(a.state.role.name).toBe('looking');
  });

  test('does not depose the leader by reporting a later epoch', () => {
    const a = createEstablishedLeader(voters, localReads);
    expect(a.deliver('z', { type: 'followerInfo', acceptedEpoch: 9 })).toEqual([]);
    expect(a.state.role.name).toBe('leading');
  });

  test('is accepted only by an established leader, and only if the `localReads` option is on', () => {
    const follow = { type: 'followerInfo', acceptedEpoch: 0 } as const;
    expect(createProspectiveLeader(voters, localReads).deliver('z', follow)).toEqual([]);
    expect(createEstablishedLeader(voters).deliver('z', follow)).toEqual([]);
    expect(messageTypesSentTo(createEstablishedLeader(voters, localReads).deliver('z', follow), 'z')).toEqual(
      ['leaderInfo'],
    );
  });

  test('is ignored while the leader already has the maximum number of observers', () => {
    const a = createEstablishedLeader(voters, localReads);
    const looks = makeNotification();
    for (let i = 0; i < maxObservers; i++) a.deliver(`z${i}`, { type: 'followerInfo', acceptedEpoch: 0 });
    expect(a.deliver('late', looks)).toEqual([]);
    for (let i = 0; i < 9; i++) {
      a.fire('tick', 50);
      a.deliver('b', makeAck());
    }
    expect(messageTypesSentTo(a.deliver('late', looks), 'late')).toEqual(['notification']);
  });

  test('is not accepted while the leader is still synchronizing its followers', () => {
    const a = createProspectiveLeader(voters, localReads);
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    expect(a.deliver('z', { type: 'followerInfo', acceptedEpoch: 0 })).toEqual([]);
  });

  test('keeps its slot and is still served while it responds, even if all slots are taken', () => {
    const a = observed();
    a.fire('tick', 50);
    for (let i = 1; i < maxObservers; i++) a.deliver(`z${i}`, { type: 'followerInfo', acceptedEpoch: 0 });
    expect(messageTypesSentTo(a.deliver('z', writeRequest(1)), 'z')).toEqual(['propose']);
    expect(messageTypesSentTo(a.deliver('z', makeNotification()), 'z')).toEqual(['notification']);
  });

  test('does not change the leader’s election round, but is answered in its own', () => {
    const a = createEstablishedLeader(voters, localReads);
    const { round } = a.state;
    const effects = a.deliver('z', makeNotification({ round: 2 ** 40 }));
    expect(messagesSentTo(effects, 'z')).toMatchObject([{ state: 'leading', round: 2 ** 40 }]);
    expect(a.state.round).toBe(round);
  });

  test('asks clients to retry writes instead of forwarding them', () => {
    const observer = createServer(['b', 'c', 'd'], localReads);
    observer.start('b', 'c', 'd');
    synchronizeWithLeader(observer, 'b', 1);
    observer.deliver('b', { type: 'newLeader', epoch: 1, index: 0 });
    expect(observer.state.leader).toBe('b');
    const effects = observer.deliver('z', writeRequest(1));
    expect(messagesSentTo(effects, 'z')).toMatchObject([{ responses: [{ status: 'retry' }] }]);
  });
});
