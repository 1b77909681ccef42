// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { membershipChange } from './lesson.js';

testLesson('a joint configuration commits only with both majorities', membershipChange, (at) => {
  const { leader, follower, rival } = at('predict').facts;
  const newVoters = [leader, follower, rival];
  expect(at('predict').observe(follower)?.incoming).toEqual(newVoters);
  expect(at('predict').observe(rival)).toMatchObject({ role: 'follower', lastIndex: 1 });
  expect(at('predict').labels.filter((label) => label === 'commits?')).toHaveLength(2);

  const { observe, labels } = at('blocked');
  expect(observe(leader)).toMatchObject({ role: 'leader', lastIndex: 3, commitIndex: 1 });
  expect(observe(rival)).toMatchObject({ role: 'leader', lastIndex: 2, commitIndex: 2 });
  expect(labels.flatMap((label) => label.split(' · ').slice(1))).toEqual([
    'old: 2 of 5, no majority',
    'new: 2 of 3, a majority',
    'old: 3 of 5, a majority',
  ]);

  expect(at('conclusion').observe(leader)).toMatchObject({ voters: newVoters, commitIndex: 3 });
  expect(at('conclusion').labels).toEqual(expect.arrayContaining(['old+new', 'new', 'removed']));
});

testExperiment(membershipChange, ({ value, result, run }) => {
  const [leader = '', , rival = ''] = run.voters;
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(run.log(leader).cells[1]).toMatchObject({ text: 'config', isCommitted: isOff });
  expect(run.log(rival).cells[1]).toMatchObject({ text: 'soup', isCommitted: true });
});
