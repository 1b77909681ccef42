import { describe, expect, test } from 'vitest';
import { maxCounter } from '../../core/index.js';
import type { EpochAndLastZxid } from '../history.js';
import type { ElectionNotification } from '../messages.js';
import {
  acceptEpoch,
  createEstablishedLeader,
  createProspectiveLeader,
  createServer,
  deliverWinningVotes,
  fiveVoters,
  getElectionReasons,
  makeAck,
  makeAckEpoch,
  makeNotification,
  makePropose,
  makeVote,
  messagesSentTo,
  messageTypesSentTo,
  startServer,
  synchronizeWithLeader,
  type TestServer,
  transaction,
  zxid,
} from './index.js';

const voteOf = ({ state: { role } }: TestServer): string | null | undefined =>
  role.name === 'looking' ? (role.vote?.leader ?? null) : undefined;

/** Returns an election message in which `node` votes for itself. */
const candidacy = (node: string, history?: EpochAndLastZxid): ElectionNotification =>
  makeNotification({ vote: makeVote(node, history), ...(history === undefined ? {} : { history }) });

/** Creates a server that is connected to its four peers and is looking for a leader. */
function looking(): TestServer {
  const a = startServer(fiveVoters);
  return a;
}

describe('a server during leader election', () => {
  test('becomes a candidate once it has two-way contact with a majority', () => {
    const a = looking();
    a.deliver('b', makeNotification());
    a.deliver('c', makeNotification({ acked: false }));
    expect(voteOf(a)).toBe(null);
    a.deliver('c', makeNotification());
    expect(voteOf(a)).toBe('a');
  });

  test('does not become a candidate while too many servers have newer histories', () => {
    const a = looking();
    const more = { epoch: 0, zxid: zxid(1, 1) };
    for (const node of ['b', 'c', 'd']) a.deliver(node, makeNotification({ history: more }));
    expect(voteOf(a)).toBe(null);
    a.deliver('e', makeNotification());
    expect(voteOf(a)).toBe(null);
  });

  test('does not vote for a candidate that is behind or that cannot receive its messages', () => {
    const a = startServer(fiveVoters);
    synchronizeWithLeader(a, 'b', 1);
    a.deliver('b', { type: 'propose', epoch: 1, index: 1, transactions: [transaction(1, 1)] });
    a.flush();
    a.peerDown('b');
    const { round } = a.state;
    const same = { epoch: 0, zxid: zxid(1, 1) };
    a.deliver('c', { ...candidacy('c'), round });
    a.deliver('d', { ...candidacy('d', same), round, acked: false });
    expect(voteOf(a)).toBe(null);
    // With e, a majority is no newer than a. The vote of e for b does not make b a candidate here.
    a.deliver('e', { ...makeNotification({ history: same, vote: makeVote('b', same) }), round });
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

  test('never switches its vote to a less preferred candidate within an election round', () => {
    const a = looking();
    a.deliver('b', candidacy('b'));
    expect(messagesSentTo(a.deliver('d', candidacy('d')), 'e')).toMatchObject([{ vote: { leader: 'd' } }]);
    // d now votes for e, while b and c still vote for themselves. The vote of a stays unchanged.
    a.deliver('d', makeNotification({ vote: makeVote('e') }));
    for (const node of ['b', 'c', 'b', 'c']) {
      const effects = a.deliver(node, candidacy(node));
      expect(voteOf(a)).toBe('d');
      if (node === 'b') expect(effects).toEqual([]);
    }
  });

  test('does not let a peer’s delayed notification replace that peer’s newer vote in the same round', () => {
    const a = looking();
    a.deliver('b', makeNotification());
    a.deliver('b', makeNotification({ acked: false }));
    a.deliver('c', makeNotification());
    expect(voteOf(a)).toBe('a');
    a.deliver('b', makeNotification({ vote: makeVote('a') }));
    a.deliver('b', makeNotification());
    a.deliver('c', makeNotification({ vote: makeVote('a') }));
    expect(a.state.role).toMatchObject({ isSettling: true });
  });

  test('ignores delayed notifications from a disconnected server', () => {
    const a = looking();
    a.peerDown('b');
    expect(a.deliver('b', candidacy('b'))).toEqual([]);
  });

  test('does not combine votes from different rounds', () => {
    const a = looking();
    for (const node of ['b', 'c']) a.deliver(node, makeNotification());
    a.deliver('b', makeNotification({ vote: makeVote('a') }));
    expect(voteOf(a)).toBe('a');
    a.deliver('c', makeNotification({ round: 2 }));
    expect(voteOf(a)).toBe(null);
    a.deliver('d', makeNotification({ round: 2 }));
    a.deliver('c', makeNotification({ round: 2, vote: makeVote('a') }));
    // Two votes from this round and that of b from the previous round are not a majority.
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: false });
    a.deliver('d', makeNotification({ round: 2, vote: makeVote('a') }));
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: true });
  });

  test('waits one tick before becoming leader unless the vote is unanimous', () => {
    expect(createProspectiveLeader(fiveVoters).state.role.name).toBe('leading');
    const a = looking();
    for (const node of ['b', 'c']) a.deliver(node, makeNotification());
    for (const node of ['b', 'c']) a.deliver(node, makeNotification({ vote: makeVote('a') }));
    expect(a.state.role.name).toBe('looking');
    const effects = a.fire('settle', 50);
    expect(a.state.role.name).toBe('leading');
    // It announces its leadership only to servers whose notifications it has received.
    expect(messagesSentTo(effects, 'b')).toMatchObject([{ type: 'notification', state: 'leading' }]);
    expect(messagesSentTo(effects, 'd')).toEqual([]);
  });

  test('becomes the established leader immediately if it is the only voter', () => {
    const a = createServer(['a']);
    a.start();
    expect(a.state).toMatchObject({ role: { name: 'leading', phase: 'broadcast' }, leader: 'a' });
  });

  test('switches to a better candidate that appears while it waits one tick before becoming leader', () => {
    const a = looking();
    for (const node of ['b', 'c', 'e']) a.deliver(node, makeNotification());
    for (const node of ['b', 'c', 'e']) a.deliver(node, makeNotification({ vote: makeVote('a') }));
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: true });
    expect(a.fire('tick', 0)).toEqual([]);
    // Three of five still vote for a, but a now votes for d.
    expect(a.deliver('d', candidacy('d'))).toContainEqual({ type: 'cancelTimer', timer: 'settle' });
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: false });
    expect(a.fire('settle', 50)).toEqual([]);
  });

  test('does not become a candidate while it has a pending disk write', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', { type: 'propose', epoch: 1, index: 1, transactions: [transaction(1, 1)] });
    a.peerDown('c');
    a.deliver('b', makeNotification({ round: a.state.round }));
    expect(voteOf(a)).toBe(null);
    expect(messageTypesSentTo(a.flush(), 'b')).toEqual(['notification']);
    expect(voteOf(a)).toBe('a');
  });

  test('resends its vote on a timer, not in reply to a peer’s repeated vote', () => {
    const a = looking();
    expect(messagesSentTo(a.fire('vote', 50), 'b')).toMatchObject([{ round: 1, vote: null, acked: false }]);
    expect(messagesSentTo(a.deliver('b', makeNotification({ acked: false })), 'b')).toMatchObject([
      { acked: true },
    ]);
    expect(a.deliver('b', makeNotification({ acked: false }))).toEqual([]);
  });

  test('sends the current round to a server that is in an earlier round', () => {
    const a = looking();
    a.deliver('b', makeNotification({ round: 4 }));
    const effects = a.deliver('c', makeNotification({ round: 3, vote: makeVote('a') }));
    expect(messagesSentTo(effects, 'c')).toMatchObject([{ round: 4, acked: false }]);
  });

  test('starts a new round when its candidate disconnects or times out', () => {
    const a = looking();
    a.deliver('d', candidacy('d'));
    expect(getElectionReasons(a.peerDown('e'))).toEqual([]);
    expect(getElectionReasons(a.peerDown('d'))).toEqual(['candidate-gone']);
    expect(voteOf(a)).toBe(null);
    a.deliver('c', { ...candidacy('c'), round: 2 });
    expect(getElectionReasons(a.fire('vote', 400))).toEqual([]);
    a.deliver('c', { ...candidacy('c'), round: 2 });
    expect(getElectionReasons(a.fire('vote', 400))).toEqual([]);
    a.deliver('b', makeNotification({ round: 2 }));
    expect(getElectionReasons(a.fire('vote', 1))).toEqual(['candidate-gone']);
    expect(a.state.round).toBe(3);
  });

  test('does not treat its candidate as timed out just because its own machine slept', () => {
    const a = looking();
    a.deliver('d', candidacy('d'));
    a.nowMs += 60_000;
    a.step({ type: 'clockJumped', byMs: 60_000 });
    expect(getElectionReasons(a.fire('vote', 400))).toEqual([]);
  });

  test('starts a new round when its own candidacy gets no quorum in time', () => {
    const a = looking();
    for (const node of ['b', 'c']) a.deliver(node, makeNotification());
    expect(getElectionReasons(a.fire('vote', 800))).toEqual([]);
    expect(getElectionReasons(a.fire('vote', 1))).toEqual(['candidate-gone']);
  });
});

