import { describe, expect, test } from 'vitest';
import {
  acceptEpoch,
  createEstablishedLeader,
  createServer,
  getElectionReasons,
  makeAck,
  makeAckEpoch,
  makeNotification,
  makeVote,
  startServer,
  synchronizeWithLeader,
  writeRequest,
} from './index.js';

describe('a ZAB server and its links', () => {
  test('ignores links and messages from non-voters', () => {
    const a = startServer();
    expect(a.peerUp('z')).toEqual([]);
    expect(a.deliver('z', makeNotification({ vote: makeVote('z') }))).toEqual([]);
    expect(a.state.connectedVoters).toEqual(['b', 'c']);
    expect(() => createServer([])).toThrow('a cluster has at least one voter');
    expect(createEstablishedLeader().deliver('z', { type: 'followerInfo', acceptedEpoch: 0 })).toEqual([]);
  });

  test('ignores duplicate link events', () => {
    const a = startServer();
    expect(a.peerUp('b')).toEqual([]);
    a.peerDown('b');
    a.peerDown('b');
    expect(a.state.connectedVoters).toEqual(['c']);
  });

  test('keeps following its leader when another peer disconnects', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    expect(a.peerDown('b')).toEqual([]);
    expect(a.state.role.name).toBe('following');
    // It sends nothing when that peer reconnects.
    expect(a.peerUp('b')).toEqual([]);
  });

  test('ignores the `vote` timer while it follows a leader, and the `tick` timer during an election', () => {
    const a = startServer();
    expect(a.fire('tick', 50)).toEqual([]);
    acceptEpoch(a, 'c', 0);
    expect(a.fire('vote', 50)).toEqual([]);
    // The state is already durable, so the message waits for no write.
    expect(a.fire('tick', 50)).toEqual([
      { type: 'send', to: 'c', message: { type: 'followerInfo', acceptedEpoch: 0 } },
      { type: 'setTimer', timer: 'tick', afterMs: 50 },
    ]);
  });

  test('cancels the timers of a role when it leaves that role', () => {
    const a = startServer();
    const follows = a.deliver('c', makeNotification({ state: 'leading', vote: makeVote('c') }));
    expect(follows).toContainEqual({ type: 'cancelTimer', timer: 'vote' });
    expect(a.peerDown('c')).toContainEqual({ type: 'cancelTimer', timer: 'tick' });
  });

  test('as leader, discards a follower’s replication progress when the link to it goes down', () => {
    const a = createEstablishedLeader();
    a.deliver('z', writeRequest(1));
    a.flush();
    a.peerDown('b');
    expect(a.state.role).toMatchObject({ name: 'leading', followers: {} });
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 1 });
    a.deliver('b', makeAckEpoch({ currentEpoch: 1 }));
    expect(a.state.commitIndex).toBe(0);
    a.deliver('b', makeAck({ index: 1, next: 2 }));
    expect(a.state.commitIndex).toBe(1);
  });

  test('tracks snapshot transfers to two followers independently', () => {
    const a = createEstablishedLeader(['a', 'b', 'c', 'd', 'e'], {
      snapshotEveryTransactions: 1,
      snapshotTrailingTransactions: 0,
    });
    a.deliver('z', writeRequest(1));
    a.flush();
    for (const node of ['b', 'c']) a.deliver(node, makeAck({ index: 1, next: 2 }));
    a.step({ type: 'executed', digest: '', outcomes: [{ index: 1, result: new Uint8Array() }] });
    a.step({ type: 'snapshotTaken', index: 1 });
    for (const node of ['d', 'e']) {
      a.deliver(node, { type: 'followerInfo', acceptedEpoch: 0 });
      a.deliver(node, makeAckEpoch());
    }
    expect(a.state.snapshotRecipients).toEqual(['d', 'e']);
    a.step({ type: 'snapshotSent', to: 'd', ok: true });
    expect(a.state.snapshotRecipients).toEqual(['e']);
  });
});

test('a leader that starts an election notifies its followers', () => {
  const a = createEstablishedLeader();
  const effects = a.fire('tick', 401);
  expect(getElectionReasons(effects)).toEqual(['no-quorum']);
  expect(effects).toContainEqual(
    expect.objectContaining({ to: 'b', message: expect.objectContaining({ state: 'looking', round: 2 }) }),
  );
});
