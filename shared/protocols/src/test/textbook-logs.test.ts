// @module-tag seeded

import { faultKinds, runSeedSimulation } from '@quorate/simulator';
import { simulatedProtocols } from '@quorate/simulator/simulated.js';
import { describe, expect, test } from 'vitest';
import { listSeeds } from '../../testing/seeds.js';
import { maxSessionsPerClient } from '../commands/index.js';
import { manualRaft, TextbookCluster } from './textbook-cluster.js';

const get = { op: 'get', path: '/lunch' } as const;

describe.each(['raft', 'multi-paxos', 'zab', 'pbft'] as const)('%s with the default options', (name) => {
  const replyKind = name === 'pbft' ? 'Reply' : 'ClientResponses';
  const findLeader = (cluster: TextbookCluster) => cluster.observed('a')?.leader ?? expect.fail('no leader');

  test('appends nothing while it is idle, even if the leader restarts', () => {
    const cluster = new TextbookCluster(name, {}, 'abcd');
    for (const lastIndex of [0, 1]) {
      cluster.restart(findLeader(cluster));
      cluster.wait(3_000);
      for (const node of 'abcd')
        expect(cluster.observed(node)).toMatchObject({ lastIndex, appliedIndex: lastIndex });
      cluster.put('e', 'pizza', 1_000);
    }
  });

  test('gives each of many simultaneous commands its own entry', () => {
    const cluster = new TextbookCluster(name, {}, 'abcd');
    const release = cluster.hold(name === 'pbft' ? 'PrePrepare' : replyKind, 'abcd');
    for (const node of `abcd${'e'.repeat(20)}`) cluster.put(node, 'pizza', 0);
    release();
    cluster.wait(2_000);
    expect(cluster.observed('a')).toMatchObject({
      lastIndex: 24,
      ...(name === 'pbft' && { slots: { executed: 24 } }),
    });
    expect(cluster.submit('e', get)).toMatchObject({ version: 24 });
  });

  test('executes a command once if it is retried at the next leader', () => {
    const cluster = new TextbookCluster(name, {}, 'abcd');
    const release = cluster.hold(replyKind, 'abcd');
    cluster.put('e', 'pizza', 1_000);
    const leader = findLeader(cluster);
    cluster.crash(cluster.node(leader));
    cluster.put(leader === 'a' ? 'b' : 'a', 'tea', 4_000);
    release();
    expect(cluster.submit('e', get, 1_000)).toMatchObject({ value: 'tea', version: 2 });
  });

  test('executes each command once if its client restarts before the reply, more often than it has sessions', () => {
    const cluster = new TextbookCluster(name, {}, 'abcd');
    const release = cluster.hold(replyKind, 'abcd');
    const count = 2 * maxSessionsPerClient;
    for (let i = 0; i < count; i++) {
      cluster.put('e', 'pizza', 1_000);
      cluster.restart('e');
    }
    release();
    expect(cluster.observed('a')?.lastIndex).toBe(count);
    expect(cluster.submit('e', get, 1_000)).toMatchObject({ version: count });
  });

  test('applies its log again after every node has restarted, without a new command', () => {
    const cluster = new TextbookCluster(name, {}, 'abcd');
    cluster.put('e', 'pizza', 1_000);
    for (const node of cluster.nodes) cluster.crash(node);
    for (const node of cluster.nodes) node.start();
    cluster.wait(3_000);
    // Raft needs a no-op to commit the entry of the earlier term.
    expect(cluster.observed('a')?.appliedIndex).toBe(name === 'raft' ? 2 : 1);
  });

  test('puts the first command at index 1, and that of the restarted client at index 2', () => {
    const cluster = new TextbookCluster(name, {}, 'abcd');
    for (const index of [1, 2]) {
      expect(cluster.put('e', 'pizza', 1_000)).toMatchObject({ version: index });
      expect(cluster.observed('a')?.lastIndex).toBe(index);
      cluster.restart('e');
    }
  });

  test('appends and executes a retried command once', () => {
    const cluster = new TextbookCluster(name, {}, 'abcd');
    const release = cluster.hold(replyKind, 'abcd');
    expect(cluster.put('e', 'pizza', 2_000)).toBeNull();
    release();
    expect(cluster.observed('a')?.lastIndex).toBe(1);
    expect(cluster.submit('e', get, 1_000)).toMatchObject({ version: 1 });
  });

  test.each(listSeeds([1], 12))('stays safe and live under random faults (seed %i)', (seed) => {
    const report = runSeedSimulation({
      protocol: simulatedProtocols[name],
      protocolOptions: {},
      nodes: 4,
      seed,
      steps: 1_000,
      faults: new Set(faultKinds),
    });
    expect(report.verdict, report.violation?.reason).not.toBe('violated');
  });
});

test('a PBFT request keeps one sequence number if its client retransmits it during the three phases', () => {
  const cluster = new TextbookCluster('pbft', {}, 'abcd');
  const releases = [cluster.hold('Commit', 'abcd'), cluster.hold('Request', 'bcd')];
  cluster.put('e', 'pizza', 500);
  for (const release of releases) {
    release();
    cluster.wait();
  }
  expect(cluster.observed('a')?.slots?.executed).toBe(1);
});

describe('a Raft leader that was elected without a no-op', () => {
  test('commits a no-op before it serves a read', () => {
    const cluster = new TextbookCluster('raft', manualRaft);
    cluster.elect('a');
    cluster.put('a', 'pizza');
    for (const node of 'abc') cluster.restart(node);
    cluster.elect('b');
    expect(cluster.observed('b')).toMatchObject({ role: 'leader', lastIndex: 1, commitIndex: 0 });
    expect(cluster.submit('b', get)).toMatchObject({ value: 'pizza' });
    expect(cluster.observed('b')?.commitIndex).toBe(2);
  });

  test('commits a no-op before it changes the members', () => {
    const cluster = new TextbookCluster('raft', manualRaft);
    cluster.elect('a');
    cluster.reconfigure('a', 'abcde');
    expect(cluster.observed('e')).toMatchObject({ voters: [...'abcde'], commitIndex: 4 });
    expect(cluster.violation).toBeNull();
  });
});
