// @module-tag seeded

import { expect } from 'vitest';
import { testExperiment, testLesson } from '../../../../testing/lessons/test-lesson.js';
import { drawFigure, minCanvases } from '../../../figure/figure.js';
import { listExecutedCommands } from '../set-up.js';
import { drawDivergence } from './figures.js';
import { logRepair } from './lesson.js';

testLesson('a leader backs up twice, and overwrites the conflicting entry', logRepair, (at) => {
  const { first, third } = at('predict').facts;
  const listRejected = (step: 'predict' | 'conclusion') =>
    at(step)
      .notes('append-rejected')
      .flatMap(({ node, data }) => (node === third ? [data['prevLogIndex']] : []));
  expect(listRejected('predict')).toEqual([]);
  expect(listRejected('conclusion')).toEqual([3, 2]);
  expect(at('conclusion').notes('log-truncated')).toMatchObject([{ node: first, data: { from: 2 } }]);
  expect(at('conclusion').labels).toEqual(
    expect.arrayContaining([
      'rejected: no entry 3',
      'rejected: entry 2 is t1',
      'Append soup, rice after entry 1 (t1)',
      't1 tea',
    ]),
  );

  const { events } = at('conclusion');
  for (const node of [first, at('diverged').facts.second, third])
    expect(listExecutedCommands(events, node)).toEqual(['pizza', 'soup', 'rice']);
});

testExperiment(logRepair, ({ value, result, run, labels }) => {
  const isOff = value === 'off';
  expect(result.isViolation).toBe(isOff);
  expect(run.log(run.voters[0] ?? '').cells[1]).toMatchObject({
    text: isOff ? 'tea' : 'soup',
    isCommitted: true,
  });
  expect(labels.includes('state: pizza, tea, rice')).toBe(isOff);

  // The second node has crashed, which does not undo the commit.
  const areFilled = drawFigure(drawDivergence(run), minCanvases.tall).flatMap((shape) =>
    shape.type === 'text' && shape.text === 't1 pizza' ? shape.on !== undefined : [],
  );
  expect(areFilled).toEqual([true, true, true]);
  expect(labels).toContain('filled: was known committed');
});
