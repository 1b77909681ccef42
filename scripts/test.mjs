// npm test: sets up the project, runs every check and test, and prints the totals as the last line.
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

const help = `npm test [-- --only STAGE[,STAGE]] [--full]

Stages, in this order:
  types   type check (tsc)
  lint    Biome, the import boundaries, and unused code (Knip)
  unit    unit tests (Vitest)
  e2e     end-to-end tests in a real browser (Playwright)

  --only  run only these stages
  --full  also run the slow tests: *.full.test.ts, and end-to-end tests tagged @full
`;

const minute = 60_000;

/**
 * @typedef {(full: boolean) => Promise<Counts>} Stage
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
  unit: async (full) => {
    const report = clearReport('unit.json');
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const args = ['run', ...reporters];
    // This limit only catches a hung process.
    const code = await runPackageCommand('vitest', 'vitest', args, { timeLimitMs: full ? 0 : 30 * minute });
    return getCountsFromVitestReport(readReport(report), code);
  },
  e2e: async (full) => {
    await ensureBrowser();
    await compileTypeScript('shared', 'signaling-server');
    await bundleClient();
    if (!full) return runProjects(['room', 'waiting', 'page'], full);
    await buildDocumentation();
    // The full suite's rooms need both cores. With one, their heartbeats and traces leave no time for progress.
    return sumTestCounts([await runProjects(['room'], full), await runProjects(['waiting', 'page'], full)]);
  },
};

/**
 * Runs browser tests with two workers, of which at most one runs the `room` project.
 * @param {readonly string[]} projects names from playwright.config.ts
 * @param {boolean} full
 */
async function runProjects(projects, full) {
  const report = clearReport(`e2e-${projects.join('-')}.json`);
  const args = ['test', '--project', ...projects, '--workers=2', '--reporter=list,json'];
  // Playwright's own timeout ends a slow run with a report. This limit only catches a hung process.
  const options = { timeLimitMs: full ? 0 : 20 * minute, env: { PLAYWRIGHT_JSON_OUTPUT_FILE: report } };
  const code = await runPackageCommand('@playwright/test', 'playwright', args, options);
  return getCountsFromPlaywrightReport(readReport(report), code);
}

await runToolMain(async () => {
  const { only, full } = readArguments();
  const counts = await runStages(only, full);
  const total = sumTestCounts(counts);
  process.stdout.write(`${formatTestCounts(total)}\n`);
  process.exitCode = total.failed === 0 ? 0 : 1;
});

/**
 * Runs the stages in order. Stops after type errors, which the later stages would only repeat.
 * @param {readonly string[]} names
 * @param {boolean} full
 */
async function runStages(names, full) {
  /** @type {Counts[]} */
  const counts = [];
  try {
    requireSupportedNodeVersion();
    await ensureDependencies();
    if (names.includes('e2e')) await ensureBrowser();
  } catch (error) {
    return [fail(error)];
  }
  if (full) process.env['QUORATE_FULL'] = '1';
  for (const name of names) {
    const stage = stages[name];
    if (stage === undefined) continue;
    logToStderr(`\n--- ${name}`);
    const startedAt = performance.now();
    const counted = await stage(full).catch(fail);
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

function readArguments() {
  const names = Object.keys(stages);
  const values = parseToolArguments(help, { only: { type: 'string' }, full: { type: 'boolean' } });
  const only = values.only?.split(',') ?? names;
  const unknown = only.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new ToolError(`unknown stage "${unknown}"; expected one of ${names.join(', ')}`);
  return { only: names.filter((name) => only.includes(name)), full: values.full === true };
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
