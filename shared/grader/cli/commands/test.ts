import { watchFile } from 'node:fs';
import { createIntegerOptionParser } from '@quorate/simulator/cli/arguments.js';
import { showProgress } from '@quorate/simulator/cli/output.js';
import { Command } from 'commander';
import {
  assignmentsText,
  encodeReplayFragment,
  type Failure,
  type TestResult,
} from '../../src/assignments/index.js';
import { type Job, type JobEvent, runJob } from '../assignments/job.js';
import { getErrorMessage, loadAssignment, readProgram } from '../assignments/load.js';
import {
  assignmentArgument,
  formatEditorLink,
  languageOption,
  runsOption,
  seedOption,
  selectTests,
  stageOption,
  urlOption,
  withErrorReporting,
} from '../assignments/options.js';
import {
  formatFailedRun,
  formatScore,
  formatVerdict,
  formatViolation,
  print,
  type ReportOptions,
} from '../assignments/report.js';

type Options = Pick<Job, 'language' | 'logs' | 'runs' | 'seed'> &
  ReportOptions & {
    readonly only?: string;
    readonly stage?: string;
    readonly watch?: true;
    readonly url: string;
  };

export const testCommand = new Command('test')
  .summary('test your own protocol against an assignment')
  .description(
    'Runs the tests in order, and explains the first failure. Exits with 1 if a test fails or is inconclusive, and with 2 if the tests could not run. See docs/sdk.md.',
  )
  .addArgument(assignmentArgument)
  .argument('<file>', 'your protocol, in JavaScript or TypeScript')
  .option('-w, --watch', 'test again whenever the file changes')
  .option('--only <test>', 'run only the test with this id')
  .addOption(stageOption)
  .addOption(runsOption)
  .addOption(seedOption)
  .option('--logs', 'print what your program logs in one run of each test, even if it passes')
  .option(
    '--events <count>',
    'how many events of a failed run to print',
    createIntegerOptionParser(1, 100_000),
    12,
  )
  .option('--full', 'do not shorten long messages')
  .addOption(urlOption)
  .addOption(languageOption)
  .action(withErrorReporting(testOrWatch));

async function testOrWatch(assignment: string, file: string, given: Options): Promise<void> {
  const tests = selectTests(await loadAssignment(assignment, given.language), given).map(({ id }) => id);
  const options = { ...given, tests };
  let controller = new AbortController();
  // Polling also notices an editor that saves by replacing the file.
  if (options.watch)
    watchFile(file, { interval: 200 }, () => {
      controller.abort();
      controller = new AbortController();
      print(['', `${file} changed.`]);
      testFile(assignment, file, options, controller.signal).catch((error) =>
        print([`error: ${getErrorMessage(error)}`]),
      );
    });
  await testFile(assignment, file, options, controller.signal);
}

async function testFile(
  assignment: string,
  file: string,
  options: Options & Pick<Job, 'tests'>,
  signal: AbortSignal,
): Promise<void> {
  const source = readProgram(file);
  const loaded = await loadAssignment(assignment, options.language);
  if (signal.aborted) return;
  const replay = { assignment: loaded.id, course: 'source' in loaded ? loaded.source : undefined, source };
  const text = assignmentsText[options.language].harness;
  const formatFailure = (failure: Failure): string[] => {
    const link = formatEditorLink(options.url, encodeReplayFragment({ ...replay, spec: failure.spec }));
    return [
      // The link is long, so it comes before the explanation.
      '',
      'Step through this run in the browser, while the server is running:',
      link,
      '',
      ...formatFailedRun(failure, options, text),
      '',
      ...formatVerdict(failure, file, source, text),
    ];
  };
  let exitCode = 0;
  const onEvent = (event: JobEvent): void => {
    if (event.kind === 'progress')
      return showProgress(
        `  ${event.title}: ${event.isShrinking ? 'shrinking a failure' : `run ${event.run} of ${event.runs}`}`,
      );
    if (event.kind === 'fault') {
      exitCode = 2;
      return print([event.reason]);
    }
    if (event.kind === 'error' || event.verdict !== 'passed') exitCode = 1;
    if (event.kind === 'error') return print(formatViolation(event.violation, file, source));
    print([
      ...formatResult(event.title, event),
      ...event.logs,
      ...(event.failure ? formatFailure(event.failure) : []),
    ]);
  };
  await runJob({ ...options, assignment, source, isGrading: false }, onEvent, signal);
  if (signal.aborted) return;
  if (exitCode === 0 && options.only === undefined)
    print([
      options.stage === undefined
        ? 'All tests passed.'
        : `All tests up to the stage ${options.stage} passed.`,
    ]);
  if (options.watch) print([`Waiting for changes to ${file}. Press Ctrl+C to stop.`]);
  process.exitCode = exitCode;
}

function formatResult(title: string, result: TestResult): string[] {
  const { test, runs, scores } = result;
  switch (result.verdict) {
    case 'passed':
      return [
        `✓ ${title} (${test}): ${runs} ${runs === 1 ? 'run' : 'runs'}`,
        ...scores.map((score) => `    ${formatScore(score)}`),
      ];
    case 'failed':
      return [`✗ ${title} (${test}): failed on run ${runs}`];
    case 'inconclusive':
      return [`? ${title} (${test}): inconclusive, so it neither passed nor failed`, `    ${result.missed}`];
  }
}
