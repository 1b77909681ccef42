import { pickRandom, seedRandom } from '@quorate/protocols/core';
import { createIntegerOptionParser } from '@quorate/simulator/cli/arguments.js';
import { formatMarkdownTable, saveResults, showProgress } from '@quorate/simulator/cli/output.js';
import { runInOrder } from '@quorate/simulator/cli/seed-pool.js';
import { Command } from 'commander';
import { loadCorpus } from '../../corpus/corpus.js';
import { findAssignment } from '../../src/assignments/index.js';
import { type JobEvent, runJob } from '../assignments/job.js';
import { assignmentsArgument, listCorrect, listHandwritten, type Program } from '../corpus/programs.js';

type Options = { readonly submissions: number; readonly workers: number; readonly save: boolean };

const testsHeader = ['Assignment', 'First result (s)', 'All tests (s)', 'Processor time (s)'];
const classHeader = ['Raft submissions', 'Threads', 'Time (s)'];

export const graderCommand = new Command('grader')
  .summary("measure how long the assignments' tests and the grading of a class take")
  .description(
    'Tests each reference solution on one thread, and then grades Raft submissions; see docs/benchmarks.md.',
  )
  .addArgument(assignmentsArgument)
  .option('--submissions <n>', 'the number of Raft submissions', createIntegerOptionParser(0, 10_000), 100)
  .option('--workers <n>', 'the number of threads that grade them', createIntegerOptionParser(1, 256), 2)
  .option('--save', 'save the results in docs/results.json', false)
  .action(runBenchmark);

async function runBenchmark(ids: readonly string[], { submissions, workers, save }: Options): Promise<void> {
  const report = (name: string, header: string[], rows: string[][]): void => {
    showProgress('');
    console.log(`${formatMarkdownTable(header, rows)}\n`);
    if (save) saveResults({ [name]: [header, ...rows] });
  };
  const rows: string[][] = [];
  for (const program of ids.flatMap((id) => listCorrect(id, { correct: {} }))) {
    showProgress(program.assignment);
    const start = process.cpuUsage();
    const timesMs = await timeTests(program, false);
    const { user, system } = process.cpuUsage(start);
    const cells = [Math.min(...timesMs), Math.max(...timesMs), (user + system) / 1_000];
    rows.push([program.assignment, ...cells.map(formatSeconds)]);
  }
  report('assignments', testsHeader, rows);
  if (submissions === 0) return;
  const elapsedMs = await timeGrading(submissions, workers);
  report('grading', classHeader, [[String(submissions), String(workers), formatSeconds(elapsedMs)]]);
}

/** Tests a program on a new thread, as `test` and `grade` do. Returns the milliseconds until each result. */
async function timeTests({ assignment, source, kind, name }: Program, isGrading: boolean): Promise<number[]> {
  const tests = findAssignment(assignment, 'en')?.tests.map(({ id }) => id) ?? [];
  const startMs = performance.now();
  const timesMs: number[] = [];
  const onEvent = (event: JobEvent): void => {
    if (event.kind === 'result' && (kind !== 'correct' || event.verdict === 'passed'))
      timesMs.push(performance.now() - startMs);
  };
  await runJob(
    { assignment, language: 'en', source, isGrading, tests, runs: 1 },
    onEvent,
    new AbortController().signal,
  );
  if (timesMs.length < tests.length) throw new Error(`${assignment}: "${name}" did not complete the tests`);
  return timesMs;
}

/** Grades a sample of the Raft corpus in which every second program is correct. Returns the milliseconds taken. */
async function timeGrading(count: number, workers: number): Promise<number> {
  const corpus = await loadCorpus('raft');
  const [correct, wrong] = [listCorrect('raft', corpus), listHandwritten('raft', corpus)];
  const random = seedRandom(1);
  const programs = Array.from({ length: count }, (_, i) => pickRandom(random, i % 2 === 0 ? correct : wrong));
  const runners = Array.from({ length: workers }, () => (program: Program) => timeTests(program, true));
  const startMs = performance.now();
  let doneCount = 0;
  for await (const _ of runInOrder(programs, runners)) showProgress(`${++doneCount} of ${count} submissions`);
  return performance.now() - startMs;
}

function formatSeconds(ms: number): string {
  return (ms / 1_000).toFixed(1);
}
