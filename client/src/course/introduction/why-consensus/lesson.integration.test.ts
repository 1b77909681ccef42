// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { keepFirst } from '../../../figure/traced-messages.js';
import { listDeliveries } from '../../broadcast/set-up.js';
import { whyConsensus } from './lesson.js';

testLesson(
  'replicas diverge without consensus, and apply writes in one order with it',
  whyConsensus,
  (at) => {
    const listOrders = (step: Parameters<typeof at>[0], ...nodes: readonly string[]) =>
      nodes.map((node) => listDeliveries(at(step).events, node).join(' '));
    const { left, right } = at('predict').facts;
    expect(listOrders('predict', left, right)).toEqual(['pizza tea', 'pizza soup']);
    expect(listOrders('diverged', left, right)).toEqual(['pizza tea soup', 'pizza soup tea']);
    expect(at('diverged').labels).toEqual(expect.arrayContaining(['write tea', 'write soup', 'disagrees']));

    const { leader, crashed, slow } = at('silence').facts;
    expect([crashed, slow]).toEqual([left, right]);
    for (const step of ['consensus', 'silence'] as const)
      expect(listOrders(step, leader, left, right)).toEqual(Array(3).fill('tea soup'));
    expect(at('silence').labels.filter((label) => label.endsWith('no reply'))).toHaveLength(2);
    expect(listOrders('majority', leader, slow)).toEqual(Array(2).fill('tea soup pizza'));
    expect(at('majority').labels).toEqual(expect.arrayContaining(['2 copies', 'OK']));
  },
);

testExperiment(whyConsensus, ({ value, result, run, labels }) => {
  const [left, right] = run.voters.slice(1, 3).map((node) => listDeliveries(run.events, node).at(-1));
  expect(`${left} ${right}`).toBe(
    {
      'direct-clientA': 'tea tea',
      'direct-crossing': 'soup tea',
      'consensus-clientA': 'tea tea',
      'consensus-crossing': 'soup soup',
    }[value],
  );
  expect(result).toMatchObject({ left, right, isViolation: left !== right });
  expect(labels.includes('disagrees')).toBe(left !== right);
  if (value !== 'consensus-crossing') return;
  // As without consensus, tea is late at the right replica and soup at the left one.
  const findLateReceiver = (index: number) =>
    keepFirst(
      run
        .messages('AppendEntries')
        .filter(({ entries, summary }) => entries > 0 && summary['prevLogIndex'] === index - 1),
    )
      .toSorted((a, b) => Number(a.tracked?.endMs) - Number(b.tracked?.endMs))
      .at(-1)?.to;
  expect([2, 3].map(findLateReceiver)).toEqual([run.voters[2], run.voters[1]]);
  expect(labels.filter((label) => label === '(late)')).toHaveLength(2);
});
