import { createSeedOptions, formatSeedQuery, runSeedSimulation } from '@quorate/shared/simulator';
import { describe, expect, it } from 'vitest';
import { buildFinishedRun } from '../../features/recordings/finished-run.js';
import { RecordedCluster } from '../recorded-cluster.js';
import type { RecordedRun } from './index.js';
import { runSimulationFromSeed, simulateScenario } from './simulated-run.js';

const task = {
  protocol: 'raft',
  nodes: 3,
  steps: 600,
  until: 60_000,
  faults: new Set(['crashes'] as const),
  byzantineNodes: 'sampled' as const,
  actions: null,
  checkpoints: false,
};

function inspect(recorded: RecordedRun) {
  const cluster = new RecordedCluster(recorded);
  return { cluster, finished: buildFinishedRun(recorded) };
}

describe('running a simulation from a seed', () => {
  const report = runSeedSimulation(createSeedOptions(task, 4));

  it('reproduces the command-line simulator’s run for the same seed', () => {
    const { hashDiffers, recorded } = runSimulationFromSeed(
      new URLSearchParams(formatSeedQuery(task, report)),
    );
    expect(hashDiffers).toBe(false);
    expect(recorded.events.length).toBeGreaterThan(1_000);
    expect(inspect(recorded).finished.view.nodes.size).toBe(3);
  });

  it('reports when the hash of the simulated run differs from the expected hash in the URL', () => {
    const query = formatSeedQuery(task, { ...report, hash: '0123456789abcdef' });
    expect(runSimulationFromSeed(new URLSearchParams(query)).hashDiffers).toBe(true);
  });
});

describe('simulateScenario', () => {
  it('records crashes and restarts as timeline events', () => {
    const recorded = simulateScenario(`cluster 3 raft
run until leader
crash leader
run 2s
restart down
run 1s`);
    const { finished } = inspect(recorded);
    expect(recorded.failure).toBeNull();
    expect(finished.view.narration.events.map(({ kind }) => kind)).toEqual([
      'elected',
      'crashed',
      'elected',
      'restarted',
    ]);
    const up = (localMs: number): number =>
      [...finished.recording.viewAt(finished.view.clock, localMs).nodes.values()].filter(
        ({ nodeState }) => nodeState === 'running',
      ).length;
    expect([up(1_500), up(3_000)]).toEqual([2, 3]);
  });

  it('records a failed assertion of the scenario script with its text and the reason for the failure', () => {
    const recorded = simulateScenario('cluster 3 raft\nrun until leader\nexpect /lunch = "pizza" at all');
    expect(recorded.failure?.invariant).toBeNull();
    expect(recorded.failure?.description).toBe('expect /lunch = "pizza" at all');
    expect(recorded.failure?.reason).toContain('but');
  });

  it('rejects a scenario with an unknown protocol', () => {
    expect(() => simulateScenario('cluster 3 viewstamped\nrun 1s')).toThrow('no protocol viewstamped');
  });

  it('reports the line number of a syntax error', () => {
    expect(() => simulateScenario('cluster 3 raft\nexplode')).toThrow('line 2');
  });
});

it('exposes a recorded scenario’s status and invariant results through the API', () => {
  const { cluster } = inspect(simulateScenario('cluster 3 raft\nrun until leader'));
  expect(cluster.safety()?.invariants.every(({ verdict }) => verdict !== 'violated')).toBe(true);
  expect(cluster.readStatus()).toMatchObject({ protocol: 'raft', voters: ['n1', 'n2', 'n3'], epoch: 1 });
});
