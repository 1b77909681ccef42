import { describe, expect, test } from 'vitest';
import type { Effect } from '../../core/index.js';
import type { ZabMessage } from '../messages.js';
import { initialZxid } from '../zxid.js';
import {
  createEstablishedLeader,
  createProspectiveLeader,
  deliverWinningVotes,
  fiveVoters,
  getElectionReasons,
  makeAck,
  makeAckEpoch,
  makePropose,
  messagesSentTo,
  messageTypesSentTo,
  startServer,
  synchronizeWithLeader,
  type TestServer,
  transaction,
  writeRequest,
  zxid,
} from './index.js';

/**
 * Summarises the messages sent to a follower: a proposal as `[index, length]`, and any other message as its
 * type.
 */
const summarizeSent = (effects: readonly Effect<ZabMessage>[], to: string): readonly unknown[] =>
  messagesSentTo(effects, to).map((message) =>
    message.type === 'propose' ? [message.index, message.transactions.length] : message.type,
  );

/**
 * Creates a leader that has committed `count` transactions with `b` and has just received FOLLOWERINFO from
 * `c`.
 */
function joined(count: number, options: object): TestServer {
  const a = createEstablishedLeader(undefined, options);
  for (let index = 1; index <= count; index++) a.deliver('z', writeRequest(index));
  a.flush();
  for (let index = 1; index <= count; index++) a.deliver('b', makeAck({ index, next: index + 1 }));
  a.deliver('c', { type: 'followerInfo', acceptedEpoch: 0 });
  return a;
}

