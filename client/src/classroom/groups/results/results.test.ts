import { expect, test } from 'vitest';
import { createExampleGroups } from '../../../../testing/dev/example-groups.js';
import { curriculum } from '../../../course/curriculum.js';
import { setCurriculum } from '../../curriculum.js';
import { collectResults, isQuestionClosed } from './results.js';

setCurriculum(curriculum);

test('a question stays open while one group has yet to play the round', () => {
  const groups = createExampleGroups(3, ['ada', 'jun', 'kim', 'lea'], 0);
  const isClosedFor = (count: number) =>
    collectResults({ kind: 'lab', id: 'crash-raft' }, groups.slice(0, count), (id) => id).map(
      isQuestionClosed,
    )[0];
  expect([2, 3].map(isClosedFor)).toEqual([true, false]);
});