describe('a server that was elected but failed to lead', () => {
  /**
   * Makes the leader lose its quorum and return to the election. It then receives election messages from two
   * peers whose histories are no newer than its own.
   */
  const lookAgain = (a: TestServer): void => {
    expect(getElectionReasons(a.fire('tick', 801))).toEqual(['no-quorum']);
    for (const node of ['b', 'c']) a.deliver(node, makeNotification({ round: a.state.round }));
  };
  const electAfter = (a: TestServer, ms: number): void => {
    a.fire('vote', ms - 1);
    expect(voteOf(a)).toBe(null);
    a.fire('vote', 1);
    expect(voteOf(a)).toBe('a');
    deliverWinningVotes(a, ['b', 'c']);
    expect(a.state.role.name).toBe('leading');
  };

  test('delays its next candidacy with exponential backoff', () => {
    const a = createProspectiveLeader();
    for (const ms of [400, 800, 1_600, 3_200, 3_200]) {
      lookAgain(a);
      electAfter(a, ms);
    }
  });

  test('resets the delay before its next candidacy once it has become an established leader', () => {
    const a = createProspectiveLeader();
    lookAgain(a);
    electAfter(a, 400);
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    a.deliver('b', makeAckEpoch());
    a.flush();
    a.deliver('b', makeAck());
    expect(a.state.leader).toBe('a');
    lookAgain(a);
    expect(voteOf(a)).toBe('a');
    deliverWinningVotes(a, ['b', 'c']);
    lookAgain(a);
    electAfter(a, 400);
  });
});