describe('replication by a ZAB leader', () => {
  test('limits in-flight proposals and sends more as they are acknowledged', () => {
    const a = joined(5, { transactionsPerMessageMax: 1, inflightMessagesMax: 2 });
    expect(summarizeSent(a.deliver('c', makeAckEpoch()), 'c')).toEqual([
      'synchronize',
      [1, 1],
      [2, 1],
      'newLeader',
    ]);
    expect(summarizeSent(a.deliver('c', makeAck({ index: 0, next: 2 })), 'c')).toEqual([]);
    expect(summarizeSent(a.deliver('c', makeAck({ index: 1, next: 3 })), 'c')).toEqual([[3, 1]]);
    expect(summarizeSent(a.deliver('c', makeAck({ index: 3, next: 4 })), 'c')).toEqual([
      [4, 1],
      [5, 1],
    ]);
  });

  test('sends NEWLEADER after the initial history and repeats it on each tick until it is acknowledged', () => {
    const a = startServer(undefined, { transactionsPerMessageMax: 1, inflightMessagesMax: 1 });
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', makePropose(1, 1, transaction(1, 1), transaction(1, 2)));
    a.flush();
    a.peerDown('c');
    deliverWinningVotes(a, ['b']);
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 1 });
    a.flush();
    expect(summarizeSent(a.deliver('b', makeAckEpoch({ epoch: 2 })), 'b')).toEqual(['synchronize', [1, 1]]);
    const answer = { epoch: 2, follows: false } as const;
    expect(summarizeSent(a.deliver('b', makeAck({ ...answer, index: 1, next: 2 })), 'b')).toEqual([
      [2, 1],
      'newLeader',
    ]);
    expect(summarizeSent(a.deliver('b', makeAck({ ...answer, index: 2, next: 3 })), 'b')).toEqual([]);
    expect(messagesSentTo(a.fire('tick', 50), 'b')).toEqual([
      { type: 'ping', epoch: 2, round: 1, committed: 0 },
      { type: 'newLeader', epoch: 2, index: 2 },
    ]);
    a.flush();
    a.deliver('b', makeAck({ epoch: 2, index: 2, next: 3 }));
    expect(a.state.leader).toBe('a');
    expect(messageTypesSentTo(a.fire('tick', 50), 'b')).toEqual(['ping']);
    // The new epoch's counter starts at 1.
    expect(messagesSentTo(a.deliver('z', writeRequest(1)), 'b')).toMatchObject([
      { transactions: [{ zxid: zxid(2, 1) }] },
    ]);
  });

  test('sends proposals to a follower as soon as it has sent ACKEPOCH, even before it adopts the epoch', () => {
    const a = joined(0, {});
    expect(summarizeSent(a.deliver('z', writeRequest(1)), 'c')).toEqual([]);
    expect(summarizeSent(a.deliver('c', makeAckEpoch()), 'c')).toEqual(['synchronize', [1, 1], 'newLeader']);
    expect(summarizeSent(a.deliver('z', writeRequest(2)), 'c')).toEqual([[2, 1]]);
  });

  test('logs which method (DIFF, TRUNC or SNAP) it uses to synchronize a follower', () => {
    const notes = (effects: readonly Effect<ZabMessage>[]): readonly unknown[] =>
      effects.flatMap((effect) =>
        effect.type === 'note' && effect.code === 'synchronizes' ? [effect.data] : [],
      );
    const same = { to: 'c', last: '(1, 2)', keep: '(1, 2)', lacks: 1 };
    expect(notes(joined(3, {}).deliver('c', makeAckEpoch({ last: zxid(1, 2) })))).toEqual([
      { ...same, mode: 'DIFF' },
    ]);
    expect(notes(joined(3, {}).deliver('c', makeAckEpoch({ last: zxid(1, 9) })))).toEqual([
      { to: 'c', mode: 'TRUNC', last: '(1, 9)', keep: '(1, 3)', lacks: 0 },
    ]);
    const a = joined(3, { snapshotEveryTransactions: 3, snapshotTrailingTransactions: 0 });
    a.step({ type: 'executed', digest: '', outcomes: [{ index: 3, result: new Uint8Array() }] });
    a.step({ type: 'snapshotTaken', index: 3 });
    expect(notes(a.deliver('c', makeAckEpoch()))).toEqual([
      { to: 'c', mode: 'SNAP', last: '(0, 0)', keep: '(1, 3)', lacks: 3 },
    ]);
  });

  test('repeats unanswered LEADERINFO and NEWLEADER messages on each tick', () => {
    const a = joined(0, {});
    expect(messagesSentTo(a.fire('tick', 50), 'c')).toEqual([{ type: 'leaderInfo', epoch: 1 }]);
    a.deliver('c', makeAckEpoch());
    expect(messagesSentTo(a.fire('tick', 50), 'c')).toMatchObject([
      { type: 'ping', round: 2 },
      { type: 'newLeader' },
    ]);
  });

  test('answers a duplicate ACKEPOCH by resending the DIFF message and nothing else', () => {
    const a = joined(2, {});
    expect(summarizeSent(a.deliver('c', makeAckEpoch()), 'c')).toEqual(['synchronize', [1, 2], 'newLeader']);
    expect(summarizeSent(a.deliver('c', makeAckEpoch()), 'c')).toEqual(['synchronize']);
  });

  test('sends no COMMIT to a follower whose synchronization has not started', () => {
    const a = joined(0, {});
    a.deliver('z', writeRequest(1));
    a.flush();
    const effects = a.deliver('b', makeAck({ index: 1, next: 2 }));
    expect([messageTypesSentTo(effects, 'b'), messageTypesSentTo(effects, 'c')]).toEqual([['commit'], []]);
  });

  test('resends nothing to a follower that has received everything but not yet persisted it', () => {
    const a = joined(2, {});
    a.deliver('c', makeAckEpoch());
    a.fire('tick', 50);
    expect(summarizeSent(a.deliver('c', makeAck({ follows: false, next: 3, round: 2 })), 'c')).toEqual([]);
  });

  test('does not retransmit transactions that a later ACK has acknowledged', () => {
    const a = joined(3, { transactionsPerMessageMax: 1, inflightMessagesMax: 1 });
    a.deliver('c', makeAckEpoch());
    a.fire('tick', 50);
    const lost = makeAck({ follows: false, next: 1, round: 2 });
    expect(summarizeSent(a.deliver('c', lost), 'c')).toEqual([[1, 1], 'newLeader']);
    // The first two transactions were only delayed.
    expect(summarizeSent(a.deliver('c', makeAck({ index: 2, next: 3 })), 'c')).toEqual([[3, 1]]);
  });

  test('resends missing proposals only once the follower has answered a ping that was sent after them', () => {
    const a = joined(4, { transactionsPerMessageMax: 1 });
    a.deliver('c', makeAckEpoch());
    a.fire('tick', 50);
    expect(summarizeSent(a.deliver('c', makeAck({ index: 1, next: 3, round: 0 })), 'c')).toEqual([]);
    expect(summarizeSent(a.deliver('c', makeAck({ index: 1, next: 3, round: 1 })), 'c')).toEqual([
      [3, 1],
      [4, 1],
    ]);
  });

  test('sends one snapshot at a time and retries after a failed transfer', () => {
    const options = { snapshotEveryTransactions: 2, snapshotTrailingTransactions: 0 };
    const a = joined(2, options);
    a.step({ type: 'executed', digest: '', outcomes: [{ index: 2, result: new Uint8Array() }] });
    a.step({ type: 'snapshotTaken', index: 2 });
    const sends = (effects: readonly Effect<ZabMessage>[]) =>
      effects.flatMap((effect) => (effect.type === 'sendSnapshot' ? [effect.message] : []));
    const snap = { type: 'snap', epoch: 1, of: initialZxid, index: 2, zxid: zxid(1, 2) };
    expect(sends(a.deliver('c', makeAckEpoch()))).toEqual([snap]);
    expect(sends(a.deliver('c', makeAckEpoch()))).toEqual([]);
    a.step({ type: 'snapshotSent', to: 'c', ok: false });
    expect(sends(a.deliver('c', makeAckEpoch()))).toEqual([snap]);
  });

  test('restarts discovery for a follower that sends an ACK after the leader has stopped tracking it', () => {
    const a = createEstablishedLeader();
    a.peerDown('b');
    expect(messagesSentTo(a.deliver('b', makeAck()), 'b')).toEqual([{ type: 'leaderInfo', epoch: 1 }]);
    expect(a.deliver('b', makeAck({ epoch: 3 }))).toEqual([]);
  });

  test('waits initLimit ticks for followers during synchronization', () => {
    const a = createProspectiveLeader();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    a.deliver('b', makeAckEpoch());
    expect(getElectionReasons(a.fire('tick', 2_000))).toEqual([]);
    expect(getElectionReasons(a.fire('tick', 1))).toEqual(['no-quorum']);
  });

  test('steps down if its followers keep asking to join but never promise its epoch', () => {
    const a = createProspectiveLeader();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    for (let ticks = 0; ticks < 16; ticks++) {
      expect(getElectionReasons(a.fire('tick', 50))).toEqual([]);
      a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    }
    expect(getElectionReasons(a.fire('tick', 1))).toEqual(['no-quorum']);
  });

  test('steps down when only a minority has responded within syncLimit ticks', () => {
    const a = createEstablishedLeader(fiveVoters);
    a.nowMs += 300;
    a.deliver('b', makeAck());
    expect(getElectionReasons(a.fire('tick', 100))).toEqual([]);
    // c and d have now timed out, which leaves only a and b out of five.
    expect(getElectionReasons(a.fire('tick', 1))).toEqual(['no-quorum']);
  });

  test('a delayed ACK does not lower a follower’s acknowledged index', () => {
    const a = joined(2, {});
    a.deliver('b', makeAck({ index: 1, next: 2 }));
    expect(a.state.role).toMatchObject({ followers: { b: { index: 2 } } });
  });
});

