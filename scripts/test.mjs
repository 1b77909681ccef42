// npm test: sets up the project, runs one suite of checks and tests, and prints the totals as the last line.
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { buildDocumentation, bundleClient, compileTypeScript } from './build.mjs';
import {
  formatTestCounts,
  getCountsFromExitCode,
  getCountsFromPlaywrightReport,
  getCountsFromVitestReport,
  sumTestCounts,
} from './counts.mjs';
import {
  logToStderr,
  parseToolArguments,
  repositoryRoot,
  runPackageCommand,
  runProgram,
  runToolMain,
  ToolError,
} from './process.mjs';
import { ensureBrowser, ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

/** @typedef {import('./counts.mjs').Counts} Counts */

const help = `npm test [-- OPTIONS]

  --suite NAME  quick (default): types, lint, *.test.ts, and end-to-end tests tagged @quick
                integration: *.integration.test.ts, and untagged end-to-end tests
                full: both, with *.full.test.ts and end-to-end tests tagged @full
  --only LIST   run only these stages, separated by commas
  --shard K/N   run only part K of N of the unit and end-to-end tests

Stages, in this order:
  types   type check (tsc)
  lint    Biome, the import boundaries, and unused code (Knip)
  unit    unit tests (Vitest)
  e2e     end-to-end tests in a real browser (Playwright)
`;

/**
 * @typedef {object} Suite
 * @property {readonly string[]} stages
 * @property {readonly string[]} vitest the arguments that select its unit tests
 * @property {readonly string[]} playwright the arguments that select its end-to-end tests
 * @property {Record<string, string>} [env] the variables that the configuration files read
 * @property {boolean} [isFull] whether it needs the documentation and has no time limit
 */

/** @type {ReadonlyMap<string, Suite>} */
const suites = new Map(
  Object.entries({
    quick: {
      stages: ['types', 'lint', 'unit', 'e2e'],
      vitest: [],
      env: { QUORATE_QUICK: '1' },
      playwright: ['--grep=@quick'],
    },
    integration: {
      stages: ['unit', 'e2e'],
      vitest: ['.integration.test.'],
      playwright: ['--grep-invert=@quick'],
    },
    full: {
      stages: ['types', 'lint', 'unit', 'e2e'],
      vitest: [],
      playwright: [],
      env: { QUORATE_FULL: '1' },
      isFull: true,
    },
  }),
);

const minute = 60_000;

/**
 * @typedef {(suite: Suite) => Promise<Counts>} Stage
 * @type {Readonly<Record<string, Stage>>}
 */
const stages = {
  types: async () =>
    getCountsFromExitCode(await runPackageCommand('typescript', 'tsc', ['-b'], { timeLimitMs: 5 * minute })),
  lint: async () => {
    const args = ['check', '--error-on-warnings', '--max-diagnostics=50', '.'];
    const limit = { timeLimitMs: 5 * minute };
    const codes = await Promise.all([
      runPackageCommand('@biomejs/biome', 'biome', args, limit),
      runPackageCommand('knip', 'knip', ['--no-progress'], limit),
      runProgram(process.execPath, ['scripts/boundaries.mjs'], limit),
    ]);
    return sumTestCounts(codes.map(getCountsFromExitCode));
  },
  unit: async (suite) => {
    const report = clearReport('unit.json');
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const args = ['run', ...suite.vitest, ...reporters];
    // This limit only catches a hung process.
    const code = await runPackageCommand('vitest', 'vitest', args, {
      timeLimitMs: suite.isFull ? 0 : 30 * minute,
    });
    return getCountsFromVitestReport(readReport(report), code);
  },
  e2e: async (suite) => {
    await ensureBrowser();
    await compileTypeScript('shared', 'signaling-server');
    await bundleClient();
    if (!suite.isFull) return runProjects(['room', 'waiting', 'page'], suite);
    await buildDocumentation();
    // The full suite's rooms need both cores. With one, their heartbeats and traces leave no time for progress.
    return sumTestCounts([await runProjects(['room'], suite), await runProjects(['waiting', 'page'], suite)]);
  },
};

/**
 * Runs browser tests with two workers, of which at most one runs the `room` project.
 * @param {readonly string[]} projects names from playwright.config.ts
 * @param {Suite} suite
 */
async function runProjects(projects, suite) {
  const report = clearReport(`e2e-${projects.join('-')}.json`);
  const args = ['test', '--project', ...projects, '--workers=2', ...suite.playwright, '--reporter=list,json'];
  // Playwright's own timeout ends a slow run with a report. This limit only catches a hung process.
  const options = {
    timeLimitMs: suite.isFull ? 0 : 20 * minute,
    env: { PLAYWRIGHT_JSON_OUTPUT_FILE: report },
  };
  const code = await runPackageCommand('@playwright/test', 'playwright', args, options);
  return getCountsFromPlaywrightReport(readReport(report), code);
}

await runToolMain(async () => {
  const counts = await runStages(readArguments());
  const total = sumTestCounts(counts);
  process.stdout.write(`${formatTestCounts(total)}\n`);
  process.exitCode = total.failed === 0 ? 0 : 1;
});

/**
 * Runs the stages in order. Stops after type errors, which the later stages would only repeat.
 * @param {Suite} suite
 */
async function runStages(suite) {
  /** @type {Counts[]} */
  const counts = [];
  try {
    requireSupportedNodeVersion();
    await ensureDependencies();
    if (suite.stages.includes('e2e')) await ensureBrowser();
  } catch (error) {
    return [fail(error)];
  }
  Object.assign(process.env, suite.env);
  for (const name of suite.stages) {
    const stage = stages[name];
    if (stage === undefined) continue;
    logToStderr(`\n--- ${name}`);
    const startedAt = performance.now();
    const counted = await stage(suite).catch(fail);
    logToStderr(
      `--- ${name}: ${formatTestCounts(counted)} (${Math.round((performance.now() - startedAt) / 1000)} s)`,
    );
    counts.push(counted);
    if (name === 'types' && counted.failed > 0) break;
  }
  return counts;
}

/**
 * @param {unknown} error
 * @returns {Counts}
 */
function fail(error) {
  logToStderr(
    error instanceof ToolError
      ? `error: ${error.message}`
      : String(error instanceof Error ? error.stack : error),
  );
  return { passed: 0, failed: 1 };
}

/** @returns {Suite} */
function readArguments() {
  const names = Object.keys(stages);
  const values = parseToolArguments(help, {
    only: { type: 'string' },
    suite: { type: 'string' },
    shard: { type: 'string' },
  });
  const suite = suites.get(values.suite ?? 'quick');
  if (suite === undefined)
    throw new ToolError(`unknown suite "${values.suite}"; expected one of ${[...suites.keys()].join(', ')}`);
  const only = values.only?.split(',') ?? suite.stages;
  const unknown = only.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new ToolError(`unknown stage "${unknown}"; expected one of ${names.join(', ')}`);
  const shard = values.shard === undefined ? [] : [`--shard=${values.shard}`];
  return {
    ...suite,
    stages: names.filter((name) => only.includes(name)),
    vitest: [...suite.vitest, ...shard],
    playwright: [...suite.playwright, ...shard],
  };
}

/**
 * Deletes the report of an earlier run, so that it cannot be mistaken for this run's. Returns the report's
 * path.
 * @param {string} name
 */
function clearReport(name) {
  const report = path.join(repositoryRoot, '.cache', name);
  mkdirSync(path.dirname(report), { recursive: true });
  rmSync(report, { force: true });
  return report;
}

/**
 * @param {string} report
 * @returns {unknown} undefined if the report is missing or truncated
 */
function readReport(report) {
  if (!existsSync(report)) return undefined;
  try {
    return JSON.parse(readFileSync(report, 'utf8'));
  } catch (error) {
    logToStderr(`unreadable report ${report}: ${error instanceof Error ? error.message : error}`);
    return undefined;
  }
}
