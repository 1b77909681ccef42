import { describe, expect, test } from 'vitest';
import { extractSentMessages } from '../../../testing/index.js';
import { emptyDisk, maxCounter } from '../../core/index.js';
import type { ZabMessage } from '../messages.js';
import { initialZxid } from '../zxid.js';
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
  makePropose,
  messageTypesSentTo,
  startServer,
  synchronizeWithLeader,
  transaction,
  zxid,
} from './index.js';

describe('a follower in the discovery phase', () => {
  test('promises an epoch to only one leader, after persisting the promise', () => {
    const a = startServer();
    acceptEpoch(a, 'c', 0);
    const [promise] = a.deliver('c', { type: 'leaderInfo', epoch: 1 }).filter(({ type }) => type === 'send');
    expect(promise).toMatchObject({ after: a.state.durability.lastWrite, message: { isPromise: true } });
    a.flush();
    // A second leader proposes the same epoch. The follower acknowledges it without promising.
    a.peerDown('c');
    expect(extractSentMessages(acceptEpoch(a, 'b', 1))).toContainEqual([
      'b',
      makeAckEpoch({ isPromise: false }),
    ]);
  });

  test('rejects an earlier epoch after a restart and reports the epoch it has promised', () => {
    const a = startServer();
    acceptEpoch(a, 'c', 5);
    a.restart('b', 'c');
    const effects = acceptEpoch(a, 'b', 4);
    expect(extractSentMessages(effects)).toContainEqual(['b', { type: 'followerInfo', acceptedEpoch: 5 }]);
    expect(getElectionReasons(effects)).toEqual(['epoch-refused']);
  });

  test('leaves currentEpoch unchanged when it only promises a new epoch', () => {
    const a = startServer();
    acceptEpoch(a, 'c', 1);
    a.restart('b', 'c');
    expect(a.state.epochs).toMatchObject({ acceptedEpoch: 1, currentEpoch: 0 });
  });

  test('resends its unanswered discovery message to the leader on each timer tick', () => {
    const a = startServer();
    acceptEpoch(a, 'c', 0);
    expect(extractSentMessages(a.fire('tick', 50))).toEqual([
      ['c', { type: 'followerInfo', acceptedEpoch: 0 }],
    ]);
    a.deliver('c', { type: 'leaderInfo', epoch: 1 });
    a.flush();
    expect(extractSentMessages(a.fire('tick', 50))).toEqual([['c', makeAckEpoch()]]);
  });

  test('starts a new election if the leader does not respond', () => {
    const a = startServer();
    acceptEpoch(a, 'c', 0);
    expect(getElectionReasons(a.fire('tick', 400))).toEqual([]);
    expect(getElectionReasons(a.fire('tick', 1))).toEqual(['leader-silent']);
  });

  test('ignores proposals, commits and pings until it has received DIFF or TRUNC', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', makePropose(1, 1, transaction(1, 1)));
    a.flush();
    a.peerDown('c');
    acceptEpoch(a, 'b', 2);
    const messages: readonly ZabMessage[] = [
      makePropose(2, 2, transaction(2, 1)),
      { type: 'newLeader', epoch: 2, index: 1 },
      { type: 'commit', epoch: 2, index: 1 },
      { type: 'ping', epoch: 2, round: 1, committed: 1 },
    ];
    for (const message of messages) expect(a.deliver('b', message)).toEqual([]);
  });

  test('ignores synchronization messages before it has accepted an epoch', () => {
    const a = startServer();
    acceptEpoch(a, 'c', 0);
    const message = { type: 'synchronize', epoch: 0, of: initialZxid, keep: zxid(1, 1), index: 1 } as const;
    expect(a.deliver('c', message)).toEqual([]);
  });
});

