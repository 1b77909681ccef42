// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { describeNode } from '../figure-parts.js';
import { electionRestriction } from './lesson.js';

testLesson('a candidate that lacks a committed entry is refused', electionRestriction, (at) => {
  const { leader, behind } = at('missing').facts;
  const index = 2;
  expect(at('missing').observe(leader)?.commitIndex).toBe(index);
  expect(at('missing').observe(behind)?.lastIndex).toBe(index - 1);

  const refusals = (step: 'predict' | 'refused') =>
    at(step)
      .notes('vote-refused')
      .filter(({ data }) => data['to'] === behind && data['term'] === at('predict').facts.term);
  expect(at('predict').observe(behind)?.role).toBe('candidate');
  expect(refusals('predict')).toEqual([]);
  expect(refusals('refused').map(({ data }) => data['reason'])).toEqual(['log-shorter']);

  expect(at('refused').labels).toEqual(
    expect.arrayContaining(['last: index 1, t1', '2. no: your log', 'is behind', '1 vote, needs 2']),
  );

  const { facts, observe } = at('conclusion');
  expect(observe(facts.successor)?.role).toBe('leader');
  expect(observe(behind)?.commitIndex).toBeGreaterThanOrEqual(index);
});

testExperiment(electionRestriction, ({ value, result, run }) => {
  const [leader = '', successor = '', behind = ''] = run.voters;
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(run.observe(behind)?.role).toBe(isOff ? 'leader' : 'candidate');
  expect(run.getAppliedCommand(successor)).toBe('tea');
  expect(JSON.stringify(describeNode(run, successor).details).includes('had applied tea')).toBe(isOff);
  expect(run.log(leader).cells[1]).toMatchObject({ text: 'tea', isCommitted: true });
  expect(run.log(successor).cells[1]).toMatchObject(
    isOff ? { text: 'soup', overwritten: 'tea' } : { text: 'tea' },
  );
});
