import { describe, expect, test } from 'vitest';
import { extractSentMessages } from '../../../testing/index.js';
import { lastIndex } from '../../common/log/index.js';
import { lastZxid } from '../history.js';
import { initialZxid } from '../zxid.js';
import {
  acceptEpoch,
  createEstablishedLeader,
  createProspectiveLeader,
  deliverWinningVotes,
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

describe('a follower in the synchronization phase', () => {
  test('acknowledges NEWLEADER only after the new epoch and the leader’s history are on disk', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 2);
    a.deliver('c', makePropose(2, 1, transaction(1, 1)));
    const early = a.deliver('c', { type: 'newLeader', epoch: 2, index: 2 });
    expect(extractSentMessages(early)).toMatchObject([['c', { type: 'ack', follows: false, next: 2 }]]);
    a.deliver('c', makePropose(2, 2, transaction(1, 2)));
    const effects = a.deliver('c', { type: 'newLeader', epoch: 2, index: 2 });
    expect(effects.findLast(({ type }) => type === 'send')).toMatchObject({
      after: a.state.durability.lastWrite,
      message: { follows: true, index: 2 },
    });
    expect(a.state.leader).toBe('c');
  });

  test('applies transactions that are committed just before or just after the NEWLEADER message', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', makePropose(1, 1, transaction(1, 1)));
    a.deliver('c', { type: 'commit', epoch: 1, index: 1 });
    a.deliver('c', { type: 'newLeader', epoch: 1, index: 0 });
    a.deliver('c', makePropose(1, 2, transaction(1, 2)));
    a.deliver('c', { type: 'commit', epoch: 1, index: 2 });
    expect(a.state).toMatchObject({ commitIndex: 2, dispatchedIndex: 2, epochs: { currentEpoch: 1 } });
  });

  /**
   * Creates a follower with three transactions of epoch 1, one of them committed, that is joining `b` in
   * epoch 2.
   */
  function withThree(): TestServer {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', makePropose(1, 1, transaction(1, 1), transaction(1, 2), transaction(1, 3)));
    a.deliver('c', { type: 'commit', epoch: 1, index: 1 });
    a.flush();
    a.peerDown('c');
    acceptEpoch(a, 'b', 2);
    return a;
  }
  const truncate = { type: 'synchronize', epoch: 2, of: zxid(1, 3), keep: zxid(1, 2), index: 2 } as const;

  test('truncates once and ignores a delayed duplicate TRUNC', () => {
    const a = withThree();
    a.deliver('b', truncate);
    expect(lastZxid(a.state.history)).toEqual(zxid(1, 2));
    a.deliver('b', makePropose(2, 3, transaction(2, 1)));
    a.deliver('b', truncate);
    expect(lastZxid(a.state.history)).toEqual(zxid(2, 1));
    // After discovery restarts, it reports its new last zxid and ignores a TRUNC for the old one.
    expect(extractSentMessages(a.deliver('b', { type: 'leaderInfo', epoch: 2 }))).toMatchObject([
      ['b', { last: zxid(2, 1) }],
    ]);
    a.deliver('b', truncate);
    expect(lastZxid(a.state.history)).toEqual(zxid(2, 1));
  });

  test.each([
    ['names a different zxid at the index', { keep: zxid(1, 9) }, 'history-diverged'],
    ['names an index beyond the history', { index: 9 }, 'history-diverged'],
    ['would drop a committed transaction', { keep: initialZxid, index: 0 }, 'committed-transaction-kept'],
  ])('ignores a TRUNC that %s', (_what, change, code) => {
    const a = withThree();
    const before = lastIndex(a.state.history);
    a.deliver('b', { ...truncate, ...change });
    expect(a.reasons).toMatchObject([{ code }]);
    expect(lastIndex(a.state.history)).toBe(before);
  });

  test('does not get truncated transactions back after a restart', () => {
    const a = withThree();
    a.deliver('b', truncate);
    a.flush();
    a.restart('b', 'c');
    expect(lastZxid(a.state.history)).toEqual(zxid(1, 2));
  });

  test('does not count a truncated transaction as durable when its write completes later', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', makePropose(1, 1, transaction(1, 1), transaction(1, 2)));
    a.deliver('c', { type: 'leaderInfo', epoch: 1 });
    // A correct leader never truncates its own proposals, but the follower must still handle it.
    a.deliver('c', { type: 'synchronize', epoch: 1, of: zxid(1, 2), keep: zxid(1, 1), index: 1 });
    a.flush();
    expect(a.state.durability.durableIndex).toBe(1);
  });

  test('installs a snapshot and keeps answering pings meanwhile', () => {
    const a = startServer();
    acceptEpoch(a, 'c', 3);
    const snap = { type: 'snap', epoch: 3, of: initialZxid, index: 7, zxid: zxid(2, 4) } as const;
    const effects = a.step({ type: 'deliver', from: 'c', message: snap, snapshot: {} });
    expect(effects).toMatchObject([{ type: 'installSnapshot', index: 7, ops: [] }]);
    expect(
      extractSentMessages(a.deliver('c', { type: 'ping', epoch: 3, round: 1, committed: 9 })),
    ).toMatchObject([['c', { type: 'ack', index: 0, next: 8, round: 1 }]]);
    expect(extractSentMessages(a.step({ type: 'snapshotInstalled', index: 7 }))).toMatchObject([
      ['c', { type: 'ack', index: 7, next: 8 }],
    ]);
    expect(a.state).toMatchObject({ commitIndex: 7, appliedIndex: 7 });
  });

  test('resends ACKEPOCH after a corrupt snapshot', () => {
    const a = startServer();
    acceptEpoch(a, 'c', 3);
    const snap = { type: 'snap', epoch: 3, of: initialZxid, index: 7, zxid: zxid(2, 4) } as const;
    a.step({ type: 'deliver', from: 'c', message: snap, snapshot: {} });
    a.step({ type: 'snapshotRejected', reason: 'damaged' });
    expect(messageTypesSentTo(a.fire('tick', 50), 'c')).toEqual(['ackEpoch']);
  });
});

