import { describe, expect, test } from 'vitest';
import { counterMax, emptyDisk } from '../../core/index.js';
import { sent } from '../../testing/index.js';
import type { ZabMessage } from './messages.js';
import {
  accept,
  ack,
  ackEpoch,
  electAgain,
  elected,
  established,
  five,
  propose,
  reasons,
  solo,
  synchronize,
  transaction,
  typesTo,
  zxid,
} from './testing/index.js';
import { beforeAll } from './zxid.js';

describe('a follower in the discovery phase', () => {
  test('promises an epoch to only one leader, after persisting the promise', () => {
    const a = solo();
    a.start('b', 'c');
    accept(a, 'c', 0);
    const [promise] = a.deliver('c', { type: 'leaderInfo', epoch: 1 }).filter(({ type }) => type === 'send');
    expect(promise).toMatchObject({ after: a.state.durability.lastWrite, message: { isPromise: true } });
    a.flush();
    // A second leader proposes the same epoch. The follower acknowledges it without promising.
    a.step({ type: 'peerDown', peer: 'c' });
    expect(sent(accept(a, 'b', 1))).toContainEqual(['b', ackEpoch({ isPromise: false })]);
  });

  test('rejects an earlier epoch after a restart and reports the epoch it has promised', () => {
    const a = solo();
    a.start('b', 'c');
    accept(a, 'c', 5);
    a.restart('b', 'c');
    const effects = accept(a, 'b', 4);
    expect(sent(effects)).toContainEqual(['b', { type: 'followerInfo', acceptedEpoch: 5 }]);
    expect(reasons(effects)).toEqual(['epoch-refused']);
  });

  test('leaves currentEpoch unchanged when it only promises a new epoch', () => {
    const a = solo();
    a.start('b', 'c');
    accept(a, 'c', 1);
    a.restart('b', 'c');
    expect(a.state.epochs).toMatchObject({ acceptedEpoch: 1, currentEpoch: 0 });
  });

  test('repeats its unanswered message on each tick', () => {
    const a = solo();
    a.start('b', 'c');
    accept(a, 'c', 0);
    expect(sent(a.fire('tick', 50))).toEqual([['c', { type: 'followerInfo', acceptedEpoch: 0 }]]);
    a.deliver('c', { type: 'leaderInfo', epoch: 1 });
    a.flush();
    expect(sent(a.fire('tick', 50))).toEqual([['c', ackEpoch()]]);
  });

  test('starts a new election if the leader does not respond', () => {
    const a = solo();
    a.start('b', 'c');
    accept(a, 'c', 0);
    expect(reasons(a.fire('tick', 400))).toEqual([]);
    expect(reasons(a.fire('tick', 1))).toEqual(['leader-silent']);
  });

  test('ignores proposals, commits and pings until it has received DIFF or TRUNC', () => {
    const a = solo();
    a.start('b', 'c');
    synchronize(a, 'c', 1);
    a.deliver('c', propose(1, 1, transaction(1, 1)));
    a.flush();
    a.step({ type: 'peerDown', peer: 'c' });
    accept(a, 'b', 2);
    const messages: readonly ZabMessage[] = [
      propose(2, 2, transaction(2, 1)),
      { type: 'newLeader', epoch: 2, index: 1 },
      { type: 'commit', epoch: 2, index: 1 },
      { type: 'ping', epoch: 2, round: 1, committed: 1 },
    ];
    for (const message of messages) expect(a.deliver('b', message)).toEqual([]);
  });

  test('ignores synchronization messages before it has accepted an epoch', () => {
    const a = solo();
    a.start('b', 'c');
    accept(a, 'c', 0);
    const message = { type: 'synchronize', epoch: 0, of: beforeAll, keep: zxid(1, 1), index: 1 } as const;
    expect(a.deliver('c', message)).toEqual([]);
  });
});

