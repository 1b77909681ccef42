// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listExecutedCommands, listViolatedInvariants } from '../queries.js';
import { whyThreeFPlusOne } from './lesson.js';

testLesson('two colluders violate agreement among four replicas', whyThreeFPlusOne, (at) => {
  const { other, deceived } = at('violated').facts;
  const executedAt = (step: 'predict' | 'violated') =>
    [other, deceived].map((node) => listExecutedCommands(at(step).events, node));
  expect(executedAt('predict')).toEqual([[], []]);
  // The cards show no request until it is executed.
  expect(at('predict').labels.filter((label) => /pizza|tea/.test(label))).toEqual(['#1 pizza', '#1 tea']);
  expect(listViolatedInvariants(at('predict').safety)).toEqual([]);
  expect(executedAt('violated')).toEqual([['pizza'], ['tea']]);
  expect(at('violated').labels).toEqual(
    expect.arrayContaining([
      'Votes for pizza as #1: 3 ✓',
      'Votes for tea as #1: 3 ✓',
      'executed',
      'pizza',
      'tea',
    ]),
  );
});

testExperiment(whyThreeFPlusOne, ({ value: n, result, run, safety }) => {
  const correct = run.voters.filter((node) => !run.node(node).isByzantine);
  const f = n - correct.length;
  expect(whyThreeFPlusOne.text.value.experiment().formatValue(n)).toBe(`n = ${run.voters.length}, f = ${f}`);
  expect(result.isViolation).toBe(n < 3 * f + 1);
  expect(listViolatedInvariants(safety).includes('agreement')).toBe(result.isViolation);
  const slots = correct.map((node) => run.observe(node)?.slots);
  expect(slots[0]?.quorum).toBe(n - f);
  expect(slots.filter((each) => each?.executed === 1)).toHaveLength(result.isViolation ? 2 * f : f + 1);
});
