import { describe, expect, test } from 'vitest';
import { maxCounter } from '../../core/index.js';
import type { HistoryPosition } from './history.js';
import type { Notification } from './messages.js';
import {
  acceptEpoch,
  ack,
  ackEpoch,
  createServer,
  electAgain,
  electionReasons,
  establishedLeader,
  fiveVoters,
  notification,
  prospectiveLeader,
  sentTo,
  synchronize,
  type TestServer,
  transaction,
  typesSentTo,
  voteFor,
  zxid,
} from './testing/index.js';

const voteOf = ({ state: { role } }: TestServer): string | null | undefined =>
  role.name === 'looking' ? (role.vote?.leader ?? null) : undefined;

/** Returns a notification in which `node` votes for itself. */
const candidacy = (node: string, history?: HistoryPosition): Notification =>
  notification({ vote: voteFor(node, history), ...(history === undefined ? {} : { history }) });

/** Creates a server that is connected to its four peers and is looking for a leader. */
function looking(): TestServer {
  const a = createServer(fiveVoters);
  a.start('b', 'c', 'd', 'e');
  return a;
}

describe('a server during leader election', () => {
  test('becomes a candidate once it has two-way contact with a majority', () => {
    const a = looking();
    a.deliver('b', notification());
    a.deliver('c', notification({ acked: false }));
    expect(voteOf(a)).toBe(null);
    a.deliver('c', notification());
    expect(voteOf(a)).toBe('a');
  });

  test('does not become a candidate while too many servers have newer histories', () => {
    const a = looking();
    const more = { epoch: 0, zxid: zxid(1, 1) };
    for (const node of ['b', 'c', 'd']) a.deliver(node, notification({ history: more }));
    expect(voteOf(a)).toBe(null);
    a.deliver('e', notification());
    expect(voteOf(a)).toBe(null);
  });

  test('votes only for a self-declared candidate that has two-way contact and is at least as up to date', () => {
    const a = createServer(fiveVoters);
    a.start('b', 'c', 'd', 'e');
    synchronize(a, 'b', 1);
    a.deliver('b', { type: 'propose', epoch: 1, index: 1, transactions: [transaction(1, 1)] });
    a.flush();
    a.step({ type: 'peerDown', peer: 'b' });
    const { round } = a.state;
    const same = { epoch: 0, zxid: zxid(1, 1) };
    a.deliver('c', { ...candidacy('c'), round });
    a.deliver('d', { ...candidacy('d', same), round, acked: false });
    expect(voteOf(a)).toBe(null);
    // With e, a majority is no newer than a. The vote of e for b does not make b a candidate here.
    a.deliver('e', { ...notification({ history: same, vote: voteFor('b', same) }), round });
    expect(voteOf(a)).toBe('a');
    a.deliver('d', { ...candidacy('d', same), round });
    expect(voteOf(a)).toBe('d');
  });

  test('prefers the candidate with the later epoch, even if its last zxid is older', () => {
    const a = looking();
    a.deliver('c', candidacy('c', { epoch: 2, zxid: zxid(1, 1) }));
    a.deliver('d', candidacy('d', { epoch: 1, zxid: zxid(1, 9) }));
    expect(voteOf(a)).toBe('c');
  });

  test('prefers the later zxid within an epoch, and then the higher id', () => {
    const a = looking();
    a.deliver('c', candidacy('c', { epoch: 1, zxid: zxid(1, 1) }));
    a.deliver('b', candidacy('b', { epoch: 1, zxid: zxid(1, 1) }));
    expect(voteOf(a)).toBe('c');
    a.deliver('b', candidacy('b', { epoch: 1, zxid: zxid(1, 2) }));
    expect(voteOf(a)).toBe('b');
  });

  test('never changes to a worse vote within a round', () => {
    const a = looking();
    a.deliver('b', candidacy('b'));
    expect(sentTo(a.deliver('d', candidacy('d')), 'e')).toMatchObject([{ vote: { leader: 'd' } }]);
    // d now votes for e, while b and c still vote for themselves. The vote of a stays unchanged.
    a.deliver('d', notification({ vote: voteFor('e') }));
    for (const node of ['b', 'c', 'b', 'c']) {
      const effects = a.deliver(node, candidacy(node));
      expect(voteOf(a)).toBe('d');
      if (node === 'b') expect(effects).toEqual([]);
    }
  });

  test('keeps a peer’s best vote in a round when an older notification arrives late', () => {
    const a = looking();
    a.deliver('b', notification());
    a.deliver('b', notification({ acked: false }));
    a.deliver('c', notification());
    expect(voteOf(a)).toBe('a');
    a.deliver('b', notification({ vote: voteFor('a') }));
    a.deliver('b', notification());
    a.deliver('c', notification({ vote: voteFor('a') }));
    expect(a.state.role).toMatchObject({ isSettling: true });
  });

  test('ignores delayed notifications from a disconnected server', () => {
    const a = looking();
    a.step({ type: 'peerDown', peer: 'b' });
    expect(a.deliver('b', candidacy('b'))).toEqual([]);
  });

  test('does not combine votes from different rounds', () => {
    const a = looking();
    for (const node of ['b', 'c']) a.deliver(node, notification());
    a.deliver('b', notification({ vote: voteFor('a') }));
    expect(voteOf(a)).toBe('a');
    a.deliver('c', notification({ round: 2 }));
    expect(voteOf(a)).toBe(null);
    a.deliver('d', notification({ round: 2 }));
    a.deliver('c', notification({ round: 2, vote: voteFor('a') }));
    // Two votes from this round and that of b from the previous round are not a majority.
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: false });
    a.deliver('d', notification({ round: 2, vote: voteFor('a') }));
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: true });
  });

  test('leads immediately if all connected voters vote for it, and otherwise after one tick', () => {
    expect(prospectiveLeader(fiveVoters).state.role.name).toBe('leading');
    const a = looking();
    for (const node of ['b', 'c']) a.deliver(node, notification());
    for (const node of ['b', 'c']) a.deliver(node, notification({ vote: voteFor('a') }));
    expect(a.state.role.name).toBe('looking');
    const effects = a.fire('settle', 50);
    expect(a.state.role.name).toBe('leading');
    // It announces its leadership only to servers whose notifications it has received.
    expect(sentTo(effects, 'b')).toMatchObject([{ type: 'notification', state: 'leading' }]);
    expect(sentTo(effects, 'd')).toEqual([]);
  });

  test('becomes the established leader immediately if it is the only voter', () => {
    const a = createServer(['a']);
    a.start();
    expect(a.state).toMatchObject({ role: { name: 'leading', phase: 'broadcast' }, leader: 'a' });
  });

  test('switches to a better candidate that appears during the settling tick', () => {
    const a = looking();
    for (const node of ['b', 'c', 'e']) a.deliver(node, notification());
    for (const node of ['b', 'c', 'e']) a.deliver(node, notification({ vote: voteFor('a') }));
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: true });
    expect(a.fire('tick', 0)).toEqual([]);
    // Three of five still vote for a, but a now votes for d.
    expect(a.deliver('d', candidacy('d'))).toContainEqual({ type: 'cancelTimer', timer: 'settle' });
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: false });
    expect(a.fire('settle', 50)).toEqual([]);
  });

  test('does not become a candidate while it has a pending disk write', () => {
    const a = createServer();
    a.start('b', 'c');
    synchronize(a, 'c', 1);
    a.deliver('c', { type: 'propose', epoch: 1, index: 1, transactions: [transaction(1, 1)] });
    a.step({ type: 'peerDown', peer: 'c' });
    a.deliver('b', notification({ round: a.state.round }));
    expect(voteOf(a)).toBe(null);
    expect(typesSentTo(a.flush(), 'b')).toEqual(['notification']);
    expect(voteOf(a)).toBe('a');
  });

  test('resends its vote periodically, and answers only the first notification from a peer', () => {
    const a = looking();
    expect(sentTo(a.fire('vote', 50), 'b')).toMatchObject([{ round: 1, vote: null, acked: false }]);
    expect(sentTo(a.deliver('b', notification({ acked: false })), 'b')).toMatchObject([{ acked: true }]);
    expect(a.deliver('b', notification({ acked: false }))).toEqual([]);
  });

  test('sends the current round to a server that is in an earlier round', () => {
    const a = looking();
    a.deliver('b', notification({ round: 4 }));
    const effects = a.deliver('c', notification({ round: 3, vote: voteFor('a') }));
    expect(sentTo(effects, 'c')).toMatchObject([{ round: 4, acked: false }]);
  });

  test('starts a new round when its candidate disconnects or times out', () => {
    const a = looking();
    a.deliver('d', candidacy('d'));
    expect(electionReasons(a.step({ type: 'peerDown', peer: 'e' }))).toEqual([]);
    expect(electionReasons(a.step({ type: 'peerDown', peer: 'd' }))).toEqual(['candidate-gone']);
    expect(voteOf(a)).toBe(null);
    a.deliver('c', { ...candidacy('c'), round: 2 });
    expect(electionReasons(a.fire('vote', 400))).toEqual([]);
    a.deliver('c', { ...candidacy('c'), round: 2 });
    expect(electionReasons(a.fire('vote', 400))).toEqual([]);
    a.deliver('b', notification({ round: 2 }));
    expect(electionReasons(a.fire('vote', 1))).toEqual(['candidate-gone']);
    expect(a.state.round).toBe(3);
  });

  test('does not time out its candidate after its own sleep', () => {
    const a = looking();
    a.deliver('d', candidacy('d'));
    a.nowMs += 60_000;
    a.step({ type: 'clockJumped', byMs: 60_000 });
    expect(electionReasons(a.fire('vote', 400))).toEqual([]);
  });

  test('starts a new round when its own candidacy gets no quorum in time', () => {
    const a = looking();
    for (const node of ['b', 'c']) a.deliver(node, notification());
    expect(electionReasons(a.fire('vote', 800))).toEqual([]);
    expect(electionReasons(a.fire('vote', 1))).toEqual(['candidate-gone']);
  });
});

