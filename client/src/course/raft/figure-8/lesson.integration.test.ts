// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { listExecutedCommands } from '../set-up.js';
import { figure8 } from './lesson.js';

testLesson('an old term’s entry is safe only once an entry of the new term is committed', figure8, (at) => {
  const { first, voter } = at('predict').facts;
  expect(at('rival').labels).toContain('Append t1 pizza (never sent)');
  expect(at('rival').labels).toContain('Append t2 tea (not sent yet)');
  expect(at('rival').observe(voter)?.lastIndex).toBe(0);
  expect(at('predict').observe(first)).toMatchObject({ commitIndex: 0, progress: { [voter]: { match: 1 } } });
  expect(at('predict').notes('log-truncated')).toEqual([]);
  expect(at('overwritten').notes('log-truncated')).toMatchObject([
    { node: voter, data: { from: 1, term: 1 } },
  ]);
  expect(at('overwritten').notes('committed')).toEqual([]);
  expect(at('overwritten').labels).toEqual(
    expect.arrayContaining([
      'Append t1 pizza',
      'term 3: t1 pizza on 2 of 3, too old to commit',
      'vote granted: t2 ≥ t1',
      'RequestVote, last: t2',
      'Append t2 tea',
    ]),
  );

  expect(at('committed').labels).not.toContain('vote granted: t1 ≥ t1');
  expect(listExecutedCommands(at('committed').events, voter)).toEqual(['pizza', 'soup']);
  expect(at('conclusion').notes('vote-refused').at(-1)?.data['reason']).toBe('log-older');
});

testExperiment(figure8, ({ value, result, run }) => {
  const [first = '', voter = ''] = run.voters;
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(run.log(first).cells).toMatchObject([{ text: 'pizza', isCommitted: isOff }]);
  expect(run.log(voter).cells).toMatchObject([{ text: 'tea', overwritten: 'pizza' }]);
});
