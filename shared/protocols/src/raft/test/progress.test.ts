import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { lastIndex } from '../log.js';
import type { RaftFollowerProgress } from '../state.js';
import {
  createClusterWithLeader,
  createServer,
  electAsLeader,
  type InFlightRaftMessage,
  makeAppendRejection,
  makeAppendSuccess,
  type RaftCluster,
  testNowMs,
} from './index.js';

function progress(cluster: RaftCluster, node: string): RaftFollowerProgress | undefined {
  const { role } = cluster.state(cluster.leader() ?? '');
  return role.name === 'leader' ? role.progress[node] : undefined;
}

/** Proposes `count` commands. After each one, it delivers the messages for which `reaches` returns true. */
function write(
  cluster: RaftCluster,
  count: number,
  reaches?: (flight: InFlightRaftMessage) => boolean,
): void {
  for (let i = 0; i < count; i++) {
    cluster.propose(cluster.leader() ?? '', `${i}`);
    cluster.settle(reaches);
  }
}

describe('a follower that reconnects', () => {
  it.each([
    ['the leader has its whole log', 4_096],
    ['the leader has compacted older entries', 10],
  ])('receives only the one missing entry when %s', (_what, snapshotEveryEntries) => {
    const cluster = createClusterWithLeader(3, { snapshotEveryEntries, snapshotTrailingEntries: 5 });
    write(cluster, 30);
    // Replace the leader too, so that the new leader has no record of this follower.
    cluster.crash('s3');
    cluster.crash('s1');
    cluster.restart('s1');
    cluster.elect('s2');
    cluster.step('s2', { type: 'peerDown', peer: 's3' });
    cluster.restart('s3');
    cluster.step('s2', { type: 'peerUp', peer: 's3' });
    const sent: string[] = [];
    cluster.settle(({ to, message }) => {
      if (to === 's3' && message.type === 'appendEntries') sent.push(`${message.entries.length} entries`);
      if (to === 's3' && message.type === 'installSnapshot') sent.push('a snapshot');
      return true;
    });
    expect(sent.filter((what) => what !== '0 entries')).toEqual(['1 entries']);
    expect(lastIndex(cluster.state('s3').log)).toBe(32);
  });

  it.each([
    ['its log was empty', 0],
    ['it lacked only the last compacted entries', 26],
  ])('is not sent a snapshot that it installed just before disconnecting, when %s', (_what, held) => {
    const cluster = createClusterWithLeader(3, { snapshotEveryEntries: 10, snapshotTrailingEntries: 2 });
    write(cluster, held);
    write(cluster, 30 - held, isolating('s3'));
    cluster.nowMs += cluster.options.heartbeatMs;
    cluster.fire('s1', 'heartbeat');
    cluster.settle(({ message }) => message.type !== 'installSnapshotResponse');
    expect(progress(cluster, 's3')?.mode).toBe('snapshot');
    for (const type of ['peerDown', 'peerUp'] as const) cluster.step('s1', { type, peer: 's3' });
    cluster.advanceTime(100);
    expect(cluster.notes.filter(({ code }) => code === 'snapshot-sent')).toHaveLength(1);
    expect(cluster.state('s3').commitIndex).toBe(31);
  });
});

describe('a follower whose log matches the leader’s', () => {
  it('keeps receiving entries after an obsolete snapshot transfer fails', () => {
    const cluster = createClusterWithLeader(3);
    cluster.step('s1', { type: 'snapshotSent', to: 's3', ok: false });
    cluster.propose('s1', 'x');
    expect(cluster.inFlight.map(({ to }) => to)).toEqual(['s2', 's3']);
  });
});

describe('a rejection that arrives after the follower has acknowledged the entry', () => {
  it.each([
    ['its log was shorter', makeAppendRejection(2, 2, null, 1)],
    ['it had a conflicting entry', makeAppendRejection(2, 2, 1, 1)],
    ['it was installing a snapshot', makeAppendRejection(2, 2, null, 3, 1)],
  ])('does not lower matchIndex if the follower sent it because %s (Figure 2)', (_why, rejection) => {
    const server = electAsLeader(createServer({ currentTerm: 1, terms: [1] }));
    server.deliver('b', makeAppendSuccess(2, 2));
    server.fireAt('heartbeat', testNowMs);
    expect(server.deliver('b', rejection)).toEqual([]);
    expect(server.state.role).toMatchObject({
      progress: { b: { matchIndex: 2, nextIndex: 3, mode: 'replicate' } },
    });
  });

  it('does not lower matchIndex if it answers the same heartbeat round as the acknowledgement', () => {
    const server = electAsLeader(createServer({ currentTerm: 1, terms: [1] }));
    server.fireAt('heartbeat', testNowMs);
    server.deliver('b', makeAppendSuccess(2, 2));
    server.deliver('b', makeAppendRejection(2, 2, null, 1, 1));
    expect(server.state.role).toMatchObject({ progress: { b: { matchIndex: 2 } } });
  });
});

describe('a follower whose disk has lost acknowledged entries', () => {
  it('keeps its matchIndex, but does not count towards a commit until it has the entries again', () => {
    const server = electAsLeader(
      createServer({ currentTerm: 1, terms: [1], voters: ['a', 'b', 'c', 'd', 'e'] }),
    );
    server.deliver('b', makeAppendSuccess(2, 2));
    server.fireAt('heartbeat', testNowMs);
    server.deliver('b', makeAppendRejection(2, 2, null, 1, 1));
    expect(server.state.role).toMatchObject({ progress: { b: { matchIndex: 2, nextIndex: 1 } } });
    server.deliver('c', makeAppendSuccess(2, 2));
    server.deliver('b', makeAppendSuccess(1, 2, 1));
    expect(server.state.commitIndex).toBe(0);
    server.deliver('b', makeAppendSuccess(2, 2, 1));
    expect(server.state.commitIndex).toBe(2);
  });

  it.each([
    ['receives the lost entries again', 4_096, 11],
    ['receives the whole log if none of it is left', 4_096, 0],
    ['receives a snapshot if the leader has compacted them', 10, 11],
  ])('%s, and then counts towards commit quorums again', (_what, snapshotEveryEntries, kept) => {
    const cluster = createClusterWithLeader(3, { snapshotEveryEntries, snapshotTrailingEntries: 2 });
    write(cluster, 14);
    cluster.crash('s3');
    const { disk } = cluster.node('s3');
    disk.log = disk.log.filter(({ index }) => index <= kept);
    write(cluster, 10);
    cluster.restart('s3');
    cluster.advanceTime(100);
    expect(cluster.state('s3').commitIndex).toBe(25);
    cluster.crash('s2');
    const [request] = cluster.propose('s1', 'needs s3');
    cluster.settle();
    expect(cluster.statusesOf(request)).toEqual(['ok']);
  });
});

describe('a follower that has installed a snapshot', () => {
  it('immediately receives a newer snapshot if the leader has compacted further in the meantime', () => {
    const cluster = createClusterWithLeader(3, { snapshotEveryEntries: 10, snapshotTrailingEntries: 2 });
    write(cluster, 30, isolating('s3'));
    cluster.delayMs = ({ message }) => (message.type === 'installSnapshot' ? 40 : 5);
    cluster.advanceUntil(() => cluster.notes.some(({ code }) => code === 'snapshot-sent'), 500);
    for (let i = 0; i < 20; i++) {
      cluster.propose('s1', `meanwhile ${i}`);
      cluster.advanceTime(2);
    }
    expect(cluster.advanceUntil(() => cluster.state('s3').commitIndex === 51, 200)).toBe(true);
  });
});
