// The searches of a sweep. Every job is a process, which prints a line `repeat: COMMAND` for each failure that it can
// reproduce more quickly than by running again as a whole.
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { bundleClient } from '../build.mjs';
import {
  logToStderr,
  readJsonIfValid,
  repositoryRoot,
  runPackageCommand,
  runProgram,
  ToolError,
} from '../process.mjs';
import { ensureBrowser } from '../setup.mjs';
import { createSweepEnvironment, escapeTestName, formatTestCommand } from './commands.mjs';

/** @typedef {import('./schedule.mjs').Target} Target */
/** @typedef {import('../process.mjs').RunOptions} RunOptions */

/** The finite searches come first, because they can end early and leave time to the others. */
export const searchDescriptions = {
  mutants: 'deliberate bugs in the protocols, the failure detector and the room, each once',
  byzantine: 'every combination of choices of one PBFT replica that is played by hand, each once',
  corpus: "each assignment's tests on correct and wrong solutions, with the detection rate",
  simulator: 'every protocol and the failure detector, under random faults',
  checkpoints: 'every protocol, rewound to checkpoints',
  rooms: 'the room fuzzer',
  lessons: 'every lesson, with accidents and pranks',
  labs: 'every lab, with accidents and wrong moves, checked against what really happened',
  tables: 'a free table, at which people come, go and press buttons in any order',
  bytes: 'the byte fuzzer',
  unit: 'the seeded unit tests',
  browser: 'the browser tests tagged @sweep',
};

const finiteSearches = ['mutants', 'byzantine', 'corpus'];
const byzantineTest = 'client/src/course/pbft/break-pbft/slot/contested-slot.sweep.test.ts';
const labsTest = 'client/testing/lab-fuzzer/lab-fuzzer.sweep.test.ts';
const tablesTest = 'client/testing/table-fuzzer/table-fuzzer.sweep.test.ts';
const lessonsTest = 'client/testing/lesson-fuzzer/lesson-fuzzer.sweep.test.ts';

/** Keeps the output of failed and interrupted jobs, and the traces of failed browser tests. */
const logFolder = path.join(repositoryRoot, '.cache', 'sweep');

/**
 * Builds what a search needs, and lists its targets. Throws a `ToolError` if it has none.
 * @param {string} name a key of `searchDescriptions`
 * @param {number} seed
 * @param {number} workers
 * @returns {Promise<import('./schedule.mjs').Search>}
 */
export async function prepareSearch(name, seed, workers) {
  mkdirSync(logFolder, { recursive: true });
  const targets = await listTargets(name, seed);
  if (targets.length === 0) throw new ToolError(`the search "${name}" has nothing to run`);
  // Two rooms of real tabs would slow each other down.
  return {
    name,
    targets,
    workers: name === 'browser' ? 1 : workers,
    repeats: !finiteSearches.includes(name),
  };
}

/**
 * @param {string} search
 * @param {number} seed
 * @returns {Promise<Target[]>}
 */
async function listTargets(search, seed) {
  if (search === 'unit') return listUnitTargets(seed);
  if (search === 'byzantine')
    return [0, 1, 2, 3].map((i) => createVitestTarget(`replica ${i}`, [byzantineTest, '-t', `replica ${i}`]));
  // A job takes every tenth case, so that it can finish in a short sweep and a failure holds up few other cases.
  if (search === 'lessons')
    return Array.from({ length: 10 }, (_, digit) =>
      createVitestTarget(`cases ending in ${digit}`, [lessonsTest, '-t', `${digit}:`]),
    );
  if (search === 'labs')
    return [0, 1, 2, 3, 4].map((i) => createVitestTarget(`share ${i}`, [labsTest, '-t', `share ${i}:`]));
  if (search === 'tables')
    return [0, 1].map((i) => createVitestTarget(`share ${i}`, [tablesTest, '-t', `share ${i}:`]));
  if (search === 'browser') return listBrowserTargets(seed);
  // A static import would fail before `shared` has been compiled.
  if (search === 'corpus') {
    const { listAssignments } = await import('@quorate/grader/assignments');
    return listAssignments('en').map(({ id }) =>
      createCliTarget('grader', id, (jobSeed) => `corpus ${id} --seed ${jobSeed} --workers 1`),
    );
  }
  const { cliSearches } = await import('@quorate/simulator/cli/searches.js');
  const targets = new Map(Object.entries(cliSearches)).get(search) ?? [];
  return targets.map(({ name, formatCommand }) => createCliTarget('simulator', name, formatCommand));
}

/**
 * @param {'simulator' | 'grader'} program
 * @param {string} name
 * @param {(seed: number) => string} formatCommand returns the subcommand and its options, separated by spaces
 * @returns {Target}
 */
function createCliTarget(program, name, formatCommand) {
  return {
    name,
    run: (seed, timeLimitMs) => {
      const args = formatCommand(seed).split(' ');
      const [script, ...options] = program === 'grader' ? ['cli', ...args] : args;
      const log = path.join(logFolder, `${args[0]}-${seed}.log`);
      return runJob(`npm run ${script} -- ${options.join(' ')}`, log, (output) =>
        runProgram(process.execPath, [`shared/${program}/dist/cli/main.js`, ...args], {
          output,
          timeLimitMs,
        }),
      );
    },
  };
}

