// @module-tag seeded

import type { ProcessEvent } from '@quorate/protocols/core';
import { failureDetector, parseDetectorOptions } from '@quorate/protocols/detector';
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { describe, expect, it } from 'vitest';
import { fixedTimeoutDetector } from '../../testing/detector/fixed-timeout.js';
import {
  type DetectorUnderTest,
  type MeasurementConditions,
  measureFailureDetectionTimes,
  measureFalseSuspicions,
} from '../../testing/detector/measure.js';
import { faultKinds } from '../faults/fault-kinds.js';
import { runSeedSimulation } from '../seeds/run-seed.js';
import { standaloneDetector } from './standalone.js';

const faults = new Set(faultKinds);
const faultFree: MeasurementConditions = {
  nodes: 5,
  lossChance: 0,
  delayMaxMs: 20,
  straggleChance: 0,
  hidden: 0,
  throttled: 0,
};
const ours: DetectorUnderTest = { process: failureDetector, options: parseDetectorOptions({}) };

describe('the failure detector under faults', () => {
  it.each([
    [1, listSeeds([1], 3)],
    [2, listSeeds([1, 2], 8)],
    [3, listSeeds([1, 2, 3], 15)],
    [5, listSeeds([1, 2, 3], 15)],
    [9, listSeeds([1], 2)],
  ])('keeps its invariants with %i nodes and is eventually complete and accurate', (nodes, seeds) => {
    for (const seed of seeds) {
      const { verdict, reason } = runSeedSimulation({
        protocol: standaloneDetector,
        nodes,
        seed,
        steps: 2_000,
        faults,
      });
      expect(`${verdict} ${reason}`, `seed ${seed}`).toBe('clean ');
    }
  });

  it('is deterministic for a seed', () => {
    const run = () =>
      runSeedSimulation({ protocol: standaloneDetector, nodes: 5, seed: 3, steps: 2_000, faults }).hash;
    expect(run()).toBe(run());
  });

  it('reports a completeness violation for a broken detector that ignores its timeouts', () => {
    const { server } = standaloneDetector.instances;
    const deaf = {
      ...server.process,
      step: (state: unknown, event: ProcessEvent<unknown>) =>
        event.type === 'timeout' || event.type === 'peerDown' ? [] : server.process.step(state, event),
    };
    const instances = { ...standaloneDetector.instances, server: { ...server, process: deaf } };
    const protocol = { ...standaloneDetector, instances };
    const invariants = Array.from({ length: 10 }, (_, i) => {
      const given = { protocol, nodes: 5, seed: i + 1, steps: 500, faults: new Set(['left-down'] as const) };
      return runSeedSimulation(given).invariant;
    });
    expect(invariants).toContain('completeness');
  });
});

describe('detecting a failed tab', () => {
  it('detects a closed tab within 500 ms and a killed one within 3 s', () => {
    for (const [ending, withinMs] of [
      ['closed', 500],
      ['killed', 3_000],
    ] as const) {
      const { suspectedMs } = measureFailureDetectionTimes(ours, faultFree, ending, 1);
      expect(suspectedMs).toHaveLength(4);
      for (const ms of suspectedMs) expect(ms).toBeLessThan(withinMs);
    }
  });

  it('recovers from a temporarily frozen tab without leaving any node suspected', () => {
    const { trustedMs, accusations } = measureFailureDetectionTimes(ours, faultFree, 'frozen', 1);
    expect(accusations).toBe(0);
    for (const ms of trustedMs) expect(ms).toBeLessThan(1_000);
    const simple: DetectorUnderTest = {
      process: fixedTimeoutDetector,
      options: { heartbeatMs: 500, timeoutMs: 1_500 },
    };
    expect(measureFailureDetectionTimes(simple, faultFree, 'frozen', 1).accusations).toBe(4);
  });

  if (!isFull) return;
  it('detects a failure on all of thirty nodes, with a bounded message rate per node', () => {
    const crowd: MeasurementConditions = { ...faultFree, nodes: 30 };
    const { suspectedMs } = measureFailureDetectionTimes(ours, crowd, 'killed', 1);
    expect(suspectedMs).toHaveLength(29);
    for (const ms of suspectedMs) expect(ms).toBeLessThan(10_000);
    const { framesPerSecond } = measureFalseSuspicions(ours, crowd, 0.002, 1);
    expect(framesPerSecond).toBeLessThan(50);
  });
});
