// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { leases } from './lesson.js';

testLesson('a leader with a slow clock serves a stale read under its lease', leases, (at) => {
  const { leader, successor } = at('predict').facts;
  const expiries = at('lease').events.flatMap((event) =>
    event.type === 'state' && event.node === leader ? (event.observation.lease?.heldUntilMs ?? []) : [],
  );
  expect(new Set(expiries).size).toBeGreaterThanOrEqual(2);

  /** Returns the time left on a node's lease or grant at the `drift` step, in ms of cluster time. */
  const getTimeLeftMs = (node: string, deadline: 'heldUntilMs' | 'grantedUntilMs'): number =>
    Number(at('drift').observe(node)?.lease?.[deadline]) -
    Number(at('drift').events.findLast((event) => event.node === node)?.atMs);
  expect(getTimeLeftMs(leader, 'heldUntilMs')).toBeGreaterThan(0);
  expect(getTimeLeftMs(successor, 'grantedUntilMs')).toBeLessThanOrEqual(0);

  const violatedAt = (step: 'predict' | 'stale') =>
    at(step).safety?.invariants.flatMap(({ invariant, verdict }) =>
      verdict === 'violated' ? invariant : [],
    );
  const pizzaSlot = at('lease').observe(leader)?.commitIndex;
  const teaSlot = at('predict').observe(successor)?.commitIndex;
  expect(teaSlot).toBeGreaterThan(Number(pizzaSlot));
  expect(at('predict').notes('read-by-lease')).toEqual([]);
  expect(violatedAt('predict')).toEqual([]);
  expect(at('stale').notes('read-by-lease')).toMatchObject([{ node: leader, data: { index: pizzaSlot } }]);

  expect(at('drift').labels.join()).toContain('of 400 ms');
  expect(at('predict').labels.join()).toContain('of 400 ms');
  expect(at('predict').labels).not.toContain('answers reads alone');
  expect(at('drift').labels).toContain('grant expired');
  expect(at('predict').labels).not.toContain('grant expired');
  expect(at('predict').labels).toContain('3. read');
  expect(at('stale').labels).toEqual(expect.arrayContaining(['stale', '2. OK', 'unsafe overlap']));
  expect(violatedAt('stale')).toEqual(['fresh-reads']);
});

testExperiment(leases, ({ value, result, run, labels }) => {
  expect(run.voters.map((node) => run.getAppliedCommand(node))).toEqual(['pizza', 'tea', 'tea']);
  expect(result.isViolation).toBe(value >= 40);
  expect(labels.includes('lease expired')).toBe(!result.isViolation);
  expect(run.notes('read-by-lease')).toMatchObject(result.isViolation ? [{ data: { index: 1 } }] : []);
});
