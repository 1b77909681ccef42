// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { hasNode, pickNodes } from '../../../activities/lesson/node-set.js';
import { choosingOneValue } from './lesson.js';

testLesson('a value is chosen by different majorities in the two phases', choosingOneValue, (at) => {
  const { proposer, early, both, pizza } = at('promise').facts;
  const { late, ballot } = at('prepare').facts;
  const { learner: idle } = at('chosen').facts;
  const nodesThat = (code: string, step: Parameters<typeof at>[0]) =>
    new Set(
      at(step)
        .notes(code)
        .map(({ node }) => node),
    );
  expect([proposer, idle, early, both, late].map((node) => at('roles').observe(node)?.role)).toEqual([
    ...Array(2).fill('proposer'),
    ...Array(3).fill('acceptor'),
  ]);

  expect(at('roles').labels).toEqual(expect.arrayContaining(['prefers pizza', '?']));
  expect(at('roles').labels).not.toContain(`Prepare ${ballot}`);
  expect(at('prepare').labels).toContain(`Prepare ${ballot}`);
  // The acceptors know the value only once they have received an Accept.
  const mentionsValue = (step: 'promise' | 'chosen') =>
    at(step).events.some((event) => event.node === both && JSON.stringify(event).includes(pizza));
  expect([mentionsValue('promise'), mentionsValue('chosen')]).toEqual([false, true]);

  expect(nodesThat('promised', 'prepare')).toEqual(new Set());
  expect(nodesThat('promised', 'promise')).toEqual(new Set([early, both]));
  expect(at('promise').notes('value-free')).toMatchObject([{ data: { ballot, value: pizza } }]);

  expect(at('predict').observe(early)).toBeUndefined();
  expect(nodesThat('accepted', 'predict')).toEqual(new Set());
  expect(nodesThat('accepted', 'chosen')).toEqual(new Set([both, late]));
  expect(nodesThat('promised', 'chosen')).not.toContain(late);
  // The learner knows nothing until both acceptances have reached it.
  const learning = at('chosen').events.flatMap((event) => {
    if (event.node !== idle) return [];
    if (event.type === 'delivered') return event.info.kind;
    return event.type === 'note' && event.code === 'chosen' ? 'learned' : [];
  });
  expect(learning.slice(0, 3)).toEqual(['Accepted', 'Accepted', 'learned']);
  expect(at('promise').labels).toContain('2 promises');
  expect(at('chosen').labels).toEqual(
    expect.arrayContaining(['2 accepts: pizza is chosen', 'no higher', 'promise']),
  );

  for (const learner of [proposer, idle, both, late])
    expect(
      at('chosen')
        .notes('chosen')
        .find(({ node }) => node === learner)?.data,
    ).toMatchObject({
      ballot,
      value: pizza,
      holders: expect.stringContaining(late),
    });
});

testExperiment(choosingOneValue, ({ value, result, run }) => {
  const count = hasNode(value, 0) ? 0 : 3 - pickNodes(run.voters, value).length;
  expect(run.notes('accepted')).toHaveLength(count);
  expect(run.notes('chosen', run.voters[1])).toHaveLength(Number(count >= 2));
  expect(result).toMatchObject({ count, isChosen: count >= 2 });
});
