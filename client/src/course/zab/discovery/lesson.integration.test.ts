// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { zabDiscovery } from './lesson.js';

testLesson('nodes that have accepted a new epoch reject older ones', zabDiscovery, (at) => {
  const { former, elected, follower } = at('predict').facts;
  const nodes = [former, elected, follower];
  const getEpochs = (step: 'delayed' | 'newEpoch') => nodes.map((node) => at(step).observe(node)?.epoch);
  expect(getEpochs('delayed')).toEqual([1, 1, 1]);
  expect(at('newEpoch').observe(elected)?.role).toBe('prospective-leader');
  expect(getEpochs('newEpoch')).toEqual([1, 2, 2]);
  expect(at('newEpoch').labels).toEqual(expect.arrayContaining(['last epoch 1', 'new epoch 2', 'epoch 2']));

  const report = at('report').events.findLast(
    (event) => event.type === 'delivered' && event.info.kind === 'AckEpoch',
  );
  // Both have accepted epoch 2, but the epoch that ranks a history is the one in which it was synchronized.
  expect(report).toMatchObject({ from: follower, info: { summary: { currentEpoch: 1, last: '(1, 1)' } } });
  for (const node of [elected, follower])
    expect(at('newEpoch').observe(node)?.detail).toMatchObject({ currentEpoch: 1, lastZxid: '(1, 1)' });
  expect(at('report').labels).toEqual(
    expect.arrayContaining(['synchronized in epoch 1', 'last zxid (1, 1)', 'keeps own history']),
  );
  expect(at('predict').labels).toEqual(expect.arrayContaining(['epoch 1', 'epoch 2', 'old leader']));
  expect(at('predict').observe(former)?.role).toBe('leading');
  expect(at('predict').labels.join()).not.toContain('reject');

  const countReceivers = (step: 'predict' | 'rejected') =>
    at(step).events.filter(
      (event) =>
        event.type === 'delivered' && event.info.kind === 'Propose' && event.info.summary['index'] === 2,
    ).length;
  expect([countReceivers('predict'), countReceivers('rejected')]).toEqual([0, 2]);
  expect(at('rejected').labels).toEqual(
    expect.arrayContaining(['epoch 2', 'PROPOSAL tea', '1 < 2: reject', '1 ACK, needs 2']),
  );

  const { observe } = at('rejected');
  expect(nodes.map((node) => observe(node)?.lastIndex)).toEqual([2, 1, 1]);
  expect(observe(former)).toMatchObject({ role: 'leading', commitIndex: 1 });
});

testExperiment(zabDiscovery, ({ value, result, run, labels }) => {
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(labels.includes('4. delete tea')).toBe(isOff);
  expect(labels).toContain(isOff ? '1 < 2, but accepts' : '1 < 2: reject');
  expect(run.messages('ClientResponses').filter(({ answer }) => answer === 'yes')).toHaveLength(
    isOff ? 2 : 1,
  );
  expect(run.notes('history-truncated').map(({ data }) => data['last'])).toEqual(isOff ? ['(1, 2)'] : []);
});
