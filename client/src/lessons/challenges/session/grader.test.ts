import { effect } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { referenceSolutions } from '../../../../testing/challenges/solutions.js';
import { ChallengeAttempt, challenges, createChallengeSetup, formatStudentAnswer } from '../index.js';
import { ChallengeGrader } from './grader.js';
import { formatSubmissions } from './submissions-csv.js';

afterEach(() => vi.restoreAllMocks());

const challenge = 'splitVote';

/**
 * Returns the line of text that a student would submit after solving the challenge and making `extra` further
 * moves.
 */
function lineOf(name: string, extra = 0): string {
  const all: readonly string[] = createChallengeSetup(challenges[challenge], name).challenge.moves.map(
    (move) => move.name,
  );
  const moves = [...referenceSolutions[challenge], ...Array<string>(extra).fill('delayCrosswise')].map(
    (move) => all.indexOf(move),
  );
  return formatStudentAnswer({ challenge, moves, name, why: 'two of four' });
}

const gradesOf = ({ table }: ChallengeGrader) =>
  table.value.rows.map((row) => ('problem' in row ? row.problem : row.grade));

test("flags a student's answer if replaying its moves throws, and still grades the other answers", async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  vi.spyOn(ChallengeAttempt.prototype, 'makeMove').mockRejectedValueOnce(new Error('broken'));
  const grader = new ChallengeGrader();
  const unsolved = (name: string) => formatStudentAnswer({ challenge, moves: [1], name, why: 'so' });
  await grader.grade([unsolved('Ann'), 'quorate-1 7', lineOf('Zoe'), unsolved('Tom')].join('\n'));
  expect(gradesOf(grader)).toEqual(['error', 'damaged', 'solved', 'mismatch']);
  expect(warn).toHaveBeenCalledOnce();
});

test('accepts moves from an older version of Quorate, which ran challenges in a simulated room', async () => {
  const grader = new ChallengeGrader();
  await grader.grade(
    formatStudentAnswer({ challenge, moves: [1, 3, 2, 0], name: 'Zoe', why: 'two of four' }),
  );
  expect(gradesOf(grader)).toEqual(['solved']);
});

test('flags a renamed answer whose moves also solve the other student’s variant', async () => {
  const movesOf = (name: string) => /[\d.]+(?=\/)/.exec(lineOf(name))?.[0];
  const names = Array.from({ length: 200 }, (_, i) => `Student ${i}`);
  const twin = names.find((name) => movesOf(name) === movesOf('Zoe')) ?? '';
  const grader = new ChallengeGrader();
  await grader.grade([lineOf(twin), lineOf('Zoe').replace('Zoe', twin)].join('\n'));
  expect(gradesOf(grader)).toEqual(['solved', 'renamed']);
});

test('grades the student answers with the fewest moves first', async () => {
  const grader = new ChallengeGrader();
  const press = vi.spyOn(ChallengeAttempt.prototype, 'makeMove');
  const grading = grader.grade(`${lineOf('Ann', 40)}\n${lineOf('Zoe')}`);
  const first = await new Promise((resolve) =>
    effect(() => {
      if (gradesOf(grader).includes('solved')) resolve(gradesOf(grader));
    }),
  );
  expect(first).toEqual(['pending', 'solved']);
  await Promise.all([grading, grader.grade(lineOf('Zoe'))]);
  expect(gradesOf(grader)).toEqual(['solved']);
  expect(press).toHaveBeenCalledTimes(referenceSolutions[challenge].length);
});

test("accepts an answer in which a mail program has line-wrapped and Unicode-normalised the student's name", async () => {
  const grader = new ChallengeGrader();
  await grader.grade(lineOf("김민지 O'Neil").replace('민', '\n> 민').replace("'", '’').normalize('NFD'));
  expect(gradesOf(grader)).toEqual(['solved']);
});

test('exports the grades as CSV without formulas, and reports that a renamed answer does not match its name', async () => {
  const grader = new ChallengeGrader();
  const line = lineOf('김민지').replace('two of four', '=1+1, "so"');
  await grader.grade([line, line.replace('김민지', '@Tom'), 'quorate-1 7'].join('\n'));
  expect(formatSubmissions(grader.table.value.rows).slice(1)).toEqual([
    `"김민지","Split vote",1,"","'=1+1, ""so"""`,
    expect.stringContaining(`"'@Tom","Split vote",0,"This solution does not match its name.`),
    expect.stringMatching(/^"","",0,"This line is incomplete.*","quorate-1 7"$/),
  ]);
});