/**
 * @param {number} seed
 * @returns {Promise<Target[]>}
 */
async function listUnitTargets(seed) {
  const list = path.join(logFolder, 'unit.json');
  const args = ['list', '--tags-filter=seeded', `--json=${list}`];
  const code = await runPackageCommand('vitest', 'vitest', args, { env: createSweepEnvironment(seed) });
  if (code !== 0) throw new ToolError('the seeded unit tests could not be listed: see above');
  /** @type {readonly { file: string }[]} */
  const entries = readJsonIfValid(list) ?? [];
  const files = entries.map(({ file }) => path.relative(repositoryRoot, file).replaceAll(path.sep, '/'));
  return [...new Set(files)].sort().map((file) => createVitestTarget(file, [file]));
}

/**
 * @param {string} name
 * @param {readonly string[]} filters the arguments that select the tests
 * @returns {Target}
 */
function createVitestTarget(name, filters) {
  const reporters = ['--reporter=default', '--reporter=./scripts/sweep/vitest-reporter.mjs'];
  return {
    name,
    run: (jobSeed, timeLimitMs) => {
      const args = ['vitest', 'run', ...filters];
      const env = createSweepEnvironment(jobSeed);
      return runJob(formatTestCommand(env, args), path.join(logFolder, `unit-${jobSeed}.log`), (output) =>
        runPackageCommand('vitest', 'vitest', [...args.slice(1), ...reporters], { env, output, timeLimitMs }),
      );
    },
  };
}

/**
 * @typedef {object} Suite a file or a `describe` block in Playwright's JSON report
 * @property {string} title
 * @property {readonly { title: string, file: string, line: number }[]} [specs]
 * @property {readonly Suite[]} [suites]
 */

/**
 * @param {number} seed
 * @returns {Promise<Target[]>}
 */
async function listBrowserTargets(seed) {
  await ensureBrowser();
  await bundleClient();
  const list = path.join(logFolder, 'browser.json');
  /** @type {(args: readonly string[], options: RunOptions) => Promise<number>} */
  const playwright = (args, options) => runPackageCommand('@playwright/test', 'playwright', args, options);
  const code = await playwright(['test', '--list', '-g', '@sweep', '--reporter=json'], {
    env: { ...createSweepEnvironment(seed), PLAYWRIGHT_JSON_OUTPUT_FILE: list },
    output: 'none',
  });
  if (code !== 0) throw new ToolError(`the browser tests tagged @sweep could not be listed: see ${list}`);
  /** @type {(suite: Suite, titles: readonly string[]) => { place: string, titles: string[] }[]} */
  const listTests = ({ specs = [], suites = [] }, titles) => [
    ...specs.map(({ title, file, line }) => ({ place: `e2e/${file}:${line}`, titles: [...titles, title] })),
    ...suites.flatMap((suite) => listTests(suite, [...titles, suite.title])),
  ];
  /** @type {readonly Suite[]} */
  const files = readJsonIfValid(list)?.suites ?? [];
  return files
    .flatMap((file) => listTests(file, []))
    .map(({ place, titles }) => ({
      name: titles.join(' > '),
      run: (jobSeed, timeLimitMs) => {
        // Tests that a loop declares share a line. Playwright matches the titles with the tags that follow each.
        const args = ['playwright', 'test', place, '-g', `${titles.map(escapeTestName).join('.*')}( @|$)`];
        const env = createSweepEnvironment(jobSeed);
        const traces = path.join(logFolder, `browser-${jobSeed}`);
        // Playwright closes its browsers and runs the fixtures' teardown only on SIGINT.
        return runJob(formatTestCommand(env, args), `${traces}.log`, (output) =>
          playwright([...args.slice(1), '--output', traces], {
            env,
            output,
            timeLimitMs,
            stopSignal: 'SIGINT',
          }),
        );
      },
    }));
}

/**
 * Runs a job's process with its output in a log file. Prints the lines that begin with `note:`, and the end of the log
 * if the job fails.
 * @param {string} command the command line that repeats the job
 * @param {string} logFile
 * @param {(output: number) => Promise<number>} run takes a file descriptor, and resolves to the exit code
 * @returns {Promise<import('./schedule.mjs').Job>}
 */
export async function runJob(command, logFile, run) {
  const output = openSync(logFile, 'w');
  const code = await run(output).finally(() => closeSync(output));
  const isFinished = code !== 124;
  const lines = readFileSync(logFile, 'utf8').trimEnd().split('\n');
  const failures = lines.flatMap((line) => /^repeat: (.+)/.exec(line)?.[1] ?? []);
  if (isFinished && code !== 0 && failures.length === 0) failures.push(command);
  for (const line of lines) if (line.startsWith('note: ')) logToStderr(line);
  if (code === 0 && failures.length === 0) rmSync(logFile);
  if (failures.length > 0) logToStderr(`\n${lines.slice(-60).join('\n')}\nfull output: ${logFile}`);
  return { command, isFinished, failures };
}
