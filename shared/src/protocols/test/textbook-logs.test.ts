// @module-tag seeded

import { describe, expect, test } from 'vitest';
import { listSeeds } from '../../../testing/seeds.js';
import type { AnyProtocol } from '../../core/index.js';
import { protocols } from '../../registry.js';
import { faultKinds, runSeedSimulation } from '../../simulator/index.js';
import { manualRaft, TextbookCluster } from './textbook-cluster.js';

const get = { op: 'get', path: '/lunch' } as const;

describe.each(['raft', 'multi-paxos', 'zab', 'pbft'] as const)('%s without bookkeeping entries', (name) => {
  const options = { implicitSessions: true, ...(name === 'raft' && { leaderNoOp: false }) };

  test('puts the first command at index 1, and that of the restarted client at index 2', () => {
    const cluster = new TextbookCluster(name, options, 'abcd');
    for (const index of [1, 2]) {
      expect(cluster.put('e', 'pizza', 1_000)).toMatchObject({ version: index });
      expect(cluster.observed('a')?.lastIndex).toBe(index);
      cluster.restart('e');
    }
  });

  test('executes a retried command once', () => {
    const cluster = new TextbookCluster(name, options, 'abcd');
    const release = cluster.hold(name === 'pbft' ? 'Reply' : 'ClientResponses', 'abcd');
    expect(cluster.put('e', 'pizza', 2_000)).toBeNull();
    release();
    expect(cluster.submit('e', get, 1_000)).toMatchObject({ version: 1 });
  });

  test.each(listSeeds([1], 12))('stays safe and live under random faults (seed %i)', (seed) => {
    const { faultModel, ...rest }: AnyProtocol = protocols[name];
    const protocol: AnyProtocol = {
      ...rest,
      faultModel: {
        ...faultModel,
        sampleOptions: (random) => ({ ...Object(faultModel.sampleOptions(random)), ...options }),
      },
    };
    const report = runSeedSimulation({ protocol, nodes: 4, seed, steps: 1_000, faults: new Set(faultKinds) });
    expect(report.verdict, report.violation?.reason).not.toBe('violated');
  });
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
