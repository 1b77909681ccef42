import { describe, expect, test } from 'vitest';
import { createSimulatedNodeIds } from '../seeds/seed-cluster.js';
import { sampleFaultAndLoadPlan } from '../seeds/swarm.js';
import { formatScheduledFault, type ScheduledFault } from './actions.js';
import { exceedsClockBound, getLivenessExpectation, sampleFaultBudget } from './budget.js';
import { type FaultKind, faultKinds, scheduledFaultKinds } from './fault-kinds.js';
import { maxFaultPhaseMs, sampleFaultSchedule } from './schedule.js';

const nodes = createSimulatedNodeIds(5);
const seeds = Array.from({ length: 400 }, (_, i) => i + 1);
const all: ReadonlySet<FaultKind> = new Set(faultKinds);

function scheduleOf(seed: number, allowed: ReadonlySet<FaultKind> = all): ScheduledFault[] {
  return sampleFaultSchedule(seed, nodes, sampleFaultBudget(seed, nodes), allowed);
}

describe('a fault schedule', () => {
  test('is deterministic, sorted by time, and gives each fault a unique id', () => {
    for (const seed of seeds.slice(0, 50)) {
      const actions = scheduleOf(seed);
      expect(scheduleOf(seed)).toEqual(actions);
      expect(actions.map(({ atMs }) => atMs)).toEqual(
        actions.map(({ atMs }) => atMs).toSorted((a, b) => a - b),
      );
      expect(new Set(actions.map(({ id }) => id)).size).toBe(actions.length);
      for (const { atMs } of actions) expect(atMs).toBeLessThan(maxFaultPhaseMs);
    }
  });

  test('includes each fault kind in some seeds but not in all', () => {
    const schedules = seeds.map((seed) => scheduleOf(seed));
    for (const kind of [...scheduledFaultKinds, 'lost-disks', 'left-down'] as const) {
      const having = schedules.filter((faults) => faults.some(({ id }) => id.startsWith(`${kind}-`))).length;
      expect(having, kind).toBeGreaterThan(seeds.length / 20);
      expect(having, kind).toBeLessThan((seeds.length * 3) / 4);
    }
  });

  test('includes slow motion that outlasts an election timeout, so that `fastElections` takes effect', () => {
    const faults = seeds.flatMap((seed) => scheduleOf(seed, new Set(['controls'])).map(({ fault }) => fault));
    const slow = faults.filter(
      (fault) => fault.type === 'control' && fault.speed <= 1 / 20 && fault.forMs * fault.speed > 300,
    );
    expect(slow.length).toBeGreaterThan(0);
  });

  test('keeps each scheduled fault unchanged when other fault kinds are disabled', () => {
    for (const seed of seeds.slice(0, 100)) {
      const actions = scheduleOf(seed);
      for (const kind of [...scheduledFaultKinds, 'lost-disks', 'left-down'] as const) {
        const alone = scheduleOf(seed, new Set([kind, 'torn'] as const));
        expect(alone).toEqual(actions.filter(({ id }) => id.replace(/-\d+$/, '') === kind));
      }
    }
  });

  test('keeps the same crashes when partial disk writes are disabled', () => {
    const withoutTorn = new Set(faultKinds.filter((kind) => kind !== 'torn'));
    let torn = 0;
    for (const seed of seeds.slice(0, 50)) {
      const untorn = scheduleOf(seed).map((action) => {
        const { fault } = action;
        if (!('survivingWrites' in fault)) return action;
        torn += fault.survivingWrites;
        return { ...action, fault: { ...fault, survivingWrites: 0 } };
      });
      expect(scheduleOf(seed, withoutTorn)).toEqual(untorn);
    }
    expect(torn).toBeGreaterThan(0);
  });

  test('describes each scheduled fault with its id and target node', () => {
    for (const action of seeds.slice(0, 50).flatMap((seed) => scheduleOf(seed))) {
      const text = formatScheduledFault(action);
      expect(text.startsWith(`${action.id}: `)).toBe(true);
      if ('node' in action.fault) expect(text).toContain(action.fault.node ?? 'the leader');
    }
  });
});

