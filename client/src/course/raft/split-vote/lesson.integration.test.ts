// @module-tag seeded

import { slowMotionTransitMs } from '@quorate/runtime';
import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { splitVote } from './lesson.js';

testLesson('equal timeouts split every vote, and randomized timeouts elect a leader', splitVote, (at) => {
  const listRefusals = (step: 'predict' | 'split' | 'conclusion') =>
    at(step)
      .notes('vote-refused')
      .map(({ data }) => [data['term'], data['reason']]);
  expect(listRefusals('predict')).toEqual([]);
  expect(at('split').labels.filter((label) => label === 'own vote')).toHaveLength(2);
  expect(at('split').labels).toEqual(
    expect.arrayContaining(['timeout: 150 ms', 'no: already voted', 'nobody']),
  );
  expect(listRefusals('split')).toEqual([2, 2, 3, 3].map((term) => [term, 'already-voted']));

  expect(at('split').labels).toContain('Fixed timeouts');
  expect(at('randomized').labels).toContain('Random timeouts');
  const { facts, observe } = at('conclusion');
  expect(listRefusals('conclusion')).toEqual([]);
  expect(observe(facts.early)).toMatchObject({ role: 'leader', epoch: 2 });
});

testExperiment(splitVote, ({ value, result: { splitVotes }, run }) => {
  const lengths = run
    .eventsOf('state')
    .flatMap(({ timers: { election } }) => (election ? Math.round(election.dueAtMs - election.setAtMs) : []));
  expect(Math.max(...lengths)).toBeLessThanOrEqual(value);
  expect(new Set(lengths).size > 1).toBe(value > 150);

  // The vote splits if two uniformly distributed timeouts are less than a message delay apart.
  const probability = 1 - Math.max(0, 1 - slowMotionTransitMs / (value - 150)) ** 2;
  const share = splitVotes.filter((count) => count > 0).length / splitVotes.length;
  expect(Math.abs(share - probability)).toBeLessThan(0.15);
});
