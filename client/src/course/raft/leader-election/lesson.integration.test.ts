import { hasNode, pickNodes } from '../../../activities/lesson/node-set.js';
// @module-tag seeded

import { slowMotionTransitMs } from '@quorate/runtime';
import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { leaderElection } from './lesson.js';

function listTimesLeft(labels: readonly string[]): readonly number[] {
  return labels.flatMap((label) => (label.endsWith('ms left') ? Number.parseInt(label, 10) : []));
}

testLesson('the follower that times out first wins with its own vote and one more', leaderElection, (at) => {
  const { leader, early, late } = at('predict').facts;
  for (const node of [leader, early, late])
    expect(at('followers').observe(node)).toMatchObject({ role: 'follower', epoch: 0 });
  const [first = 0, second = 0] = listTimesLeft(at('followers').labels).toSorted((a, b) => a - b);
  expect(second - first).toBeGreaterThanOrEqual(slowMotionTransitMs);
  expect(at('candidate').labels).toEqual(
    expect.arrayContaining(['candidate, term 1', 'RequestVote', 'own vote']),
  );
  expect(at('elected').observe(leader)).toMatchObject({ role: 'leader', epoch: 1 });

  // The question is asked while the leader's tab is still open.
  const { observe, labels } = at('predict');
  expect(observe(leader)?.role).toBe('leader');
  const timesLeft = listTimesLeft(labels);
  const followers = observe(leader)?.voters?.filter((node) => node !== leader) ?? [];
  expect(timesLeft[followers.indexOf(early)]).toBe(Math.min(...timesLeft));

  expect(at('replaced').observe(early)).toMatchObject({ role: 'leader', epoch: 2 });
  expect(at('replaced').labels).toEqual(
    expect.arrayContaining(['crashed', 'vote granted', 'timed out first', 'own + 1']),
  );
  expect(at('conclusion').observe(leader)).toMatchObject({ role: 'follower', epoch: 2, leader: early });
});

testExperiment(leaderElection, ({ value, result, run }) => {
  const roles = run.voters.flatMap((node) => (run.isUp(node) ? run.observe(node)?.role : [])).toSorted();
  const outcomes = hasNode(value, 0)
    ? ['leaderless', 'leaderless', 'replaced']
    : ['', 'alone', 'unchanged', 'unchanged'];
  expect(run.voters.filter((node) => !run.isUp(node))).toEqual(pickNodes(run.voters, value));
  expect(result.outcome).toBe(outcomes[roles.length]);
  expect(roles).toEqual(
    result.outcome === 'leaderless'
      ? roles.map(() => 'candidate')
      : ['follower', 'follower', 'leader'].slice(-roles.length),
  );
  expect(run.messages('RequestVote').some(({ epoch }) => epoch > 1)).toBe(
    hasNode(value, 0) && roles.length > 0,
  );
});
