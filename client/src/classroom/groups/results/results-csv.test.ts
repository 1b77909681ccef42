import { expect, test } from 'vitest';
import { createExampleGroups } from '../../../../testing/dev/example-groups.js';
import { curriculum } from '../../../course/curriculum.js';
import { setCurriculum } from '../../curriculum.js';
import { loadQuestions } from './results.js';
import { formatGroupResults } from './results-csv.js';

setCurriculum(curriculum);

const date = new Date(2026, 2, 5);
const members = ['ada-id', 'jun-id', 'kim-id', 'lea-id'];

test('lists each group’s predictions and outcome for a round of a lab', () => {
  const lines = formatGroupResults(
    { kind: 'lab', id: 'crash-raft' },
    createExampleGroups(3, members, 0),
    date,
  );
  const rows = lines.map((line) => line.replaceAll('"', '').split(','));
  const correct = rows.filter((row) => row[2] === 'Round 1' && row[6] === 'true');
  expect(correct.map((row) => row.slice(4).join())).toEqual([
    '1,It goes to the leader first,true,2,Both commands committed',
    '2,It goes to the leader first,true,1,Both commands committed',
    '3,It goes to the leader first,true,0,',
  ]);
});

test('lists a lesson’s question once a group has reached it', async () => {
  const activity = { kind: 'lesson', id: 'leader-election' } as const;
  await loadQuestions(activity);
  const answers = [{ question: 'lesson/4', respondents: members, choices: members.map(() => 'early') }];
  const listCorrectRows = (step: number) => {
    const lesson = { revision: 1, move: 0, step, furthestStep: step, view: null };
    const groups = createExampleGroups(1, members, 0).map(({ report, ...group }) => ({
      ...group,
      report: report && { ...report, lab: null, lesson, answers: step < 4 ? [] : answers },
    }));
    const lines = formatGroupResults(activity, groups, date);
    return lines.filter((line) => line.includes(',true,')).map((line) => line.replaceAll('"', ''));
  };
  const row =
    '2026-03-05,Leader election,Step 4,If Node 3 crashes now, who becomes the leader?,1,Only Node 2,true,4,';
  expect([3, 4, 5].map(listCorrectRows)).toEqual([[], [row], [`${row}Has seen the answer`]]);
});
