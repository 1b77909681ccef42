import { watchFile } from 'node:fs';
import { Command } from 'commander';
import { assignmentsText, encodeReplayFragment, type Failure } from '../../src/assignments/index.js';
import { createIntegerOptionParser } from '../arguments.js';
import { type Job, type JobEvent, runJob } from '../assignments/job.js';
import {
  assignmentArgument,
  builtInIds,
  getErrorMessage,
  languageOption,
  loadAssignment,
  readProgram,
  resolveUserPath,
  withErrorReporting,
} from '../assignments/load.js';
import { formatFailedRun, formatScore, formatViolation, sanitise } from '../assignments/report.js';
import { showProgress } from '../output.js';

type Options = Pick<Job, 'language' | 'only' | 'runs' | 'seed'> & {
  readonly watch?: true;
  readonly events: number;
  readonly url: string;
};

export const testCommand = new Command('test')
  .summary('test your own protocol against an assignment')
  .description(
    'Runs the tests in order, and explains the first failure. Exits with 1 if a test fails. See docs/sdk.md.',
  )
  .addArgument(assignmentArgument)
  .argument('<file>', 'your protocol, in JavaScript or TypeScript')
  .option('-w, --watch', 'test again whenever the file changes')
  .option('--only <test>', 'run only the test with this id')
  .option('--runs <count>', 'the number of runs per test', createIntegerOptionParser(1, 100_000))
  .option('--seed <phrase>', 'derive other seeds from this phrase')
  .option(
    '--events <count>',
    'how many events of a failed run to print',
    createIntegerOptionParser(1, 100_000),
    12,
  )
  .option('--url <url>', 'the Quorate server for replay links', 'http://localhost:3000')
  .addOption(languageOption)
  .action(withErrorReporting(testOrWatch));

async function testOrWatch(assignment: string, file: string, options: Options): Promise<void> {
  const ids = (await loadAssignment(assignment, options.language)).tests.map(({ id }) => id);
  if (options.only !== undefined && !ids.includes(options.only))
    throw new Error(`--only must be one of ${ids.join(', ')}.`);
  let controller = new AbortController();
  // Polling also notices an editor that saves by replacing the file.
  if (options.watch)
    watchFile(resolveUserPath(file), { interval: 200 }, () => {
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
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const source = readProgram(resolveUserPath(file));
  const formatFailure = (failure: Failure): string[] => {
    const link = `${options.url.replace(/\/$/, '')}/editor/${encodeReplayFragment({ assignment, source, spec: failure.spec })}`;
    return [
      // The editor has only the built-in assignments. The link is long, so it comes before the explanation.
      ...(builtInIds.includes(assignment)
        ? ['', 'Step through this run in the browser, while the server is running:', link]
        : []),
      '',
      ...formatFailedRun(failure, options.events, assignmentsText[options.language].harness),
      '',
      ...formatViolation(failure.violation, file, source),
    ];
  };
  let hasFailed = false;
  const onEvent = (event: JobEvent): void => {
    if (event.kind === 'progress')
      return showProgress(
        `  ${event.title}: ${event.isShrinking ? 'shrinking a failure' : `run ${event.run} of ${event.runs}`}`,
      );
    hasFailed ||= event.kind === 'error' || event.failure !== null;
    if (event.kind === 'error') return print(formatViolation(event.violation, file, source));
    const { title, test, runs, scores, failure } = event;
    if (failure !== null)
      return print([`✗ ${title} (${test}): failed on run ${runs}`, ...formatFailure(failure)]);
    print([
      `✓ ${title}: ${runs} ${runs === 1 ? 'run' : 'runs'}`,
      ...scores.map((score) => `    ${formatScore(score)}`),
    ]);
  };
  await runJob({ ...options, assignment, source, isGrading: false }, onEvent, signal);
  if (signal.aborted) return;
  if (!hasFailed && options.only === undefined) print(['All tests passed.']);
  if (options.watch) print([`Waiting for changes to ${file}. Press Ctrl+C to stop.`]);
  process.exitCode = hasFailed ? 1 : 0;
}

function print(lines: readonly string[]): void {
  showProgress('');
  console.log(lines.map(sanitise).join('\n'));
}
