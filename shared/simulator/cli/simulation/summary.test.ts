import { describe, expect, test } from 'vitest';
import type { SeedSimulationReport, SeedVerdict } from '../../src/index.js';
import { SimulationBatchSummary } from './summary.js';

function report(verdict: SeedVerdict): SeedSimulationReport {
  return {
    seed: 1,
    verdict,
    invariant: null,
    violation: null,
    violatedInvariants: [],
    reason: '',
    steps: 4_000,
    virtualMs: 10_000,
    faultyMs: 9_000,
    operations: 80,
    acknowledged: 30,
    batched: 0,
    schedule: [],
    byzantineNodes: {},
    provenByzantine: [],
    changes: 0,
    checkpoints: 0,
    hash: '',
  };
}

function summaryOf(...verdicts: SeedVerdict[]): SimulationBatchSummary {
  const summary = new SimulationBatchSummary();
  for (const verdict of verdicts) summary.add(report(verdict));
  return summary;
}

describe('the summary of a batch of seeds', () => {
  test('sums the results of all seeds', () => {
    expect(summaryOf('clean', 'clean').format(2, 1)).toBe(
      '2 seeds: 2 clean, 0 violated, 0 undecided; 8000 steps, 4000 per second, 60 writes acknowledged, ' +
        '20 s of virtual time in 2.0 s',
    );
  });

  test('reports the steps per second for each thread', () => {
    expect(summaryOf('clean', 'clean').format(2, 2)).toContain('2000 per second on each of 2 threads');
  });

  test('has a separate count for runs that had too few nodes to make progress', () => {
    const summary = summaryOf('clean', 'too-few-nodes');
    expect(summary.format(1, 1)).toContain(
      '1 clean, 0 violated, 0 undecided, 1 safe with too few nodes for progress;',
    );
    expect(summary.passed).toBe(true);
  });

  test('has a separate count for runs whose clock drift exceeded the assumed bound', () => {
    const summary = summaryOf('clean', 'beyond-clock-bound');
    summary.add({ ...report('beyond-clock-bound'), invariant: 'linearizability' });
    expect(summary.format(1, 1)).toContain(
      '1 clean, 0 violated, 0 undecided, 2 with clocks beyond the bound, 1 of them with stale reads;',
    );
    expect(summary.passed).toBe(true);
  });

  test('has a separate count for runs with more Byzantine nodes than the protocol tolerates', () => {
    const summary = summaryOf('clean', 'too-many-byzantine');
    const violated = { ...report('too-many-byzantine'), invariant: 'one-prepared' };
    summary.add({ ...violated, violatedInvariants: ['one-prepared'] });
    summary.add({ ...violated, violatedInvariants: ['one-prepared', 'agreement'] });
    expect(summary.format(1, 1)).toContain(
      '1 clean, 0 violated, 0 undecided, 3 with too many Byzantine nodes, 2 of them with a violation (one-prepared 2, agreement 1);',
    );
    expect(summary.passed).toBe(true);
  });

  test('fails if an invariant was violated or a linearizability check was inconclusive', () => {
    expect(summaryOf('clean', 'violated').passed).toBe(false);
    expect(summaryOf('clean', 'undecided').passed).toBe(false);
  });
});
