// npm run survivors: a mutation tester. What can be changed in a folder's code without any of its tests noticing?
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { root, run, runTool, say, ToolError } from './process.mjs';
import { ensureDependencies, installPackages, requireNode } from './setup.mjs';
import { describeFiles, describeSurvivors } from './survivors/report.mjs';

/** @type {Readonly<Record<string, string>>} */
const folders = {
  log: 'shared/src/consensus/log',
  raft: 'shared/src/consensus/raft',
  zab: 'shared/src/consensus/zab',
  paxos: 'shared/src/consensus/paxos',
  'multi-paxos': 'shared/src/consensus/multi-paxos',
  pbft: 'shared/src/consensus/pbft',
  client: 'shared/src/consensus/client',
  gossip: 'shared/src/broadcast/gossip',
  reliable: 'shared/src/broadcast/reliable',
  'best-effort': 'shared/src/broadcast/best-effort',
  detector: 'shared/src/detector',
  store: 'shared/src/store',
  host: 'shared/src/host',
};

const help = `npm run survivors -- --folder NAME [--files NAME,NAME] [--texts] [--workers N]

Changes a folder's code in one place at a time (a negated condition, an emptied block, a bound moved by one)
and runs the folder's own unit tests each time. Prints which share of these mutants they kill, file by file, and
each survivor: where it is, what was there, what stood there instead.

  --folder   ${Object.keys(folders).join(', ')}
  --files    only these files of it, such as leader,lease
  --texts    change texts, too
  --workers  processes at once; as many as there are cores by default

The first run installs Stryker (.tools/survivors/package.json). Where several tests reach a line, the quickest run first.
`;

/** Files that decide nothing: what tests, simulator and screens need, and lists of names. */
const decidesNothing =
  /(^|\/)(testing|scenarios|bench)\/|\.test\.ts$|(^|\/)(index|protocol|observe|describe|sayings|report-rules|rules|mirror|(forge|invariants|judged|seen|draw)[^/]*|[^/]*(-watch|-acceptance))\.ts$/;

await runTool(async () => {
  const { folder, files, texts, workers } = readArguments();
  requireNode();
  await ensureDependencies();
  await installPackages(path.join(root, '.tools', 'survivors'));
  const report = await tryMutants(folder, findSources(folder, files), texts, workers);
  process.stdout.write(`${describeSurvivors(report)}\n\n${describeFiles(report)}\n`);
});

function readArguments() {
  const options = /** @type {const} */ ({
    folder: { type: 'string' },
    files: { type: 'string' },
    texts: { type: 'boolean', default: false },
    workers: { type: 'string', default: String(availableParallelism()) },
    help: { type: 'boolean', short: 'h' },
  });
  try {
    const { values } = parseArgs({ options });
    if (values.help) {
      process.stdout.write(help);
      process.exit(0);
    }
    const folder = folders[values.folder ?? ''];
    if (folder === undefined) throw new Error(`--folder is one of ${Object.keys(folders).join(', ')}`);
    const workers = Number(values.workers);
    if (!Number.isInteger(workers) || workers < 1) throw new Error('--workers is a whole number from 1');
    return { folder, files: values.files?.split(','), texts: values.texts, workers };
  } catch (error) {
    throw new ToolError(error instanceof Error ? error.message : String(error));
  }
}

/**
 * @param {string} folder
 * @param {readonly string[] | undefined} names without their ending; all that decide something by default
 */
function findSources(folder, names) {
  const all = readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).filter(
    (file) => file.endsWith('.ts') && !file.endsWith('.test.ts'),
  );
  const missing = names?.find((name) => !all.some((file) => path.basename(file, '.ts') === name));
  if (missing !== undefined) throw new ToolError(`${folder} has no ${missing}.ts`);
  return all
    .filter((file) => names?.includes(path.basename(file, '.ts')) ?? !decidesNothing.test(file))
    .map((file) => `${folder}/${file}`)
    .sort();
}

/**
 * Has Stryker try every mutant of these files, in a copy of the sources, and answers with its report.
 * @param {string} folder
 * @param {readonly string[]} sources
 * @param {boolean} texts
 * @param {number} workers
 * @returns {Promise<import('./survivors/report.mjs').Report>}
 */
async function tryMutants(folder, sources, texts, workers) {
  const cache = path.join('.cache', 'survivors');
  const report = path.join(cache, 'report.json');
  const config = path.join(cache, 'stryker.json');
  mkdirSync(path.join(root, cache), { recursive: true });
  rmSync(path.join(root, report), { force: true });
  const options = {
    mutate: sources,
    mutator: { excludedMutations: texts ? [] : ['StringLiteral'] },
    testRunner: 'folder',
    plugins: [path.join(root, '.tools', 'survivors', 'runner.mjs')],
    survivors: { folder },
    concurrency: workers,
    // Only what the tests read is copied. Stryker can't read the configuration of TypeScript 7, so it is given none.
    ignorePatterns: ['/*', '!/shared', '!/.tsconfig.base.json'],
    tsconfigFile: 'none',
    symlinkNodeModules: false,
    tempDirName: path.join(cache, 'copies'),
    // All tests once, without a change: seconds, and many minutes on a machine that does much else.
    dryRunTimeoutMinutes: 60,
    reporters: ['json', 'progress-append-only'],
    jsonReporter: { fileName: report },
    allowConsoleColors: false,
    logLevel: 'warn',
    warnings: false,
  };
  writeFileSync(path.join(root, config), JSON.stringify(options));
  say(`${sources.length} files of ${folder}`);
  const stryker = '.tools/survivors/node_modules/@stryker-mutator/core/bin/stryker.js';
  const code = await run(process.execPath, [path.join(root, stryker), 'run', config], { output: 'stderr' });
  // It ends with 0 as well where the tests take too long.
  if (code !== 0 || !existsSync(path.join(root, report)))
    throw new ToolError('the mutants could not be tried: see above');
  return JSON.parse(readFileSync(path.join(root, report), 'utf8'));
}
