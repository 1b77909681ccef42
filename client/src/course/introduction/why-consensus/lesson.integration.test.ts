// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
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
  const [left, right] = run.voters.slice(1, 3).map((node) => run.eventsOf('delivery', node).at(-1)?.preview);
  expect(`${left} ${right}`).toBe(
    { clientA: 'tea tea', clientB: 'soup soup', near: 'tea soup', far: 'soup tea' }[value],
  );
  expect(result).toEqual({ left, right, isViolation: left !== right });
  expect(labels.includes('disagrees')).toBe(left !== right);
});