describe('delayed and duplicated messages in ZAB', () => {
  const progressOfB = ({ state: { role } }: TestServer) =>
    role.name === 'leading' ? role.followers['b'] : undefined;

  test('a late FOLLOWERINFO does not lower the index that the follower has acknowledged', () => {
    const a = joined(3, {});
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    expect(progressOfB(a)).toMatchObject({ index: 3, next: 4 });
    a.deliver('b', makeAckEpoch());
    a.deliver('b', makeAck({ index: 1, next: 2 }));
    expect(progressOfB(a)).toMatchObject({ index: 3, next: 4 });
  });

  test('the index is lowered if the reply to a later ping shows that the follower has lost transactions', () => {
    const a = joined(3, {});
    a.fire('tick');
    const effects = a.deliver('b', makeAck({ index: 1, next: 2, round: 1 }));
    expect(progressOfB(a)).toMatchObject({ index: 1 });
    expect(summarizeSent(effects, 'b')).toEqual([[2, 2]]);
  });

  test('a follower that rejoins with an empty disk does not count for what it acknowledged before', () => {
    const a = createEstablishedLeader(fiveVoters);
    a.deliver('z', writeRequest(1));
    a.flush();
    a.deliver('b', makeAck({ index: 1, next: 2 }));
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.deliver('b', makeAckEpoch());
    a.deliver('b', makeAck({ index: 0, next: 1 }));
    a.deliver('c', makeAck({ index: 1, next: 2 }));
    expect(a.state.commitIndex).toBe(0);
    a.fire('tick');
    const effects = a.deliver('b', makeAck({ index: 0, next: 1, round: 1 }));
    expect(summarizeSent(effects, 'b')).toEqual([[1, 1]]);
    expect(a.state.commitIndex).toBe(0);
    a.deliver('b', makeAck({ index: 1, next: 2, round: 1 }));
    expect(a.state.commitIndex).toBe(1);
  });

  test('a follower does not echo a ping round from an earlier epoch of the same leader', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', { type: 'ping', epoch: 1, round: 500, committed: 0 });
    a.deliver('c', { type: 'leaderInfo', epoch: 2 });
    a.flush();
    const effects = a.deliver('c', {
      type: 'synchronize',
      epoch: 2,
      of: initialZxid,
      keep: initialZxid,
      index: 0,
    });
    expect(messagesSentTo(effects, 'c')).toMatchObject([{ type: 'ack', epoch: 2, round: 0 }]);
  });
});