describe('the permanent node losses sampled for a seed', () => {
  test('exceed the number that the protocol tolerates in only a few seeds', () => {
    const counts = seeds.map((seed) => sampleFaultBudget(seed, nodes).gone.length);
    const beyond = counts.filter((count) => count > 2).length;
    expect(beyond).toBeGreaterThan(0);
    expect(beyond).toBeLessThan(seeds.length / 10);
    expect(new Set(counts)).toEqual(new Set([0, 1, 2, 3, 4, 5]));
  });

  test('never affect one node twice, and include both lost disks and nodes that never restart', () => {
    const ways = new Set<string>();
    for (const seed of seeds) {
      const { gone } = sampleFaultBudget(seed, nodes);
      expect(new Set(gone.map(({ node }) => node)).size).toBe(gone.length);
      for (const { how } of gone) ways.add(how);
    }
    expect(ways).toEqual(new Set(['lost-disks', 'left-down']));
  });

  test('waive the liveness check if they exceed the number that the protocol tolerates', () => {
    for (const [count, tolerated] of [
      [1, 0],
      [3, 1],
      [4, 1],
      [7, 3],
    ] as const) {
      const budget = sampleFaultBudget(1, createSimulatedNodeIds(count));
      expect(getLivenessExpectation(budget, tolerated)).toBe('progress');
      expect(getLivenessExpectation(budget, tolerated + 1)).toBe('too-few-nodes');
    }
  });
});

describe("a seed's probabilistic faults, such as message loss", () => {
  test('keep their intensity when other fault kinds are disabled', () => {
    for (const seed of seeds) {
      const { network, diskLatencyMaxMs } = sampleFaultAndLoadPlan(seed, all);
      expect(sampleFaultAndLoadPlan(seed, new Set(['loss'])).network.lossChance).toBe(network.lossChance);
      expect(sampleFaultAndLoadPlan(seed, new Set(['duplication'])).network.duplicateChance).toBe(
        network.duplicateChance,
      );
      expect(sampleFaultAndLoadPlan(seed, new Set(['delay'])).network.delayMaxMs).toBe(network.delayMaxMs);
      expect(sampleFaultAndLoadPlan(seed, new Set(['reordering'])).network.straggleChance).toBe(
        network.straggleChance,
      );
      expect(sampleFaultAndLoadPlan(seed, new Set(['slow-disk'])).diskLatencyMaxMs).toBe(diskLatencyMaxMs);
    }
  });

  test('are absent if no fault kind is allowed', () => {
    expect(sampleFaultAndLoadPlan(3, new Set()).network).toMatchObject({
      lossChance: 0,
      duplicateChance: 0,
      straggleChance: 0,
    });
    expect(scheduleOf(3, new Set())).toEqual([]);
  });
});

describe('clock faults for a protocol that assumes a bound on clock drift', () => {
  const bound = { driftPercent: 10, jumps: false };
  const beyond = (seed: number): boolean =>
    sampleFaultSchedule(seed, nodes, sampleFaultBudget(seed, nodes, bound), all).some(({ fault }) =>
      exceedsClockBound(fault, bound),
    );

  test('exceed the bound only in seeds that are meant to violate the assumption', () => {
    for (const seed of seeds) {
      if (sampleFaultBudget(seed, nodes, bound).respectsClockBound)
        expect(beyond(seed), String(seed)).toBe(false);
    }
    const count = seeds.filter(beyond).length;
    expect(count).toBeGreaterThan(0);
    expect(count).toBeLessThan(seeds.length / 10);
  });

  test('include clock rates at the very limits of the bound', () => {
    const rates = seeds
      .filter((seed) => sampleFaultBudget(seed, nodes, bound).respectsClockBound)
      .flatMap((seed) => sampleFaultSchedule(seed, nodes, sampleFaultBudget(seed, nodes, bound), all))
      .flatMap(({ fault }) => (fault.type === 'drift-clock' ? [fault.rate] : []));
    expect(Math.max(...rates) / Math.min(...rates)).toBeCloseTo(1.1);
  });

  test('can exceed the bound both by a wrong clock rate and by a clock jump', () => {
    const drift = { type: 'drift-clock', node: 'node1', offsetMs: 0, forMs: 1_000 } as const;
    expect(exceedsClockBound({ ...drift, rate: 1.04 }, bound)).toBe(false);
    expect(exceedsClockBound({ ...drift, rate: 1.06 }, bound)).toBe(true);
    expect(exceedsClockBound({ ...drift, rate: 0.94 }, bound)).toBe(true);
    expect(exceedsClockBound({ type: 'jump-clock', node: 'node1', byMs: 5 }, bound)).toBe(true);
    expect(exceedsClockBound({ type: 'jump-clock', node: 'node1', byMs: 5 }, { ...bound, jumps: true })).toBe(
      false,
    );
  });
});
