// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { acceptedValueSurvives } from './lesson.js';

testLesson('a proposer adopts the highest-numbered of the reported values', acceptedValueSurvives, (at) => {
  const { first, pizza, tea, ballot } = at('predict').facts;
  expect(at('predict').notes('accepted')).toMatchObject([
    { node: at('partial').facts.earlier, data: { ballot: 1, value: pizza } },
    { node: at('rival').facts.later, data: { ballot: 2, value: tea } },
  ]);
  expect(at('predict').observe(first)).toMatchObject({ role: 'preparing', detail: { wanted: pizza } });
  expect(at('predict').notes('value-bound')).toEqual([]);

  expect(at('adopted').notes('value-bound')).toMatchObject([
    { node: first, data: { ballot, earlier: 2, value: tea } },
  ]);
  expect(at('adopted').labels).toEqual(
    expect.arrayContaining(['has 1, pizza', 'has 2, tea', 'Accept 6, tea']),
  );
  expect(at('conclusion').observe(first)?.detail['chosenValue']).toBe(tea);
});

testExperiment(acceptedValueSurvives, ({ value, result, run }) => {
  const chosen = [...new Set(run.notes('chosen').map(({ data }) => data['value']))];
  expect(chosen).toEqual(value === 'off' ? ['tea', 'pizza'] : ['tea']);
  expect(result).toEqual({ isViolation: value === 'off', chosen });
});
