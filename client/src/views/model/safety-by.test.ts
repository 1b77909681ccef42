import { expect, test } from 'vitest';
import type { Safety } from '../../api/types.js';
import { newClock } from './clock.js';
import { safetyBy } from './safety-by.js';

test('shows an invariant as holding until the second of two conflicting reports, and as violated afterwards', () => {
  const side = (node: string, wallMs: number) => ({
    value: node,
    nodes: [node],
    event: { node, life: 1, seq: 1, wallMs },
  });
  const rule = {
    ...({ rule: 'election-safety', sentence: '', kind: 'leads', verdict: 'broken' } as const),
    ...{ told: 2, forgotten: 0, count: 1, unless: [] },
    breaks: [{ subject: '1', sides: [side('a', 1_000), side('b', 2_000)], unless: [] }],
  };
  const safety: Safety = {
    ...{ run: 'r', rules: [rule], missing: 0, reporters: 2, liarsTolerated: 0, leftOut: [] },
  };
  // The clock of b's machine is 500 ms behind.
  const clock = { ...newClock(), offsets: new Map([['b', 500]]) };
  const at = (localMs: number) => safetyBy(safety, clock, localMs).rules[0]?.verdict;
  expect([at(500), at(2_200), at(2_500)]).toEqual(['holds', 'holds', 'broken']);
});
