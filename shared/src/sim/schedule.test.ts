import { describe, expect, test } from 'vitest';
import { type FaultAction, formatFaultAction } from './actions.js';
import { expectationOf, sampleFaultBudget } from './budget.js';
import { exceedsClockBound } from './clocks.js';
import { actionKinds, type FaultKind, faultKinds } from './fault-kinds.js';
import { maxFaultyMs, sampleFaultSchedule } from './schedule.js';
import { sampleSwarmPlan } from './swarm.js';
import { nodeIds } from './world.js';

const nodes = nodeIds(5);
const seeds = Array.from({ length: 400 }, (_, i) => i + 1);
const all: ReadonlySet<FaultKind> = new Set(faultKinds);

function scheduleOf(seed: number, allowed: ReadonlySet<FaultKind> = all): FaultAction[] {
  return sampleFaultSchedule(seed, nodes, sampleFaultBudget(seed, nodes), allowed);
}

describe('a fault schedule', () => {
  test('is deterministic, sorted by time, and gives each action a unique id', () => {
    for (const seed of seeds.slice(0, 50)) {
      const actions = scheduleOf(seed);
      expect(scheduleOf(seed)).toEqual(actions);
      expect(actions.map(({ atMs }) => atMs)).toEqual(
        actions.map(({ atMs }) => atMs).toSorted((a, b) => a - b),
      );
      expect(new Set(actions.map(({ id }) => id)).size).toBe(actions.length);
      for (const { atMs } of actions) expect(atMs).toBeLessThan(maxFaultyMs);
    }
  });

  test('includes each fault kind in some seeds but not in all', () => {
    for (const kind of [...actionKinds, 'lost-disks', 'left-down'] as const) {
      const having = seeds.filter((seed) =>
        scheduleOf(seed).some(({ id }) => id.startsWith(`${kind}-`)),
      ).length;
      expect(having, kind).toBeGreaterThan(seeds.length / 20);
      expect(having, kind).toBeLessThan((seeds.length * 3) / 4);
    }
  });

  test('keeps each action unchanged when other kinds are disabled', () => {
    for (const seed of seeds.slice(0, 100)) {
      const actions = scheduleOf(seed);
      for (const kind of [...actionKinds, 'lost-disks', 'left-down'] as const) {
        const alone = scheduleOf(seed, new Set([kind, 'torn'] as const));
        expect(alone).toEqual(actions.filter(({ id }) => id.replace(/-\d+$/, '') === kind));
      }
    }
  });

  test('changes only the surviving writes when torn writes are disabled', () => {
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

  test('describes each action with its id and target node', () => {
    for (const action of seeds.slice(0, 50).flatMap((seed) => scheduleOf(seed))) {
      const text = formatFaultAction(action);
      expect(text.startsWith(`${action.id}: `)).toBe(true);
      if ('node' in action.fault) expect(text).toContain(action.fault.node ?? 'the leader');
    }
  });
});

describe('the fault budget', () => {
  test('stays within the tolerated losses, except in a few seeds that exceed them on purpose', () => {
    const counts = seeds.map((seed) => sampleFaultBudget(seed, nodes).gone.length);
    const beyond = counts.filter((count) => count > 2).length;
    expect(beyond).toBeGreaterThan(0);
    expect(beyond).toBeLessThan(seeds.length / 10);
    expect(new Set(counts)).toEqual(new Set([0, 1, 2, 3, 4, 5]));
  });

  test('loses no node twice and uses both kinds of permanent fault', () => {
    const ways = new Set<string>();
    for (const seed of seeds) {
      const { gone } = sampleFaultBudget(seed, nodes);
      expect(new Set(gone.map(({ node }) => node)).size).toBe(gone.length);
      for (const { how } of gone) ways.add(how);
    }
    expect(ways).toEqual(new Set(['lost-disks', 'left-down']));
  });

  test('expects progress up to the tolerated losses and only safety beyond', () => {
    for (const [count, tolerated] of [
      [1, 0],
      [3, 1],
      [4, 1],
      [7, 3],
    ] as const) {
      const budget = sampleFaultBudget(1, nodeIds(count));
      expect(expectationOf(budget, tolerated)).toBe('progress');
      expect(expectationOf(budget, tolerated + 1)).toBe('too-few-nodes');
    }
  });
});

describe("a seed's background faults", () => {
  test('keep their strength when other kinds are disabled', () => {
    for (const seed of seeds) {
      const { network, diskLatencyMaxMs } = sampleSwarmPlan(seed, all);
      expect(sampleSwarmPlan(seed, new Set(['loss'])).network.lossChance).toBe(network.lossChance);
      expect(sampleSwarmPlan(seed, new Set(['duplication'])).network.duplicateChance).toBe(
        network.duplicateChance,
      );
      expect(sampleSwarmPlan(seed, new Set(['delay'])).network.delayMaxMs).toBe(network.delayMaxMs);
      expect(sampleSwarmPlan(seed, new Set(['reordering'])).network.straggleChance).toBe(
        network.straggleChance,
      );
      expect(sampleSwarmPlan(seed, new Set(['slow-disk'])).diskLatencyMaxMs).toBe(diskLatencyMaxMs);
    }
  });

  test('are absent if no fault kind is allowed', () => {
    expect(sampleSwarmPlan(3, new Set()).network).toMatchObject({
      lossChance: 0,
      duplicateChance: 0,
      straggleChance: 0,
    });
    expect(scheduleOf(3, new Set())).toEqual([]);
  });
});

describe("clock faults under a protocol's clock bound", () => {
  const bound = { driftPercent: 10, jumps: false };
  const beyond = (seed: number): boolean =>
    sampleFaultSchedule(seed, nodes, sampleFaultBudget(seed, nodes, bound), all).some(({ fault }) =>
      exceedsClockBound(fault, bound),
    );

  test('exceed the bound only in the few seeds whose budget allows it', () => {
    for (const seed of seeds) {
      if (sampleFaultBudget(seed, nodes, bound).respectsClockBound)
        expect(beyond(seed), String(seed)).toBe(false);
    }
    const count = seeds.filter(beyond).length;
    expect(count).toBeGreaterThan(0);
    expect(count).toBeLessThan(seeds.length / 10);
  });

  test('drift up to the limits of the bound', () => {
    const rates = seeds
      .filter((seed) => sampleFaultBudget(seed, nodes, bound).respectsClockBound)
      .flatMap((seed) => sampleFaultSchedule(seed, nodes, sampleFaultBudget(seed, nodes, bound), all))
      .flatMap(({ fault }) => (fault.type === 'drift-clock' ? [fault.rate] : []));
    expect(Math.max(...rates) / Math.min(...rates)).toBeCloseTo(1.1);
  });

  test('exceed the bound by rate or by a jump', () => {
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
