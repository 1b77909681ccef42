import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { acceptedValueSurvives } from './lesson.js';

testLesson('a later proposer adopts a value that one acceptor has accepted', acceptedValueSurvives, (at) => {
  const { first, unknown, holder } = at('partial').facts;
  const { next, pizza, tea, earlier, ballot } = at('predict').facts;
  const { notes, observe } = at('predict');
  expect(notes('accepted')).toMatchObject([{ node: holder, data: { ballot: earlier, value: pizza } }]);
  expect([observe(first), observe(unknown)]).toEqual([undefined, undefined]);
  expect(observe(next)).toMatchObject({ role: 'preparing', detail: { wanted: tea } });
  expect(notes('value-bound')).toEqual([]);

  expect(at('adopted').notes('value-bound')).toMatchObject([
    { node: next, data: { ballot, earlier, value: pizza } },
  ]);
  expect(at('adopted').labels).toContain(`Accept ${ballot}, ${pizza}`);
  expect(
    at('conclusion')
      .notes('chosen')
      .find(({ node }) => node === next)?.data,
  ).toMatchObject({
    ballot,
    by: first,
    value: pizza,
  });
});

testExperiment(acceptedValueSurvives, ({ value, result, run }) => {
  const chosen = [...new Set(run.notes('chosen').map(({ data }) => data['value']))];
  expect(chosen).toEqual(value === 'off' ? ['pizza', 'tea'] : ['pizza']);
  expect(result).toEqual({ isViolation: value === 'off', earlier: 'pizza', later: chosen.at(-1) });
});
