// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { zabSynchronization } from './lesson.js';

testLesson('a new ZAB leader synchronizes followers with DIFF, TRUNC and SNAP', zabSynchronization, (at) => {
  const { leader, behind } = at('diff').facts;
  const { former } = at('crash').facts;
  const getLastZxids = (step: 'crash' | 'predict' | 'trunc' | 'conclusion') =>
    [former, leader, behind].map((node) => at(step).observe(node)?.detail['lastZxid']);
  const findLastSynchronization = (step: 'diff' | 'trunc' | 'conclusion') =>
    at(step).notes('synchronizes').at(-1)?.data;

  expect(getLastZxids('crash')).toEqual(['(1, 2)', '(1, 1)', '(0, 0)']);
  expect(findLastSynchronization('diff')).toMatchObject({ to: behind, mode: 'DIFF', lacks: 1 });
  expect(at('diff').observe(leader)?.detail['phase']).toBe('synchronization');
  expect(at('established').observe(leader)).toMatchObject({ role: 'leading', epoch: 2 });
  expect(at('crash').labels).toContain('COMMIT pizza');
  expect(at('established').labels).toContain('COMMIT soup');

  expect(getLastZxids('predict')).toEqual(['(1, 2)', '(2, 1)', '(2, 1)']);
  expect(findLastSynchronization('trunc')).toMatchObject({ to: former, mode: 'TRUNC', keep: '(1, 1)' });
  expect(getLastZxids('trunc')).toEqual(Array(3).fill('(2, 1)'));
  expect(at('trunc').labels).toEqual(
    expect.arrayContaining(['ACK-E last (1, 2)', 'TRUNC (1, 1)', 'tea', '(2, 1) soup']),
  );

  expect(findLastSynchronization('conclusion')).toMatchObject({ to: behind, mode: 'SNAP' });
  expect(at('conclusion').labels).toEqual(
    expect.arrayContaining(['PROPOSAL kimbap', 'ACK kimbap', 'COMMIT kimbap', 'SNAP (2, 2)']),
  );
  expect(getLastZxids('conclusion')).toEqual(Array(3).fill('(2, 2)'));
});

testExperiment(zabSynchronization, ({ value, result, run, labels }) => {
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(run.notes('committed')[0]?.data).toMatchObject({ term: 1, last: 1 });
  expect(run.notes('history-truncated').map(({ data }) => data['last'])).toEqual(isOff ? ['(1, 1)'] : []);
  expect(labels).toContain(isOff ? 'TRUNC (0, 0)' : 'DIFF');
});