describe('an existing leader during an election', () => {
  test('announces itself to a server that is looking for a leader, using that server’s round number', () => {
    const a = createEstablishedLeader();
    const answer = messagesSentTo(a.deliver('c', makeNotification({ round: 7 })), 'c');
    expect(answer).toMatchObject([{ state: 'leading', round: 7, acked: true }]);
    const late = createServer();
    late.start('b', 'c');
    late.deliver('c', makeNotification({ round: 7 }));
    // An announcement from an earlier round may be stale, so the server asks again.
    expect(
      messageTypesSentTo(late.deliver('b', makeNotification({ round: 6, state: 'leading' })), 'b'),
    ).toEqual(['notification']);
    expect(
      messageTypesSentTo(late.deliver('b', makeNotification({ round: 7, state: 'leading' })), 'b'),
    ).toEqual(['followerInfo']);
  });

  test('announces its leadership to a newly connected server', () => {
    const a = createEstablishedLeader();
    a.peerDown('c');
    expect(messagesSentTo(a.peerUp('c'), 'c')).toMatchObject([{ state: 'leading' }]);
  });

  test('does not respond to another leader’s announcement', () => {
    expect(
      createEstablishedLeader().deliver('c', makeNotification({ state: 'leading', vote: makeVote('c') })),
    ).toEqual([]);
  });

  test('causes its followers to start an election when it joins a newer election round', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    // Neither a stale notification from the leader nor one from another server has any effect.
    a.deliver('c', makeNotification());
    a.deliver('b', makeNotification({ round: 9 }));
    expect(a.state).toMatchObject({ round: 1, role: { name: 'following' } });
    expect(a.deliver('c', makeNotification({ round: 9, state: 'leading' }))).toEqual([]);
    expect(getElectionReasons(a.deliver('c', makeNotification({ round: 2 })))).toEqual(['leader-looking']);
    expect(a.state.role).toMatchObject({ name: 'looking', notifications: { c: {} } });
  });
});

