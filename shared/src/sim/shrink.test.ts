import { describe, expect, test } from 'vitest';
import type { AnyProtocol } from '../core/index.js';
import { findProtocol } from '../registry.js';
import { faultKinds } from './fault-kinds.js';
import { runSeed, type SeedOptions, type SeedReport } from './run-seed.js';
import { shrink } from './shrink.js';
import { withProcess } from './testing/index.js';

/** Returns a Raft whose server does not reload its term and vote on start. */
function forgetful(): AnyProtocol {
  const raft = findProtocol('raft');
  if (raft === null) throw new Error('there is no raft');
  return withProcess(raft, 'server', (server) => ({
    step: (state, event) =>
      server.step(state, event.type === 'start' ? { ...event, disk: { ...event.disk, values: {} } } : event),
  }));
}

function findViolation(): { options: SeedOptions; report: SeedReport } {
  const protocol = forgetful();
  for (let seed = 1; seed <= 60; seed++) {
    const options = { protocol, nodes: 3, seed, steps: 1_500, faults: new Set(faultKinds) };
    const report = runSeed(options);
    if (report.invariant === 'term-monotonic' && report.schedule.length > 5) return { options, report };
  }
  throw new Error('no seed detected the lost term');
}

describe('shrinking a failing seed', () => {
  const { options, report } = findViolation();
  const shrunk = shrink(options, report);
  const { faults, steps, untilMs } = shrunk;
  const rerun = { ...options, faults, steps, untilMs };

  test('leaves only a crash and the few actions needed to expose the bug', () => {
    const types = shrunk.actions.map(({ fault }) => fault.type);
    expect(types.some((type) => type === 'crash' || type === 'fail-write')).toBe(true);
    expect(shrunk.actions.length).toBeLessThan(4);
    for (const { id } of shrunk.actions) {
      const others = new Set(shrunk.actions.map((action) => action.id).filter((other) => other !== id));
      expect(runSeed({ ...rerun, actions: others }).invariant).not.toBe('term-monotonic');
    }
  });

  test('leaves few fault kinds', () => {
    expect(shrunk.faults.size).toBeLessThan(options.faults.size / 2);
  });

  test('reproduces the same violation with the shrunk faults', () => {
    const actions = new Set(shrunk.actions.map(({ id }) => id));
    const again = runSeed({ ...rerun, actions });
    expect(again).toEqual(shrunk.report);
    expect(again).toMatchObject({ verdict: 'violated', invariant: 'term-monotonic' });
  });

  test('ends the faults by time, just after the violation, instead of by steps', () => {
    expect(shrunk.untilMs).toBe(Math.ceil((report.violation?.atMs ?? 0) + 1));
    expect(shrunk.steps).toBeGreaterThan(options.steps);
  });

  test('respects the run limit and still reproduces the violation', () => {
    const hasty = shrink(options, report, 1);
    expect(hasty.runs).toBe(1);
    expect(hasty.actions.length).toBeGreaterThan(shrunk.actions.length);
    expect(hasty.report.invariant).toBe('term-monotonic');
  });

  test("throws for an action id that is not in the seed's schedule", () => {
    expect(() => runSeed({ ...options, actions: new Set(['crashes-9999']) })).toThrow(/crashes-9999/);
  });
});

test('shrinking keeps a hostile client that the violation needs, although it has no actions', () => {
  const raft = findProtocol('raft');
  if (raft === null) throw new Error('there is no raft');
  const protocol = withProcess(raft, 'server', (server) => ({
    step: (state, event) => {
      if (event.type === 'deliver' && event.from === 'guest')
        throw new Error('received a message from the guest');
      return server.step(state, event);
    },
  }));
  const options = { protocol, nodes: 3, seed: 1, steps: 500, faults: new Set(faultKinds) };
  const seeds = Array.from({ length: 20 }, (_, seed) => ({ ...options, seed }));
  const found = seeds.find((each) => runSeed(each).invariant === 'node-assertion') ?? options;
  const { faults, actions, steps, untilMs } = shrink(found, runSeed(found));
  expect(faults).toContain('hostile-clients');
  const again = { ...found, faults, steps, untilMs, actions: new Set(actions.map(({ id }) => id)) };
  expect(runSeed(again).invariant).toBe('node-assertion');
});
