import type { TraceEvent } from '@quorate/shared/trace';
import { describe, expect, it } from 'vitest';
import { SafetyRuns } from './safety-runs.js';

const voters = ['a', 'b', 'c', 'd'];

/**
 * Returns the number of Byzantine nodes that the verdict reports as tolerated for a run with these options.
 */
function borneBy(protocol: string, options: unknown): number | undefined {
  const run = { id: 'run', protocol, voters, options, salvaged: null };
  const runs = new SafetyRuns();
  runs.takeEvents([], [run], () => [], 0);
  return runs.verdict(run, [])?.liarsTolerated;
}

describe('the number of tolerated Byzantine nodes', () => {
  it('is f for PBFT, even with the read-only optimisation', () => {
    expect(borneBy('pbft', {})).toBe(1);
    expect(borneBy('pbft', { readOnlyOptimisation: true })).toBe(1);
  });

  it('is zero for Raft', () => {
    expect(borneBy('raft', {})).toBe(0);
  });
});

describe('conflicting reports from PBFT replicas c and d', () => {
  function agreement(liars: readonly string[], removed: readonly string[]): string | undefined {
    const run = { id: 'run', protocol: 'pbft', voters, options: {}, salvaged: null };
    const at = { run: 'run', instance: 'server', life: 1, seq: 1, count: 1, clock: 1, atMs: 1, wallMs: 1 };
    const reports = ['c', 'd'].map(
      (node): TraceEvent => ({ ...at, type: 'applied', node, first: 1, last: 1, digest: node, report: 1 }),
    );
    const runs = new SafetyRuns();
    runs.takeEvents([], [run], () => reports, 0);
    return runs.verdict(run, liars, removed)?.rules.find(({ rule }) => rule === 'agreement')?.verdict;
  }

  it.each([
    { liars: ['c'], removed: [] },
    { liars: ['a', 'c'], removed: [] },
    { liars: ['a', 'c', 'b'], removed: [] },
    { liars: [], removed: ['c'] },
    { liars: ['a'], removed: ['b', 'c'] },
  ])(
    'are ignored if c is Byzantine or removed and nothing else explains them: %j',
    ({ liars, removed }) => {
      expect(agreement([], [])).toBe('broken');
      expect(agreement(liars, removed)).toBe('unchecked');
    },
  );

  it.each([
    { liars: ['a', 'b', 'c'], removed: [] },
    { liars: ['a', 'b', 'c', 'd'], removed: [] },
    { liars: ['a', 'b'], removed: ['c'] },
  ])('remain a violation once more than f other replicas are Byzantine: %j', ({ liars, removed }) => {
    expect(agreement(liars, removed)).toBe('broken');
  });
});
