import { describe, expect, test } from 'vitest';
import { lastIndex } from '../../common/log/index.js';
import type { Snap } from '../messages.js';
import { initialZxid } from '../zxid.js';
import {
  acceptEpoch,
  createServer,
  getElectionReasons,
  makeAck,
  makeNotification,
  makePropose,
  messagesSentTo,
  messageTypesSentTo,
  startServer,
  synchronizeWithLeader,
  type TestServer,
  transaction,
  zxid,
} from './index.js';

const snap = { type: 'snap', epoch: 3, of: initialZxid, index: 7, zxid: zxid(2, 4) } as const;
const receive = (a: TestServer, change: Partial<Snap> = {}) =>
  a.step({ type: 'deliver', from: 'c', message: { ...snap, ...change }, snapshot: {} });

/** Creates a follower that has one uncommitted transaction and is installing a snapshot up to index 7. */
function installing(): TestServer {
  const a = startServer(undefined, { snapshotEveryTransactions: 1 });
  synchronizeWithLeader(a, 'b', 1);
  a.deliver('b', makePropose(1, 1, transaction(1, 1)));
  a.flush();
  a.peerDown('b');
  acceptEpoch(a, 'c', 3);
  receive(a, { of: zxid(1, 1) });
  return a;
}

describe('a follower that is installing a snapshot', () => {
  test('ignores further updates from its leader and sends no requests', () => {
    const a = installing();
    a.deliver('c', makePropose(3, 2, transaction(3, 1)));
    expect(lastIndex(a.state.history)).toBe(1);
    a.deliver('c', { type: 'newLeader', epoch: 3, index: 0 });
    expect(a.state.epochs.currentEpoch).toBe(0);
    a.deliver('c', { type: 'commit', epoch: 3, index: 9 });
    expect(a.state.commitIndex).toBe(0);
    a.deliver('c', { type: 'leaderInfo', epoch: 3 });
    const of = zxid(1, 1);
    expect(receive(a, { of })).toEqual([]);
    expect(a.deliver('c', { type: 'synchronize', epoch: 3, of, keep: of, index: 1 })).toEqual([]);
    expect(messagesSentTo(a.fire('tick', 50), 'c')).toEqual([]);
  });

  test('does not acknowledge transactions of the history that the snapshot replaces', () => {
    const a = installing();
    expect(messagesSentTo(a.deliver('c', { type: 'ping', epoch: 3, round: 1, committed: 0 }), 'c')).toEqual([
      makeAck({ epoch: 3, follows: false, index: 0, next: 8, round: 1 }),
    ]);
  });

  test('never takes and installs snapshots at the same time', () => {
    const executed = {
      type: 'executed',
      digest: '',
      outcomes: [{ index: 1, result: new Uint8Array() }],
    } as const;
    const a = installing();
    a.state.dispatchedIndex = 1;
    expect(a.step(executed)).toEqual([]);
    const b = createServer(undefined, { snapshotEveryTransactions: 1 });
    b.start('b', 'c');
    synchronizeWithLeader(b, 'c', 3);
    b.deliver('c', makePropose(3, 1, transaction(3, 1)));
    b.deliver('c', { type: 'commit', epoch: 3, index: 1 });
    expect(b.step(executed)).toMatchObject([{ type: 'takeSnapshot' }]);
    b.deliver('c', { type: 'leaderInfo', epoch: 3 });
    expect(receive(b, { of: zxid(3, 1) })).toEqual([]);
  });

  test('keeps following its leader until the installation ends', () => {
    const a = installing();
    expect(a.fire('tick', 60_000)).toEqual([{ type: 'setTimer', timer: 'tick', afterMs: 50 }]);
    a.deliver('c', makeNotification({ round: 9 }));
    a.peerDown('c');
    expect(a.state.role.name).toBe('following');
    a.step({ type: 'snapshotInstalled', index: 7 });
    // The leader timeout starts again when the installation ends.
    expect(getElectionReasons(a.fire('tick', 2_000))).toEqual([]);
    expect(getElectionReasons(a.fire('tick', 1))).toEqual(['leader-silent']);
  });
});

test('a follower ignores a snapshot that is outdated or was chosen for a different history', () => {
  const a = startServer();
  synchronizeWithLeader(a, 'c', 3);
  a.deliver('c', makePropose(3, 1, transaction(3, 1), transaction(3, 2)));
  a.deliver('c', { type: 'commit', epoch: 3, index: 2 });
  const of = zxid(3, 2);
  expect(receive(a, { of })).toEqual([]);
  a.deliver('c', { type: 'leaderInfo', epoch: 3 });
  expect(receive(a)).toEqual([]);
  expect(receive(a, { of, index: 2 })).toEqual([]);
  expect(receive(a, { of, index: 3 })).toEqual([
    {
      type: 'installSnapshot',
      index: 3,
      meta: { zxid: zxid(2, 4), compactedIndex: 3, compactedZxid: zxid(2, 4) },
      // The whole existing history is discarded.
      ops: [{ kind: 'truncateFrom', index: 1 }],
    },
  ]);
});

test('a follower ignores a SNAP message without snapshot data', () => {
  const a = startServer();
  acceptEpoch(a, 'c', 3);
  expect(a.deliver('c', snap)).toEqual([]);
  expect(messageTypesSentTo(a.fire('tick', 50), 'c')).toEqual(['ackEpoch']);
});

test('a follower ignores a snapshot that ends in a future epoch', () => {
  const a = startServer();
  acceptEpoch(a, 'c', 3);
  receive(a, { zxid: zxid(4, 1) });
  expect(a.state.installing).toBeNull();
  receive(a);
  expect(a.state.installing).not.toBeNull();
});
