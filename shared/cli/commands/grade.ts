import { appendFileSync, lstatSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { Command, Option } from 'commander';
import type { TestResult } from '../../src/assignments/index.js';
import { quoteCsvField } from '../../src/core/index.js';
import { createIntegerOptionParser } from '../arguments.js';
import { type Job, type JobEvent, runJob } from '../assignments/job.js';
import {
  assignmentArgument,
  getErrorMessage,
  languageOption,
  loadAssignment,
  readProgram,
  resolveUserPath,
  withErrorReporting,
} from '../assignments/load.js';
import { formatScore, sanitise } from '../assignments/report.js';
import { runInOrder } from '../seed-pool.js';

type Options = Pick<Job, 'language' | 'runs' | 'seed'> & {
  readonly output: string;
  readonly timeLimit: number;
  readonly workers: number;
};

/**
 * A student's program file to grade. If `error` is set, `file` is instead a subfolder that could not be
 * listed.
 */
type Submission = { readonly file: string; readonly error?: unknown };

/**
 * The test results of one submission. `problem` describes the first failure, and is empty if there was none.
 */
type Grade = { readonly file: string; readonly results: TestResult[]; problem: string };

export const gradeCommand = new Command('grade')
  .summary('grade a folder of submissions into a CSV file')
  .description(
    'Runs every test on each .js, .mjs and .ts file in the folder and its subfolders. A submission that hangs or ' +
      'crashes affects only its own row. The reference solutions are public. See docs/sdk.md.',
  )
  .addArgument(assignmentArgument)
  .argument('<folder>', 'the submissions')
  .option('-o, --output <file>', 'the CSV file to write', 'grades.csv')
  .option('--seed <phrase>', 'derive private seeds from this phrase')
  .option('--runs <count>', 'the number of runs per test', createIntegerOptionParser(1, 100_000))
  .option(
    '--time-limit <seconds>',
    'the time limit per submission',
    createIntegerOptionParser(1, 86_400),
    180,
  )
  .addOption(
    new Option('--workers <count>', 'how many submissions to test at once')
      .argParser(createIntegerOptionParser(1, 64))
      .default(Math.min(4, availableParallelism()), 'one per core, at most 4'),
  )
  .addOption(languageOption)
  .action(withErrorReporting(gradeFolder));

async function gradeFolder(assignment: string, folder: string, options: Options): Promise<void> {
  const ids = (await loadAssignment(assignment, options.language)).tests.map(({ id }) => id);
  const root = resolveUserPath(folder);
  if (!statSync(root, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`there is no folder ${root}`);
  const files = listSubmissions(root, '').sort((a, b) => (a.file < b.file ? -1 : 1));
  if (files.length === 0) throw new Error(`${folder} contains no .js, .mjs or .ts files.`);
  const output = resolveUserPath(options.output);
  // Excel needs the byte order mark to read UTF-8.
  writeFileSync(
    output,
    `\uFEFF${formatCsvRow(['submission', 'passed', 'total', ...ids, 'scores', 'first failure'])}`,
  );
  const runners = Array.from(
    { length: options.workers },
    () => (submission: Submission) => gradeFile(assignment, root, submission, options),
  );
  for await (const { file, results, problem } of runInOrder(files, runners)) {
    const verdicts = ids.map((_, i) =>
      results[i] === undefined ? 'not run' : results[i].failure ? 'fail' : 'pass',
    );
    const passed = verdicts.filter((verdict) => verdict === 'pass').length;
    const scores = results.flatMap((result) => result.scores.map(formatScore)).join('; ');
    appendFileSync(output, formatCsvRow([file, passed, ids.length, ...verdicts, scores, problem]));
    console.log(sanitise(`${passed}/${ids.length}  ${file}`));
  }
  console.log(`Wrote ${options.output}.`);
}

/** Lists the programs below `root`, without following links to folders. */
function listSubmissions(root: string, folder: string): Submission[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    if (entry.name.startsWith('.') || entry.name === 'node_modules') return [];
    const file = path.posix.join(folder, entry.name);
    if (!entry.isDirectory()) return /\.(m?js|ts)$/i.test(file) ? [{ file }] : [];
    try {
      return listSubmissions(root, file);
    } catch (error) {
      return [{ file, error }];
    }
  });
}

async function gradeFile(
  assignment: string,
  root: string,
  submission: Submission,
  options: Options,
): Promise<Grade> {
  const { file } = submission;
  const grade: Grade = { file, results: [], problem: '' };
  const onEvent = (event: JobEvent): void => {
    if (event.kind === 'progress') return;
    if (event.kind === 'result') grade.results.push(event);
    const violation = event.kind === 'error' ? event.violation : event.failure?.violation;
    if (violation !== undefined) grade.problem ||= `${violation.title}: ${violation.explanation}`;
  };
  try {
    if ('error' in submission) throw submission.error;
    // A link could point at a classmate's submission.
    if (lstatSync(path.join(root, file)).isSymbolicLink()) throw new Error('the file is a symbolic link');
    const source = readProgram(path.join(root, file));
    const signal = AbortSignal.timeout(options.timeLimit * 1_000);
    await runJob({ ...options, assignment, source, isGrading: true }, onEvent, signal);
    if (signal.aborted)
      grade.problem = `Stopped after ${options.timeLimit} s (--time-limit). ${grade.problem}`.trim();
  } catch (error) {
    grade.problem = `Not tested: ${getErrorMessage(error)}.`;
  }
  return grade;
}

function formatCsvRow(cells: readonly (string | number)[]): string {
  return `${cells.map((cell) => (typeof cell === 'number' ? cell : quoteCsvField(cell))).join(',')}\r\n`;
}