describe('a leader in the synchronization phase', () => {
  /**
   * Creates a leader of epoch 1 that has committed `count` transactions with `b` and compacted all but the
   * last `trailing`.
   */
  function compacted(count: number, trailing = 0): TestServer {
    const options = { snapshotEveryTransactions: count, snapshotTrailingTransactions: trailing };
    const a = createEstablishedLeader(undefined, options);
    for (let index = 1; index <= count; index++) a.deliver('z', writeRequest(index));
    a.flush();
    a.deliver('b', makeAck({ index: count, next: count + 1 }));
    a.step({ type: 'executed', digest: '', outcomes: [{ index: count, result: new Uint8Array() }] });
    a.step({ type: 'snapshotTaken', index: count });
    a.deliver('c', { type: 'followerInfo', acceptedEpoch: 0 });
    return a;
  }

  test('sends a snapshot only to a follower that lacks compacted transactions', () => {
    const diff = messagesSentTo(compacted(4, 2).deliver('c', makeAckEpoch({ last: zxid(1, 2) })), 'c');
    expect(diff).toMatchObject([
      { type: 'synchronize', keep: zxid(1, 2), index: 2 },
      { type: 'propose', index: 3, transactions: [{ zxid: zxid(1, 3) }, { zxid: zxid(1, 4) }] },
      { type: 'newLeader' },
    ]);
    expect(compacted(4, 2).deliver('c', makeAckEpoch({ last: zxid(1, 1) }))).toContainEqual(
      expect.objectContaining({ type: 'sendSnapshot', to: 'c' }),
    );
  });

  test('sends a DIFF that spans several epochs to a follower from an earlier epoch', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', makePropose(1, 1, transaction(1, 1), transaction(1, 2)));
    a.deliver('c', { type: 'newLeader', epoch: 1, index: 2 });
    a.flush();
    a.peerDown('c');
    acceptEpoch(a, 'b', 2);
    a.deliver('b', { type: 'synchronize', epoch: 2, of: zxid(1, 2), keep: zxid(1, 2), index: 2 });
    a.deliver('b', makePropose(2, 3, transaction(2, 1)));
    a.deliver('b', { type: 'newLeader', epoch: 2, index: 2 });
    a.flush();
    a.peerUp('c');
    a.peerDown('b');
    deliverWinningVotes(a, ['c']);
    a.deliver('c', { type: 'followerInfo', acceptedEpoch: 2 });
    a.flush();
    const effects = a.deliver('c', makeAckEpoch({ epoch: 3, currentEpoch: 1, last: zxid(1, 1) }));
    expect(messagesSentTo(effects, 'c')).toMatchObject([
      { type: 'synchronize', keep: zxid(1, 1), index: 1 },
      { type: 'propose', index: 2, transactions: [{ zxid: zxid(1, 2) }, { zxid: zxid(2, 1) }] },
      { type: 'newLeader', index: 3 },
    ]);
  });

  test('resynchronizes a follower that rejoins with fewer transactions than it had acknowledged', () => {
    const a = createEstablishedLeader();
    a.deliver('z', writeRequest(1));
    a.flush();
    a.deliver('b', makeAck({ index: 1, next: 2 }));
    expect(a.state.commitIndex).toBe(1);
    // The follower's disk has lost an acknowledged transaction.
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    expect(messageTypesSentTo(a.deliver('b', makeAckEpoch()), 'b')).toEqual([
      'synchronize',
      'propose',
      'newLeader',
    ]);
  });

  test('keeps synchronizing a follower that restarted discovery during a snapshot transfer', () => {
    const a = compacted(1);
    a.deliver('c', makeAckEpoch());
    a.deliver('c', { type: 'followerInfo', acceptedEpoch: 0 });
    expect(messageTypesSentTo(a.deliver('c', makeAckEpoch()), 'c')).toEqual([]);
    expect(messageTypesSentTo(a.deliver('c', makeAck({ follows: false, index: 1, next: 2 })), 'c')).toEqual([
      'newLeader',
    ]);
  });

  test('restarts discovery for a follower that did not install the snapshot', () => {
    const a = compacted(1);
    a.deliver('c', makeAckEpoch());
    const idleAck = makeAck({ follows: false, index: 0, next: 1 });
    expect(messageTypesSentTo(a.deliver('c', idleAck), 'c')).toEqual([]);
    a.step({ type: 'snapshotSent', to: 'c', ok: true });
    // The missing transactions are compacted, so the leader sends LEADERINFO once.
    expect(messageTypesSentTo(a.deliver('c', idleAck), 'c')).toEqual(['leaderInfo']);
    expect(messageTypesSentTo(a.deliver('z', writeRequest(2)), 'c')).toEqual([]);
  });

  test('keeps synchronizing a follower that acknowledges the snapshot before the transfer is reported complete', () => {
    const a = compacted(1);
    a.deliver('c', makeAckEpoch());
    expect(messageTypesSentTo(a.deliver('c', makeAck({ follows: false, index: 1, next: 2 })), 'c')).toEqual([
      'newLeader',
    ]);
  });

  test('sends no proposals after a snapshot until the follower has installed it', () => {
    const a = compacted(1);
    a.deliver('c', makeAckEpoch());
    a.step({ type: 'snapshotSent', to: 'c', ok: true });
    a.deliver('z', writeRequest(2));
    a.fire('tick', 50);
    expect(messageTypesSentTo(a.deliver('c', makeAck({ follows: false, next: 2, round: 1 })), 'c')).toEqual(
      [],
    );
    expect(messageTypesSentTo(a.deliver('c', makeAck({ follows: false, index: 1, next: 2 })), 'c')).toEqual([
      'propose',
      'newLeader',
    ]);
  });

  test('serves clients only after a majority has adopted its epoch', () => {
    const a = createProspectiveLeader();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    a.deliver('b', makeAckEpoch());
    a.flush();
    expect(messagesSentTo(a.deliver('z', writeRequest(1)), 'z')).toMatchObject([
      { responses: [{ status: 'retry' }] },
    ]);
    a.deliver('b', makeAck({ follows: false }));
    expect(a.state.leader).toBe(null);
    a.deliver('b', makeAck());
    expect(a.state.leader).toBe('a');
    expect(lastIndex(a.state.history)).toBe(0);
  });

  test('does not become the established leader until its own epoch is on disk', () => {
    const a = createProspectiveLeader();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    a.deliver('b', makeAckEpoch());
    a.deliver('b', makeAck());
    expect(a.state.leader).toBe(null);
    a.flush();
    expect(a.state.leader).toBe('a');
  });
});
