import { describe, expect, test } from 'vitest';
import { withPatchedProtocolRole } from '../../testing/runtime/index.js';
import { faultKinds } from '../faults/fault-kinds.js';
import { simulatedProtocols } from '../simulated.js';
import type { SimulatedProtocol } from '../verification.js';
import { runSeedSimulation, type SeedSimulationOptions, type SeedSimulationReport } from './run-seed.js';
import { shrinkFailingFaults } from './shrink.js';

/** Returns a Raft whose server does not reload its term and vote on start. */
function forgetful(): SimulatedProtocol {
  const { raft } = simulatedProtocols;
  return withPatchedProtocolRole(raft, 'server', (server) => ({
    step: (state, event) =>
      server.step(state, event.type === 'start' ? { ...event, disk: { ...event.disk, values: {} } } : event),
  }));
}

function findViolation(): { options: SeedSimulationOptions; report: SeedSimulationReport } {
  const protocol = forgetful();
  // A `control` fault can also restart a node, which would expose the bug without a crash.
  const faults = new Set(faultKinds.filter((kind) => kind !== 'controls'));
  for (let seed = 1; seed <= 60; seed++) {
    const options = { protocol, nodes: 3, seed, steps: 1_500, faults };
    const report = runSeedSimulation(options);
    if (report.invariant === 'term-monotonic' && report.schedule.length > 5) return { options, report };
  }
  throw new Error('no seed detected the lost term');
}

describe('minimising the faults of a failing simulation', () => {
  const { options, report } = findViolation();
  const shrunk = shrinkFailingFaults(options, report);
  const { faults, steps, untilMs } = shrunk;
  const rerun = { ...options, faults, steps, untilMs };

  test('keeps only a crash and the few other faults needed to expose the bug', () => {
    const types = shrunk.actions.map(({ fault }) => fault.type);
    expect(types.some((type) => type === 'crash' || type === 'fail-write')).toBe(true);
    expect(shrunk.actions.length).toBeLessThan(4);
    for (const { id } of shrunk.actions) {
      const others = new Set(shrunk.actions.map((action) => action.id).filter((other) => other !== id));
      expect(runSeedSimulation({ ...rerun, actions: others }).invariant).not.toBe('term-monotonic');
    }
  });

  test('keeps only a few of the fault kinds that were enabled', () => {
    expect(shrunk.faults.size).toBeLessThan(options.faults.size / 2);
  });

  test('reproduces the same violation with the shrunk faults', () => {
    const actions = new Set(shrunk.actions.map(({ id }) => id));
    const again = runSeedSimulation({ ...rerun, actions });
    expect(again).toEqual(shrunk.report);
    expect(again).toMatchObject({ verdict: 'violated', invariant: 'term-monotonic' });
  });

  test('replaces the step limit with a time limit just after the violation', () => {
    expect(shrunk.untilMs).toBe(Math.ceil((report.violation?.atMs ?? 0) + 1));
    expect(shrunk.steps).toBeGreaterThan(options.steps);
  });

  test('stays within the maximum number of trial runs and still reproduces the violation', () => {
    const hasty = shrinkFailingFaults(options, report, 1);
    expect(hasty.runs).toBe(1);
    expect(hasty.actions.length).toBeGreaterThan(shrunk.actions.length);
    expect(hasty.report.invariant).toBe('term-monotonic');
  });

  test("throws for a fault id that is not in the seed's schedule", () => {
    expect(() => runSeedSimulation({ ...options, actions: new Set(['crashes-9999']) })).toThrow(
      /crashes-9999/,
    );
  });
});

test('shrinking the faults of a failing simulation keeps a malicious client that the failure depends on', () => {
  const { raft } = simulatedProtocols;
  const protocol = withPatchedProtocolRole(raft, 'server', (server) => ({
    step: (state, event) => {
      if (event.type === 'deliver' && event.from === 'guest')
        throw new Error('received a message from the guest');
      return server.step(state, event);
    },
  }));
  const options = { protocol, nodes: 3, seed: 1, steps: 500, faults: new Set(faultKinds) };
  const seeds = Array.from({ length: 20 }, (_, seed) => ({ ...options, seed }));
  const found = seeds.find((each) => runSeedSimulation(each).invariant === 'node-assertion') ?? options;
  const { faults, actions, steps, untilMs } = shrinkFailingFaults(found, runSeedSimulation(found));
  expect(faults).toContain('hostile-clients');
  const again = { ...found, faults, steps, untilMs, actions: new Set(actions.map(({ id }) => id)) };
  expect(runSeedSimulation(again).invariant).toBe('node-assertion');
});
