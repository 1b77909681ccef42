import { hasNode, pickNodes } from '../../../activities/lesson/node-set.js';
// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { networkPartition } from './lesson.js';

testLesson('the entry of a leader in a minority is overwritten', networkPartition, (at) => {
  const { oldLeader, newLeader, tea } = at('predict').facts;
  expect(at('predict').observe(newLeader)).toMatchObject({ role: 'leader', epoch: 2, commitIndex: 1 });
  expect(at('predict').observe(oldLeader)).toMatchObject({
    role: 'leader',
    epoch: 1,
    lastIndex: 1,
    commitIndex: 0,
  });
  expect(at('predict').notes('log-truncated')).toEqual([]);

  const { notes, observe, labels } = at('overwritten');
  expect(notes('log-truncated')).toMatchObject([{ node: oldLeader, data: { from: 1 } }]);
  expect(observe(oldLeader)).toMatchObject({ role: 'follower', lastIndex: 1 });
  expect(labels.filter((label) => /^t\d/.test(label))).toEqual(['t2 soup', 't1 tea', 't2 soup', 't2 soup']);
  expect(labels).toEqual(expect.arrayContaining(['partition healed', 'AppendEntries', 'OK']));

  const { events, safety } = at('conclusion');
  const appliedAt = events.flatMap((event) =>
    event.type === 'delivery' && event.preview === tea ? event.sequence : [],
  );
  expect(appliedAt).toEqual([2, 2, 2]);
  expect(new Set(safety?.invariants.map(({ verdict }) => verdict))).toEqual(new Set(['holds']));
});

testExperiment(networkPartition, ({ value, result, run }) => {
  const answered = ['tea', 'soup'].filter(
    (_, i) => run.getClientExchange(run.voters[i] ?? '')[1]?.fate === 'delivered',
  );
  const hasMajority = pickNodes(run.voters, value).length < 2;
  expect(answered).toEqual(['tea', 'soup'].filter((_, i) => hasMajority && !hasNode(value, i)));
  expect(result.committed).toEqual(answered);
});
