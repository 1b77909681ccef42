// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { zabDiscovery } from './lesson.js';

testLesson('nodes that have accepted a new epoch reject older ones', zabDiscovery, (at) => {
  const { former, elected, follower } = at('predict').facts;
  const nodes = [former, elected, follower];
  expect(nodes.map((node) => at('newEpoch').observe(node)?.epoch)).toEqual([1, 2, 2]);
  expect(at('report').labels).toEqual(
    expect.arrayContaining([
      'CEPOCH 1',
      'ACK-E zxid (0, 0)',
      'last synchronized epoch: 1 vs 1',
      expect.stringMatching(/^tied, so last zxid: .+ \(0, 0\) vs .+ \(1, 1\)$/),
    ]),
  );
  expect(at('report').labels).toContain('accepted epoch 2');

  const countReceivers = (step: 'predict' | 'rejected') =>
    at(step).events.filter(
      (event) =>
        event.type === 'delivered' && event.info.kind === 'Propose' && event.info.summary['index'] === 2,
    ).length;
  expect([countReceivers('predict'), countReceivers('rejected')]).toEqual([0, 2]);
  expect(at('rejected').labels).toEqual(
    expect.arrayContaining(['NEWEPOCH 2', 'PROPOSAL (1, 2) tea', '1 < 2: reject', '1 ACK, needs 2']),
  );

  const { observe } = at('rejected');
  expect(nodes.map((node) => observe(node)?.lastIndex)).toEqual([2, 1, 0]);
  expect(observe(former)).toMatchObject({ role: 'leading', commitIndex: 1 });
});

testExperiment(zabDiscovery, ({ value, result, run, labels }) => {
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(labels.includes('delete tea')).toBe(isOff);
  expect(run.messages('ClientResponses').filter(({ answer }) => answer === 'yes')).toHaveLength(
    isOff ? 2 : 1,
  );
  expect(run.notes('history-truncated').map(({ data }) => data['last'])).toEqual(isOff ? ['(1, 2)'] : []);
});
