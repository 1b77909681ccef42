// @module-tag seeded

import { assert, seedRandom } from '@quorate/protocols/core';
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { describe, expect, it } from 'vitest';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import { Checkpoint } from '../checkpoint.js';
import { faultKinds } from '../faults/fault-kinds.js';
import { findSimulatedProtocol, listSimulatedProtocolNames } from '../simulated.js';
import type { SimulatedProtocol } from '../verification.js';
import { LogWorkload } from '../workloads/log-workload.js';
import { runSeedSimulation } from './run-seed.js';
import { sampleFaultAndLoadPlan } from './swarm.js';

/**
 * Traces are compared only if the seed is a multiple of ten. For more and longer runs, use
 * `npm run sim -- --checkpoints`.
 */
const seeds = listSeeds([1], 12).map((seed) => 10 * seed);
/**
 * The faults to inject. Fault-free (stable) periods are left out, because they would fill most of a short
 * run.
 */
const faults = new Set(faultKinds.filter((kind) => kind !== 'stable-periods'));

function protocolNamed(name: string): SimulatedProtocol {
  const protocol = findSimulatedProtocol(name);
  assert(protocol !== null, 'the protocol exists');
  return protocol;
}

function expectSameTraces(protocol: SimulatedProtocol): void {
  for (const seed of seeds) {
    const report = runSeedSimulation({ protocol, nodes: 4, seed, steps: 400, faults, checkpoints: true });
    expect(report.invariant, `seed ${seed}`).not.toBe('checkpoints');
    expect(report.verdict, `seed ${seed}: ${report.reason}`).not.toBe('violated');
    expect(report.checkpoints, `seed ${seed}`).toBeGreaterThan(0);
  }
}

describe('a seed that is rewound to checkpoints under random faults', { timeout: 300_000 }, () => {
  // history.test.ts also rewinds every protocol.
  const names = isFull ? listSimulatedProtocolNames() : ['raft', 'detector'];
  it.each(names)('has the trace of the uninterrupted run with %s', (name) => {
    expectSameTraces(protocolNamed(name));
  });

  it('reports a violation if the protocol keeps state that checkpoints do not save', () => {
    const raft = protocolNamed('raft');
    let described = 0;
    const protocol: SimulatedProtocol = {
      ...raft,
      describe: (message) => ({ ...raft.describe(message), epoch: described++ }),
    };
    const report = runSeedSimulation({ protocol, nodes: 3, seed: 10, steps: 100, faults, checkpoints: true });
    expect(report.invariant).toBe('checkpoints');
  });
});

it('repeats the same execution from a checkpoint that was taken during a backlog of commands', () => {
  const cluster = startSeedCluster(protocolNamed('raft'), 3);
  const load = { ...sampleFaultAndLoadPlan(1, new Set()), clients: 0, readers: 0, hasBacklogs: true };
  const workload = new LogWorkload(cluster, load, seedRandom(1));
  cluster.run(60_000, () => workload.operations > 0);
  const untilMs = cluster.scheduler.nowMs + 2_000;
  const acknowledged = workload.acknowledged;
  const checkpoint = new Checkpoint([cluster, workload]);
  const runAhead = (): string => {
    cluster.run(untilMs);
    return cluster.hash.digest();
  };
  const expected = runAhead();
  expect(workload.acknowledged).toBeGreaterThan(acknowledged);
  checkpoint.restore();
  expect(runAhead()).toBe(expected);
});
