import type { TraceEvent } from '@quorate/runtime/trace';
import { describe, expect, it } from 'vitest';
import { SafetyMonitor } from './safety-monitor.js';

const voters = ['a', 'b', 'c', 'd'];

/**
 * Returns how many Byzantine nodes the safety monitor says that this protocol tolerates with these options.
 */
function toleratedBy(protocol: string, options: unknown): number | undefined {
  const run = { id: 'run', protocol, voters, options };
  return new SafetyMonitor(run).verdict([])?.byzantineTolerated;
}

describe('the number of tolerated Byzantine nodes', () => {
  it('is f for PBFT', () => {
    expect(toleratedBy('pbft', {})).toBe(1);
  });

  it('is zero for Raft', () => {
    expect(toleratedBy('raft', {})).toBe(0);
  });
});

describe('conflicting states at PBFT replicas c and d', () => {
  function agreement(byzantineNodes: readonly string[], removed: readonly string[]): string | undefined {
    const run = { id: 'run', protocol: 'pbft', voters, options: {} };
    const at = {
      run: 'run',
      instance: 'server',
      incarnation: 1,
      seq: 1,
      count: 1,
      clock: 1,
      atMs: 1,
      wallMs: 1,
    };
    const reports = ['c', 'd'].map(
      (node): TraceEvent => ({ ...at, type: 'applied', node, first: 1, last: 1, digest: node, report: 1 }),
    );
    return new SafetyMonitor(run, reports)
      .verdict(byzantineNodes, removed)
      ?.invariants.find(({ invariant }) => invariant === 'agreement')?.verdict;
  }

  it.each([
    { byzantineNodes: ['c'], removed: [] },
    { byzantineNodes: ['a', 'c'], removed: [] },
    { byzantineNodes: ['a', 'c', 'b'], removed: [] },
    { byzantineNodes: [], removed: ['c'] },
    { byzantineNodes: ['a'], removed: ['b', 'c'] },
  ])(
    'are not a violation if c was removed, or was among the first f + 1 Byzantine replicas: %j',
    ({ byzantineNodes, removed }) => {
      expect(agreement([], [])).toBe('violated');
      expect(agreement(byzantineNodes, removed)).toBe('unchecked');
    },
  );

  it.each([
    { byzantineNodes: ['a', 'b', 'c'], removed: [] },
    { byzantineNodes: ['a', 'b', 'c', 'd'], removed: [] },
    { byzantineNodes: ['a', 'b'], removed: ['c'] },
  ])(
    'are a violation if more than f other replicas became Byzantine first: %j',
    ({ byzantineNodes, removed }) => {
      expect(agreement(byzantineNodes, removed)).toBe('violated');
    },
  );
});