describe('a server that was elected but failed to lead', () => {
  /**
   * Makes the server lose its quorum, then delivers notifications from two peers that are not ahead of it.
   */
  const lookAgain = (a: TestServer): void => {
    expect(electionReasons(a.fire('tick', 801))).toEqual(['no-quorum']);
    for (const node of ['b', 'c']) a.deliver(node, notification({ round: a.state.round }));
  };
  const electAfter = (a: TestServer, ms: number): void => {
    a.fire('vote', ms - 1);
    expect(voteOf(a)).toBe(null);
    a.fire('vote', 1);
    expect(voteOf(a)).toBe('a');
    electAgain(a, ['b', 'c']);
    expect(a.state.role.name).toBe('leading');
  };

  test('delays its next candidacy with exponential backoff', () => {
    const a = prospectiveLeader();
    for (const ms of [400, 800, 1_600, 3_200, 3_200]) {
      lookAgain(a);
      electAfter(a, ms);
    }
  });

  test('resets its candidacy backoff once it is established', () => {
    const a = prospectiveLeader();
    lookAgain(a);
    electAfter(a, 400);
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    a.deliver('b', ackEpoch());
    a.flush();
    a.deliver('b', ack());
    expect(a.state.leader).toBe('a');
    lookAgain(a);
    expect(voteOf(a)).toBe('a');
    electAgain(a, ['b', 'c']);
    lookAgain(a);
    electAfter(a, 400);
  });
});

