// @module-tag seeded

import { expect, it } from 'vitest';
import { traceRun } from '../../../../testing/lessons/check-figure.js';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { PlaybackClock } from '../../../activities/lesson/playback-clock.js';
import { Stage } from '../../../activities/stage/stage.js';
import { SimulatedCluster } from '../../../cluster/simulated/simulated-cluster.js';
import { createLinkCutFaults } from '../../../cluster/state/faults/partition-faults.js';
import { createExampleNodes } from '../../../workbench/setup/example-nodes.js';
import { commit, createExamplePutCommand, startZab, untilApplied } from '../set-up.js';
import { zabSynchronization } from './lesson.js';

testLesson('a new ZAB leader synchronizes followers with DIFF and TRUNC', zabSynchronization, (at) => {
  const { leader, behind } = at('diff').facts;
  const { former } = at('crash').facts;
  const getLastZxids = (step: 'crash' | 'predict' | 'trunc') =>
    [former, leader, behind].map((node) => at(step).observe(node)?.detail['lastZxid']);
  const findLastSynchronization = (step: 'diff' | 'trunc') => at(step).notes('synchronizes').at(-1)?.data;

  expect(getLastZxids('crash')).toEqual(['(1, 2)', '(1, 1)', '(0, 0)']);
  expect(findLastSynchronization('diff')).toMatchObject({ to: behind, mode: 'DIFF', lacks: 1 });
  expect(at('diff').observe(leader)?.detail['phase']).toBe('synchronization');
  expect(at('established').observe(leader)).toMatchObject({ role: 'leading', epoch: 2 });
  expect(at('crash').labels).toContain('COMMIT pizza');
  expect(at('established').labels).toContain('COMMIT soup');

  expect(getLastZxids('predict')).toEqual(['(1, 2)', '(2, 1)', '(2, 1)']);
  expect(at('predict').labels).toEqual(expect.arrayContaining(['tea', 'proposed (2, 1) soup', '?']));
  expect(at('predict').labels).not.toContain('soup');
  expect(findLastSynchronization('trunc')).toMatchObject({ to: former, mode: 'TRUNC', keep: '(1, 1)' });
  expect(getLastZxids('trunc')).toEqual(Array(3).fill('(2, 1)'));
  expect(at('trunc').labels).toEqual(
    expect.arrayContaining(['ACK-E last (1, 2)', 'TRUNC (1, 1)', 'tea', '(2, 1) soup']),
  );
});

it('a leader whose log no longer has what a follower lacks sends SNAP', async () => {
  const cluster = new SimulatedCluster(createExampleNodes(3));
  const stage = new Stage(cluster, new PlaybackClock(cluster));
  const options = { snapshotEveryTransactions: 1, snapshotTrailingTransactions: 0 };
  const [leader, other, behind] = await startZab(stage, 3, options);
  await stage.setFaults(createLinkCutFaults([behind], [leader, other]));
  const index = await commit(stage, leader, createExamplePutCommand('lunch', 'pizza'), [leader, other]);
  await stage.until(
    () => stage.observe(leader)?.firstIndex === index + 1 && stage.observe(behind)?.role === 'looking',
  );
  await stage.setFaults([]);
  await untilApplied(stage, [behind], index);

  expect(traceRun(cluster).notes('synchronizes').at(-1)?.data).toMatchObject({ to: behind, mode: 'SNAP' });
  expect(stage.observe(behind)?.detail['lastZxid']).toBe('(1, 1)');
});

testExperiment(zabSynchronization, ({ value, result, run, labels }) => {
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(run.notes('committed')[0]?.data).toMatchObject({ term: 1, last: 1 });
  expect(run.notes('history-truncated').map(({ data }) => data['last'])).toEqual(isOff ? ['(1, 1)'] : []);
  expect(labels).toContain(isOff ? 'TRUNC (0, 0)' : 'DIFF');
});
