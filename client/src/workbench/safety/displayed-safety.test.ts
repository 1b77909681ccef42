import { expect, test } from 'vitest';
import type { SafetyReport } from '../../api/types.js';
import { createDisplayClock } from '../../cluster/state/view-state/clock.js';
import { getSafetyReportAtTime } from './displayed-safety.js';

test('shows an invariant as violated only from the time of the event that violates it', () => {
  const side = (node: string, wallMs: number) => ({
    value: node,
    nodes: [node],
    event: { node, incarnation: 1, seq: 1, wallMs },
  });
  const invariant = {
    ...({ invariant: 'election-safety', description: '', kind: 'leads', verdict: 'violated' } as const),
    ...{ checked: 2, forgotten: 0, count: 1, unless: [] },
    violations: [{ subject: '1', sides: [side('a', 1_000), side('b', 2_000)], unless: [] }],
  };
  const safety: SafetyReport = {
    ...{ run: 'r', invariants: [invariant], missing: 0, reporters: 2, byzantineTolerated: 0, excluded: [] },
    disabledRules: [],
    lostDisks: [],
  };
  // The clock of b's machine is 500 ms behind.
  const clock = { ...createDisplayClock(), offsets: new Map([['b', 500]]) };
  const at = (localMs: number) => getSafetyReportAtTime(safety, clock, localMs).invariants[0]?.verdict;
  expect([at(500), at(2_200), at(2_500)]).toEqual(['holds', 'holds', 'violated']);
});
