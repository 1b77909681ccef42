import { createSeedOptions, formatSeedQuery, runSeedSimulation } from '@quorate/simulator';
import { describe, expect, it } from 'vitest';
import { buildFinishedRun } from '../../workbench/recordings/finished-run.js';
import { RecordedCluster } from '../recorded-cluster.js';
import type { RecordedRun } from './recorded-run.js';
import { runSimulationFromSeed } from './simulated-run.js';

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
  const report = runSeedSimulation(createSeedOptions(task, 1));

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

  it('records crashes and restarts as timeline events, and exposes the status and the invariants', () => {
    const { recorded } = runSimulationFromSeed(new URLSearchParams(formatSeedQuery(task, report)));
    const { cluster, finished } = inspect(recorded);
    const kinds = finished.view.narration.events.map(({ kind }) => kind);
    expect(kinds).toEqual(expect.arrayContaining(['elected', 'crashed', 'restarted']));
    expect(recorded.failure).toBeNull();
    expect(cluster.safety()?.invariants.map(({ verdict }) => verdict)).toContain('holds');
    expect(cluster.readStatus()).toMatchObject({ protocol: 'raft', voters: recorded.voters });
  });
});
