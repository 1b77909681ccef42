import { hasNode, pickNodes } from '../../../activities/lesson/node-set.js';
// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { findSlot, listExecutedCommands } from '../queries.js';
import { threePhases } from './lesson.js';

testLesson('a request commits in three phases, even if one backup is silent', threePhases, (at) => {
  const { primary, silent } = at('predict').facts;
  const { events, observe, labels } = at('conclusion');
  const correct = observe(primary)?.voters?.filter((node) => node !== silent) ?? [];
  expect(correct).toHaveLength(3);
  for (const node of correct) {
    const phases = (['prePrepare', 'prepare', 'commit'] as const).map(
      (step) => findSlot(at(step).observe(node), 1)?.phase,
    );
    expect(phases).toEqual(['pre-prepared', 'prepared', 'executed']);
    expect(findSlot(at('predict').observe(node), 2)?.phase).toBe('pre-prepared');
    expect(findSlot(observe(node), 2)).toMatchObject({ prepares: 3, commits: 3 });
    expect(listExecutedCommands(events, node)).toEqual(['pizza', 'tea']);
  }
  expect(labels.filter((label) => label === '3')).toHaveLength(6);
  expect(labels).toEqual(expect.arrayContaining(['Client', 'Byzantine', 'tea']));
  expect(at('survives').labels).toEqual(expect.arrayContaining(['may lie', 'reports pizza']));
  expect(at('reply').labels).toContain('4 matching replies, f + 1 = 2 needed');
  expect(labels.join()).toContain('3 = pre-prepare + own prepare + 1 received');
});

testExperiment(threePhases, ({ value, result, run }) => {
  const silent = pickNodes(run.voters, value).length;
  const votes = hasNode(value, 0) ? 0 : 4 - silent;
  expect(result).toEqual({ isViolation: false, votes, isTolerated: silent <= 1, isExecuted: votes >= 3 });
  expect(new Set(run.messages('PrePrepare', 'Prepare').map(({ from }) => from)).size).toBe(votes);
  // A silent replica still replies to a client in its own tab.
  const replies = run.messages('Reply').filter(({ from, tracked }) => tracked || !run.node(from).isByzantine);
  expect(replies.filter(({ fate }) => fate === 'delivered')).toHaveLength(votes >= 3 ? votes : 0);
});
