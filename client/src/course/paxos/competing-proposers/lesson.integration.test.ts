// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { competingProposers } from './lesson.js';

testLesson('two proposers preempt each other until one of them waits', competingProposers, (at) => {
  const { winner, loser, pizza, low } = at('rivals').facts;
  const { first, second, third, fourth } = at('livelock').facts;
  /** For each rejection of `ballot`, returns the higher ballot that the acceptor had already promised. */
  const rejectionsOf = (ballot: number, step: Parameters<typeof at>[0]) =>
    at(step)
      .notes('ballot-refused')
      .flatMap(({ data }) => (data['ballot'] === ballot ? [data['promised']] : []));

  expect(at('rivals').labels).toContain(`Accept ${first}, tea`);
  expect(rejectionsOf(low, 'rivals')).toEqual([first, first, first]);

  expect(rejectionsOf(first, 'predict')).toEqual([]);
  expect(at('predict').labels).toContain(`Promise ${first}`);
  expect(at('predict').labels.join()).not.toContain('Refused');
  expect(rejectionsOf(first, 'overtaken')).toEqual([second, second, second]);
  expect(at('overtaken').labels).toContain(`Refused: ${first} < ${second}`);

  expect(rejectionsOf(second, 'livelock')).toContain(third);
  expect(rejectionsOf(third, 'livelock')).toContain(fourth);
  expect(at('livelock').notes('accepted')).toEqual([]);

  expect(at('conclusion').notes('ballot-begun').at(-1)).toMatchObject({
    node: winner,
    data: { ballot: fourth },
  });
  expect(
    at('conclusion')
      .notes('chosen')
      .find(({ node }) => node === loser)?.data,
  ).toMatchObject({
    ballot: fourth,
    value: pizza,
  });
});

testExperiment(competingProposers, ({ value, result, run }) => {
  const chosen = value === 'off' ? ['tea', 'pizza'] : ['pizza'];
  for (const acceptor of run.voters.slice(2))
    expect(run.notes('accepted', acceptor).map(({ data }) => data['value'])).toEqual(chosen);
  expect(result).toEqual({ isViolation: value === 'off', chosen });
});
