import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createClusterWithLeader, type RaftCluster } from './index.js';

/** Creates three servers in which s1 has compacted far beyond the log of s3, which was unreachable. */
function behind(): RaftCluster {
  const cluster = createClusterWithLeader(3, { snapshotEveryEntries: 10, snapshotTrailingEntries: 2 });
  for (let i = 0; i < 30; i++) {
    cluster.propose('s1', `${i}`);
    cluster.settle(isolating('s3'));
  }
  cluster.nowMs += cluster.options.heartbeatMs;
  return cluster;
}

/** Delivers messages until s3 has received a snapshot, without completing any of its disk writes. */
function receiveSnapshot(cluster: RaftCluster): void {
  cluster.fire('s1', 'heartbeat');
  while (cluster.state('s3').installing === null) {
    const [flight] = cluster.inFlight;
    if (flight === undefined) throw new Error('s3 received no snapshot');
    cluster.deliver(flight);
    for (const id of ['s1', 's2']) cluster.flush(id);
  }
}

describe('snapshots with crashes and leader changes', () => {
  it('transfers leadership to a server that first needs a snapshot', () => {
    const cluster = behind();
    const transfer = cluster.transfer('s1', 's3');
    cluster.advanceTime(250);
    expect(cluster.leader()).toBe('s3');
    expect(cluster.statusesOf(transfer)).toEqual(['ok']);
    expect(cluster.state('s3').commitIndex).toBe(32);
  });

  it('sends a snapshot even if the log is compacted further while the follower’s rejection is in flight', () => {
    const cluster = behind();
    for (const type of ['peerDown', 'peerUp'] as const) cluster.step('s1', { type, peer: 's3' });
    cluster.fire('s1', 'heartbeat');
    for (const flight of cluster.inFlight.splice(0)) if (flight.to === 's3') cluster.deliver(flight);
    const answers = cluster.inFlight.splice(0);
    const { offset } = cluster.state('s1').log;
    for (let i = 0; i < 10; i++) {
      cluster.propose('s1', `${i}`);
      cluster.settle(isolating('s3'));
    }
    expect(cluster.state('s1').log.offset).toBeGreaterThan(offset);
    for (const answer of answers) cluster.deliver(answer);
    expect(cluster.notes.filter(({ code }) => code === 'snapshot-sent')).toHaveLength(1);
  });

  it('resends a snapshot to a follower that crashed before persisting it', () => {
    const cluster = behind();
    receiveSnapshot(cluster);
    cluster.crash('s3');
    cluster.restart('s3');
    expect(cluster.state('s3').snapshot).toBeNull();
    for (const type of ['peerDown', 'peerUp'] as const) cluster.step('s1', { type, peer: 's3' });
    cluster.advanceTime(100);
    expect(cluster.state('s3').commitIndex).toBe(31);
  });

  it('reports an installed snapshot to the new leader, which continues with entries', () => {
    const cluster = behind();
    receiveSnapshot(cluster);
    cluster.crash('s1');
    cluster.elect('s2');
    cluster.advanceTime(100);
    expect(cluster.state('s3').commitIndex).toBe(32);
    expect(cluster.notes.filter(({ code }) => code === 'snapshot-sent')).toHaveLength(1);
  });

  it('restarts and makes progress when all logs are fully compacted', () => {
    const cluster = createClusterWithLeader(3, { snapshotEveryEntries: 1, snapshotTrailingEntries: 0 });
    for (let i = 0; i < 5; i++) {
      cluster.propose('s1', `${i}`);
      cluster.settle();
    }
    for (const id of cluster.ids) {
      expect(cluster.node(id).disk).toMatchObject({ log: [], snapshot: { index: 6 } });
      cluster.crash(id);
      cluster.restart(id);
    }
    cluster.advanceTime(1_000);
    const [request] = cluster.propose(cluster.leader() ?? '', 'next');
    cluster.advanceTime(100);
    expect(cluster.statusesOf(request)).toEqual(['ok']);
    for (const id of cluster.ids) expect(cluster.state(id).commitIndex).toBe(8);
  });
});
