import { describe, expect, it } from 'vitest';
import type { ProcessEvent } from '../../core/index.js';
import { detector, parseDetectorOptions } from '../../detector/index.js';
import { faultKinds } from '../fault-kinds.js';
import { runSeed } from '../run-seed.js';
import { detectorAlone } from './alone.js';
import { fixedTimeout } from './fixed-timeout.js';
import { type Condition, type Contender, measureEnding, measureQuiet } from './measure.js';
import { runDetectorSeed } from './run-seed.js';

const faults = new Set(faultKinds);
const calm: Condition = {
  nodes: 5,
  lossChance: 0,
  delayMaxMs: 20,
  straggleChance: 0,
  hidden: 0,
  throttled: 0,
};
const ours: Contender = { process: detector, options: parseDetectorOptions({}) };

describe('the failure detector under faults', () => {
  it.each([
    [1, 3],
    [2, 8],
    [3, 15],
    [5, 15],
    [9, 2],
  ])('keeps its invariants with %i nodes and is eventually complete and accurate', (nodes, seeds) => {
    for (let seed = 1; seed <= seeds; seed++) {
      const { verdict, why } = runSeed({ protocol: detectorAlone, nodes, seed, steps: 2_000, faults });
      expect(`${verdict} ${why}`, `seed ${seed}`).toBe('clean ');
    }
  });

  it('is deterministic for a seed', () => {
    const run = () => runSeed({ protocol: detectorAlone, nodes: 5, seed: 3, steps: 2_000, faults }).hash;
    expect(run()).toBe(run());
  });

  it('violates completeness if it ignores timeouts and a node is lost', () => {
    const { server } = detectorAlone.instances;
    const deaf = {
      ...server.process,
      step: (state: unknown, event: ProcessEvent<unknown>) =>
        event.type === 'timeout' || event.type === 'peerDown' ? [] : server.process.step(state, event),
    };
    const instances = { ...detectorAlone.instances, server: { ...server, process: deaf } };
    const protocol = { ...detectorAlone, instances };
    const rules = Array.from({ length: 10 }, (_, i) => {
      const given = { protocol, nodes: 5, seed: i + 1, steps: 500, faults: new Set(['left-down'] as const) };
      return runDetectorSeed(given).rule;
    });
    expect(rules).toContain('completeness');
  });
});

describe('detecting a failed tab', () => {
  it('detects a closed tab within 500 ms and a killed one within 3 s', () => {
    for (const [ending, withinMs] of [
      ['closed', 500],
      ['killed', 3_000],
    ] as const) {
      const { suspectedMs } = measureEnding(ours, calm, ending, 1);
      expect(suspectedMs).toHaveLength(4);
      for (const ms of suspectedMs) expect(ms).toBeLessThan(withinMs);
    }
  });

  it('trusts a frozen tab again after it resumes, and that tab suspects no node, unlike with a fixed timeout', () => {
    const { trustedMs, accusations } = measureEnding(ours, calm, 'frozen', 1);
    expect(accusations).toBe(0);
    for (const ms of trustedMs) expect(ms).toBeLessThan(1_000);
    const simple: Contender = { process: fixedTimeout, options: { heartbeatMs: 500, timeoutMs: 1_500 } };
    expect(measureEnding(simple, calm, 'frozen', 1).accusations).toBe(4);
  });

  it('detects a failure on all of thirty nodes, with a bounded message rate per node', () => {
    const crowd: Condition = { ...calm, nodes: 30 };
    const { suspectedMs } = measureEnding(ours, crowd, 'killed', 1);
    expect(suspectedMs).toHaveLength(29);
    for (const ms of suspectedMs) expect(ms).toBeLessThan(10_000);
    const { framesPerSecond } = measureQuiet(ours, crowd, 0.002, 1);
    expect(framesPerSecond).toBeLessThan(50);
  });
});
