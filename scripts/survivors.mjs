// npm run survivors: mutation testing. Lists the changes to a folder's code that none of its tests detect.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {
  logToStderr,
  parseToolArguments,
  repositoryRoot,
  runProgram,
  runToolMain,
  ToolError,
} from './process.mjs';
import { ensureDependencies, installPackages, requireSupportedNodeVersion } from './setup.mjs';
import { formatMutationScores, formatSurvivingMutants } from './survivors/report.mjs';

/** @param {string} parent */
function listSubfolders(parent) {
  return readdirSync(path.join(repositoryRoot, parent), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'common')
    .map(({ name }) => `${parent}/${name}`);
}

/** The folders that `--folder` accepts, by name. */
const folders = new Map(
  [
    ...listSubfolders('shared/src/protocols'),
    ...listSubfolders('shared/src/protocols/common'),
    ...['detector', 'store', 'runtime'].map((name) => `shared/src/${name}`),
  ].map((folder) => [path.basename(folder), folder]),
);
const folderNames = [...folders.keys()].join(', ');

const help = `npm run survivors -- --folder NAME [--files NAME,NAME] [--strings] [--workers N]

Mutation testing: changes a folder's code in one place at a time (negating a condition, emptying a block, moving a
bound by one) and runs the folder's unit tests on each mutant. Prints the share of killed mutants per file, and the
location, original code and replacement of each survivor.

  --folder   ${folderNames}
  --files    mutate only these files, such as leader,lease
  --strings  mutate string literals too
  --workers  number of processes (default: one per core)

The first run installs Stryker (scripts/survivors/package.json). If several tests cover a line, the fastest run first.
`;

/**
 * Matches files that are not mutated because they contain no protocol logic: support code for tests, the
 * simulator and the UI, and lists of names.
 */
const excludedFiles =
  /(^|\/)(test|verification|scenarios|bench)\/|(^|\/)(index|manifest|protocol|observe|describe|claims|trace-invariants|(disk-)?mirror|(mutat|invariant|checker-)[^/]*|[^/]*-(tracker|checker|acceptance))\.ts$/;

await runToolMain(async () => {
  const { folder, files, strings, workers } = readArguments();
  requireSupportedNodeVersion();
  await ensureDependencies();
  await installPackages(path.join(repositoryRoot, 'scripts', 'survivors'));
  const report = await runStryker(folder, findSources(folder, files), strings, workers);
  process.stdout.write(`${formatSurvivingMutants(report)}\n\n${formatMutationScores(report)}\n`);
});

function readArguments() {
  const values = parseToolArguments(help, {
    folder: { type: 'string' },
    files: { type: 'string' },
    strings: { type: 'boolean' },
    workers: { type: 'string' },
  });
  const folder = folders.get(values.folder ?? '');
  if (folder === undefined) throw new ToolError(`--folder must be one of ${folderNames}`);
  const workers = Number(values.workers ?? availableParallelism());
  if (!Number.isInteger(workers) || workers < 1) throw new ToolError('--workers must be a positive integer');
  return { folder, files: values.files?.split(','), strings: values.strings === true, workers };
}

/**
 * @param {string} folder
 * @param {readonly string[] | undefined} names without extension; defaults to all files with protocol logic
 */
function findSources(folder, names) {
  const all = readdirSync(path.join(repositoryRoot, folder), { recursive: true, encoding: 'utf8' }).filter(
    (file) => file.endsWith('.ts') && !file.endsWith('.test.ts'),
  );
  const missing = names?.find((name) => !all.some((file) => path.basename(file, '.ts') === name));
  if (missing !== undefined) throw new ToolError(`${folder} has no ${missing}.ts`);
  return all
    .filter((file) => names?.includes(path.basename(file, '.ts')) ?? !excludedFiles.test(file))
    .map((file) => `${folder}/${file}`)
    .sort();
}

/**
 * Runs Stryker on these files, in a copy of the sources, and returns its report.
 * @param {string} folder
 * @param {readonly string[]} sources
 * @param {boolean} strings
 * @param {number} workers
 * @returns {Promise<import('./survivors/report.mjs').Report>}
 */
async function runStryker(folder, sources, strings, workers) {
  const cache = path.join('.cache', 'survivors');
  const report = path.join(cache, 'report.json');
  const config = path.join(cache, 'stryker.json');
  mkdirSync(path.join(repositoryRoot, cache), { recursive: true });
  rmSync(path.join(repositoryRoot, report), { force: true });
  const options = {
    mutate: sources,
    mutator: { excludedMutations: strings ? [] : ['StringLiteral'] },
    testRunner: 'folder',
    plugins: [path.join(repositoryRoot, 'scripts', 'survivors', 'runner.mjs')],
    survivors: { folder },
    concurrency: workers,
    // Copy only what the tests need. Stryker cannot read TypeScript 7's configuration, so it gets none.
    ignorePatterns: ['/*', '!/shared', '!/tsconfig.base.json'],
    tsconfigFile: 'none',
    symlinkNodeModules: false,
    tempDirName: path.join(cache, 'copies'),
    // The initial run without mutations takes seconds, but can take many minutes on a busy machine.
    dryRunTimeoutMinutes: 60,
    reporters: ['json', 'progress-append-only'],
    jsonReporter: { fileName: report },
    allowConsoleColors: false,
    logLevel: 'warn',
    warnings: false,
  };
  writeFileSync(path.join(repositoryRoot, config), JSON.stringify(options));
  logToStderr(`${sources.length} files of ${folder}`);
  const stryker = 'scripts/survivors/node_modules/@stryker-mutator/core/bin/stryker.js';
  const code = await runProgram(process.execPath, [path.join(repositoryRoot, stryker), 'run', config], {
    output: 'stderr',
  });
  // Stryker also exits with 0 when the tests time out, so check that the report exists.
  if (code !== 0 || !existsSync(path.join(repositoryRoot, report)))
    throw new ToolError('mutation testing failed: see the output above');
  return JSON.parse(readFileSync(path.join(repositoryRoot, report), 'utf8'));
}