describe('a leader in the discovery phase', () => {
  test('proposes an epoch only after a majority has sent FOLLOWERINFO', () => {
    const a = elected(five);
    expect(a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 })).toEqual([]);
    expect(sent(a.fire('tick', 50))).toEqual([]);
    expect(sent(a.deliver('c', { type: 'followerInfo', acceptedEpoch: 0 }))).toEqual([
      ['b', { type: 'leaderInfo', epoch: 1 }],
      ['c', { type: 'leaderInfo', epoch: 1 }],
    ]);
  });

  test('persists and proposes an epoch above all those that its followers have promised', () => {
    const a = elected();
    const effects = a.deliver('b', { type: 'followerInfo', acceptedEpoch: 6 });
    expect(sent(effects)).toEqual([['b', { type: 'leaderInfo', epoch: 7 }]]);
    expect(effects.find(({ type }) => type === 'send')).toMatchObject({
      after: a.state.durability.lastWrite,
    });
  });

  test('synchronizes no follower before its own promise is durable', () => {
    const a = elected();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    expect(a.deliver('b', ackEpoch())).toEqual([]);
    expect(typesTo(a.flush(), 'b')).toContain('synchronize');
  });

  test('steps down only when so many followers are ahead of it that no majority remains', () => {
    const newer = ackEpoch({ last: zxid(1, 1) });
    const a = elected(five);
    for (const node of ['b', 'c', 'd']) a.deliver(node, { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    for (const node of ['b', 'c']) expect(a.deliver(node, newer)).toEqual([]);
    expect(reasons(a.deliver('d', newer))).toEqual(['behind-followers']);
    // Being behind incurs no backoff, so the server may be a candidate again immediately.
    expect(a.state.inVain.times).toBe(0);
  });

  test('steps down when the only remaining follower is ahead of it', () => {
    const a = elected();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    expect(a.deliver('b', ackEpoch({ currentEpoch: 1 }))).toEqual([]);
    expect(reasons(a.step({ type: 'peerDown', peer: 'c' }))).toEqual(['behind-followers']);
  });

  test('proceeds with a majority that is not ahead, and truncates the others’ uncommitted transactions', () => {
    const a = elected(five);
    for (const node of ['b', 'c', 'd']) a.deliver(node, { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    a.deliver('d', ackEpoch({ last: zxid(1, 1) }));
    a.deliver('b', ackEpoch());
    expect(sent(a.deliver('c', ackEpoch()))).toContainEqual([
      'd',
      expect.objectContaining({ type: 'synchronize', of: zxid(1, 1), keep: beforeAll }),
    ]);
  });

  test('steps down if too many followers have promised its epoch to another leader', () => {
    const a = elected(five);
    for (const node of ['b', 'c', 'd']) a.deliver(node, { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    for (const node of ['b', 'c']) expect(a.deliver(node, ackEpoch({ isPromise: false }))).toEqual([]);
    expect(reasons(a.deliver('d', ackEpoch({ isPromise: false })))).toEqual(['later-epoch']);
  });

  test('records the epoch and steps down when a follower has promised a later one', () => {
    const a = established();
    expect(reasons(a.deliver('c', { type: 'followerInfo', acceptedEpoch: 9 }))).toEqual(['later-epoch']);
    expect(a.state.epochs).toMatchObject({ acceptedEpoch: 9, acceptedFrom: null, currentEpoch: 1 });
  });

  test('steps down if no follower joins within syncLimit ticks', () => {
    const a = elected();
    expect(reasons(a.fire('tick', 400))).toEqual([]);
    expect(reasons(a.fire('tick', 1))).toEqual(['no-quorum']);
  });

  test('commits nothing, whatever its followers acknowledge', () => {
    const a = solo();
    a.start('b', 'c');
    synchronize(a, 'c', 1);
    a.deliver('c', propose(1, 1, transaction(1, 1)));
    a.flush();
    a.step({ type: 'peerDown', peer: 'c' });
    electAgain(a, ['b']);
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 1 });
    a.flush();
    expect(a.deliver('b', ack({ epoch: 2, index: 1, next: 2 }))).toEqual([]);
  });

  test('proposes no epoch when the epoch counter is at its maximum', () => {
    const values = { epochs: { acceptedEpoch: counterMax, acceptedFrom: 'a', currentEpoch: counterMax } };
    const a = solo(['a']);
    a.step({ type: 'start', disk: { ...emptyDisk, values } });
    a.flush();
    expect(a.state).toMatchObject({ role: { phase: 'discovery', epoch: 0 }, leader: null });
  });

  test('keeps waiting for followers after its voters disconnect', () => {
    const a = elected(five);
    for (const peer of ['b', 'c', 'd']) expect(a.step({ type: 'peerDown', peer })).toEqual([]);
  });

  test('steps down if its followers do not answer LEADERINFO', () => {
    const a = elected();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    // The leader repeats LEADERINFO on each tick and gets no response.
    expect(typesTo(a.fire('tick', 50), 'b')).toEqual(['leaderInfo']);
    expect(reasons(a.fire('tick', 350))).toEqual([]);
    expect(reasons(a.fire('tick', 1))).toEqual(['no-quorum']);
  });

  test('ignores a FOLLOWERINFO whose epoch is implausibly far ahead', () => {
    const a = elected();
    expect(a.deliver('b', { type: 'followerInfo', acceptedEpoch: counterMax })).toEqual([]);
  });
});

test('throws on startup if the disk contents are invalid', () => {
  const values = { epochs: { acceptedEpoch: 'one' } };
  expect(() => solo().step({ type: 'start', disk: { ...emptyDisk, values } })).toThrow();
});

test('a restarted follower reports its persisted epoch and last zxid to the next leader', () => {
  const a = solo();
  a.start('b', 'c');
  synchronize(a, 'c', 1);
  a.deliver('c', { type: 'propose', epoch: 1, index: 1, transactions: [transaction(1, 1)] });
  a.deliver('c', { type: 'newLeader', epoch: 1, index: 1 });
  a.flush();
  a.restart('b', 'c');
  const last = zxid(1, 1);
  expect(sent(accept(a, 'b', 2))).toContainEqual(['b', ackEpoch({ epoch: 2, currentEpoch: 1, last })]);
});