describe('an existing leader during an election', () => {
  test('announces itself in the round of a looking server, which then follows it', () => {
    const a = establishedLeader();
    const answer = sentTo(a.deliver('c', notification({ round: 7 })), 'c');
    expect(answer).toMatchObject([{ state: 'leading', round: 7, acked: true }]);
    const late = createServer();
    late.start('b', 'c');
    late.deliver('c', notification({ round: 7 }));
    // An announcement from an earlier round may be stale, so the server asks again.
    expect(typesSentTo(late.deliver('b', notification({ round: 6, state: 'leading' })), 'b')).toEqual([
      'notification',
    ]);
    expect(typesSentTo(late.deliver('b', notification({ round: 7, state: 'leading' })), 'b')).toEqual([
      'followerInfo',
    ]);
  });

  test('announces its leadership to a newly connected server', () => {
    const a = establishedLeader();
    a.step({ type: 'peerDown', peer: 'c' });
    expect(sentTo(a.step({ type: 'peerUp', peer: 'c' }), 'c')).toMatchObject([{ state: 'leading' }]);
  });

  test('does not respond to another leader’s announcement', () => {
    expect(establishedLeader().deliver('c', notification({ state: 'leading', vote: voteFor('c') }))).toEqual(
      [],
    );
  });

  test('makes its followers start an election when it starts looking in a newer round', () => {
    const a = createServer();
    a.start('b', 'c');
    synchronize(a, 'c', 1);
    // Neither a stale notification from the leader nor one from another server has any effect.
    a.deliver('c', notification());
    a.deliver('b', notification({ round: 9 }));
    expect(a.state).toMatchObject({ round: 1, role: { name: 'following' } });
    expect(a.deliver('c', notification({ round: 9, state: 'leading' }))).toEqual([]);
    expect(electionReasons(a.deliver('c', notification({ round: 2 })))).toEqual(['leader-looking']);
    expect(a.state.role).toMatchObject({ name: 'looking', notifications: { c: {} } });
  });
});

test('rejects an election round or an epoch that is implausibly far ahead', () => {
  const a = createServer();
  a.start('b', 'c');
  a.deliver('b', notification({ round: maxCounter }));
  expect(a.state.round).toBe(1);
  expect(electionReasons(acceptEpoch(a, 'c', maxCounter))).toEqual(['epoch-refused']);
  expect(a.state.epochs.acceptedEpoch).toBe(0);
});