describe('a leader in the discovery phase', () => {
  test('proposes an epoch only after a majority has sent FOLLOWERINFO', () => {
    const a = createProspectiveLeader(fiveVoters);
    expect(a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 })).toEqual([]);
    expect(extractSentMessages(a.fire('tick', 50))).toEqual([]);
    expect(extractSentMessages(a.deliver('c', { type: 'followerInfo', acceptedEpoch: 0 }))).toEqual([
      ['b', { type: 'leaderInfo', epoch: 1 }],
      ['c', { type: 'leaderInfo', epoch: 1 }],
    ]);
  });

  test('persists and proposes an epoch above all those that its followers have promised', () => {
    const a = createProspectiveLeader();
    const effects = a.deliver('b', { type: 'followerInfo', acceptedEpoch: 6 });
    expect(extractSentMessages(effects)).toEqual([['b', { type: 'leaderInfo', epoch: 7 }]]);
    expect(effects.find(({ type }) => type === 'send')).toMatchObject({
      after: a.state.durability.lastWrite,
    });
  });

  test('does not start synchronizing followers until its own promise of the new epoch is on disk', () => {
    const a = createProspectiveLeader();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    expect(a.deliver('b', makeAckEpoch())).toEqual([]);
    expect(messageTypesSentTo(a.flush(), 'b')).toContain('synchronize');
  });

  test('steps down once followers with newer histories leave it without a majority', () => {
    const newer = makeAckEpoch({ last: zxid(1, 1) });
    const a = createProspectiveLeader(fiveVoters);
    for (const node of ['b', 'c', 'd']) a.deliver(node, { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    for (const node of ['b', 'c']) expect(a.deliver(node, newer)).toEqual([]);
    expect(getElectionReasons(a.deliver('d', newer))).toEqual(['behind-followers']);
    // Being behind incurs no backoff, so the server may be a candidate again immediately.
    expect(a.state.candidacyBackoff.times).toBe(0);
  });

  test('steps down when its only remaining follower has a newer history', () => {
    const a = createProspectiveLeader();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    expect(a.deliver('b', makeAckEpoch({ currentEpoch: 1 }))).toEqual([]);
    expect(getElectionReasons(a.peerDown('c'))).toEqual(['behind-followers']);
  });

  test('proceeds despite a follower with a newer history if a majority has none', () => {
    const a = createProspectiveLeader(fiveVoters);
    for (const node of ['b', 'c', 'd']) a.deliver(node, { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    a.deliver('d', makeAckEpoch({ last: zxid(1, 1) }));
    a.deliver('b', makeAckEpoch());
    expect(extractSentMessages(a.deliver('c', makeAckEpoch()))).toContainEqual([
      'd',
      expect.objectContaining({ type: 'synchronize', of: zxid(1, 1), keep: initialZxid }),
    ]);
  });

  test('steps down if too many followers have promised its epoch to another leader', () => {
    const a = createProspectiveLeader(fiveVoters);
    for (const node of ['b', 'c', 'd']) a.deliver(node, { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    for (const node of ['b', 'c']) expect(a.deliver(node, makeAckEpoch({ isPromise: false }))).toEqual([]);
    expect(getElectionReasons(a.deliver('d', makeAckEpoch({ isPromise: false })))).toEqual(['later-epoch']);
  });

  test('steps down when a follower has promised a later epoch', () => {
    const a = createEstablishedLeader();
    expect(getElectionReasons(a.deliver('c', { type: 'followerInfo', acceptedEpoch: 9 }))).toEqual([
      'later-epoch',
    ]);
    expect(a.state.epochs).toMatchObject({ acceptedEpoch: 9, acceptedFrom: null, currentEpoch: 1 });
  });

  test('steps down if no follower joins within syncLimit ticks', () => {
    const a = createProspectiveLeader();
    expect(getElectionReasons(a.fire('tick', 400))).toEqual([]);
    expect(getElectionReasons(a.fire('tick', 1))).toEqual(['no-quorum']);
  });

  test('commits no transaction, even if a follower acknowledges one', () => {
    const a = startServer();
    synchronizeWithLeader(a, 'c', 1);
    a.deliver('c', makePropose(1, 1, transaction(1, 1)));
    a.flush();
    a.peerDown('c');
    deliverWinningVotes(a, ['b']);
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 1 });
    a.flush();
    expect(a.deliver('b', makeAck({ epoch: 2, index: 1, next: 2 }))).toEqual([]);
  });

  test('proposes no epoch when the epoch counter is at its maximum', () => {
    const values = { epochs: { acceptedEpoch: maxCounter, acceptedFrom: 'a', currentEpoch: maxCounter } };
    const a = createServer(['a']);
    a.step({ type: 'start', disk: { ...emptyDisk, values } });
    a.flush();
    expect(a.state).toMatchObject({ role: { phase: 'discovery', epoch: 0 }, leader: null });
  });

  test('keeps waiting for followers after the servers that elected it disconnect', () => {
    const a = createProspectiveLeader(fiveVoters);
    for (const peer of ['b', 'c', 'd']) expect(a.peerDown(peer)).toEqual([]);
  });

  test('steps down if its followers do not answer LEADERINFO', () => {
    const a = createProspectiveLeader();
    a.deliver('b', { type: 'followerInfo', acceptedEpoch: 0 });
    a.flush();
    // The leader repeats LEADERINFO on each tick and gets no response.
    expect(messageTypesSentTo(a.fire('tick', 50), 'b')).toEqual(['leaderInfo']);
    expect(getElectionReasons(a.fire('tick', 350))).toEqual([]);
    expect(getElectionReasons(a.fire('tick', 1))).toEqual(['no-quorum']);
  });

  test('ignores a FOLLOWERINFO whose epoch is implausibly far ahead', () => {
    const a = createProspectiveLeader();
    expect(a.deliver('b', { type: 'followerInfo', acceptedEpoch: maxCounter })).toEqual([]);
  });
});

test('throws on startup if the disk contents are invalid', () => {
  const values = { epochs: { acceptedEpoch: 'one' } };
  expect(() => createServer().step({ type: 'start', disk: { ...emptyDisk, values } })).toThrow();
});

test('a restarted follower reports its persisted epoch and last zxid to the next leader', () => {
  const a = startServer();
  synchronizeWithLeader(a, 'c', 1);
  a.deliver('c', { type: 'propose', epoch: 1, index: 1, transactions: [transaction(1, 1)] });
  a.deliver('c', { type: 'newLeader', epoch: 1, index: 1 });
  a.flush();
  a.restart('b', 'c');
  const last = zxid(1, 1);
  expect(extractSentMessages(acceptEpoch(a, 'b', 2))).toContainEqual([
    'b',
    makeAckEpoch({ epoch: 2, currentEpoch: 1, last }),
  ]);
});
