import { expect, test } from 'vitest';
import { createExampleGroups } from '../../../../testing/dev/example-groups.js';
import { curriculum } from '../../../course/curriculum.js';
import { setCurriculum } from '../../curriculum.js';
import { isQuestionClosed } from './results.js';

setCurriculum(curriculum);

test('a question stays open while one group has yet to play the round', () => {
  const groups = createExampleGroups(3, ['ada', 'jun', 'kim', 'lea'], 0);
  const isClosedFor = (count: number) =>
    isQuestionClosed({ kind: 'lab', id: 'crash-raft' }, groups.slice(0, count), 1);
  expect([2, 3].map(isClosedFor)).toEqual([true, false]);
});