test('rejects an election round or an epoch that is implausibly far ahead', () => {
  const a = startServer();
  a.deliver('b', makeNotification({ round: maxCounter }));
  expect(a.state.round).toBe(1);
  expect(getElectionReasons(acceptEpoch(a, 'c', maxCounter))).toEqual(['epoch-refused']);
  expect(a.state.epochs.acceptedEpoch).toBe(0);
});

describe('election rounds and timeouts', () => {
  test('a leader adopts the round of a looking voter, and never lowers it', () => {
    const a = createEstablishedLeader();
    a.deliver('c', makeNotification({ round: 7 }));
    const effects = a.deliver('c', makeNotification({ round: 3 }));
    expect(messagesSentTo(effects, 'c')).toMatchObject([{ state: 'leading', round: 7 }]);
  });

  test('a follower adopts its leader’s round, and so ignores that leader’s delayed votes', () => {
    const a = startServer();
    a.deliver('b', makeNotification({ round: 7, state: 'leading', vote: makeVote('b') }));
    a.deliver('b', makeNotification({ round: 7 }));
    expect(a.state.role.name).toBe('following');
  });

  test('a candidate does not count the vote of a disconnected server', () => {
    const a = looking();
    for (const voter of ['b', 'c']) a.deliver(voter, makeNotification({ vote: makeVote('a') }));
    expect(a.state.role).toMatchObject({ isSettling: true });
    a.peerDown('b');
    expect(a.state.role).toMatchObject({ name: 'looking', isSettling: false });
  });

  test('a candidate wins at once when the only server that has not voted disconnects', () => {
    const a = startServer();
    a.deliver('b', makeNotification({ vote: makeVote('a') }));
    a.peerDown('c');
    expect(a.state.role.name).toBe('leading');
  });

  test('a server measures its candidate’s timeout from its vote, not from the start of the round', () => {
    const a = looking();
    a.nowMs += 10_000;
    a.deliver('e', candidacy('e'));
    expect(getElectionReasons(a.fire('vote', 1))).toEqual([]);
    expect(voteOf(a)).toBe('e');
  });

  test('a follower stays with a leader that keeps sending messages, and leaves a silent one', () => {
    const a = startServer();
    const { tickMs, initLimit } = a.state.options;
    const almostMs = tickMs * initLimit - 1;
    a.deliver('b', makeNotification({ state: 'leading', vote: makeVote('b') }));
    a.nowMs += almostMs;
    synchronizeWithLeader(a, 'b', 1);
    for (let index = 1; index <= 3; index++) {
      expect(getElectionReasons(a.fire('tick', almostMs))).toEqual([]);
      a.deliver('b', makePropose(1, index, transaction(1, index)));
    }
    expect(getElectionReasons(a.fire('tick', almostMs + 2))).toHaveLength(1);
  });
});
