// npm run test:sweep: sets up the project, and searches for new failures with fresh seeds until the time is up.
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import process from 'node:process';
import { compileTypeScript } from './build.mjs';
import { logToStderr, parseToolArguments, runToolMain, ToolError } from './process.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';
import { formatOutcome, runSearches } from './sweep/schedule.mjs';
import { prepareSearch, searchDescriptions } from './sweep/searches.mjs';

const help = `npm run test:sweep [-- --minutes N] [--only SEARCH[,SEARCH]] [--seed N] [--workers N]

Searches, in this order:
${Object.entries(searchDescriptions)
  .map(([name, description]) => `  ${name.padEnd(13)}${description}`)
  .join('\n')}

  --minutes  the time that the searches share, after installing and building (default: 30)
  --only     run only these searches
  --seed     use the seeds of an earlier sweep (default: random)
  --workers  number of concurrent processes (default: one per core)

Prints a command that reproduces each failure, and exits with 1 if there is any.
With --only mutants, byzantine or corpus, it also exits with 1 if the time ends before that search is complete.
`;

await runToolMain(async () => {
  const { names, minutes, seed, workers } = readArguments();
  logToStderr(`sweep with --seed ${seed}`);
  requireSupportedNodeVersion();
  await ensureDependencies();
  await compileTypeScript('shared', 'signaling-server');
  // Each running process adds signal listeners.
  process.setMaxListeners(process.getMaxListeners() + workers);
  const searches = [];
  for (const name of names) searches.push(await prepareSearch(name, seed, workers));
  const outcomes = await runSearches(searches, seed, minutes * 60_000);
  const failures = outcomes.flatMap((outcome) => outcome.failures);
  const summary = [
    '',
    ...outcomes.map(formatOutcome),
    ...(failures.length === 0 ? [] : ['', 'To reproduce the failures:', ...failures]),
    '',
    `sweep with --seed ${seed}: ${failures.length} failed`,
  ];
  process.stdout.write(`${summary.join('\n')}\n`);
  // An undetected mutant uses up all its seeds, so it is the most likely one to be interrupted.
  if (outcomes.every(({ search, missed }) => !search.repeats && missed.length > 0))
    throw new ToolError('the time ended before the search was complete; raise --minutes');
  process.exitCode = failures.length === 0 ? 0 : 1;
});

function readArguments() {
  const all = Object.keys(searchDescriptions);
  const text = /** @type {const} */ ({ type: 'string' });
  const values = parseToolArguments(help, { minutes: text, only: text, seed: text, workers: text });
  const only = values.only?.split(',') ?? all;
  const unknown = only.find((name) => !all.includes(name));
  if (unknown !== undefined)
    throw new ToolError(`unknown search "${unknown}"; expected one of ${all.join(', ')}`);
  const minutes = Number(values.minutes ?? 30);
  if (!(minutes > 0 && minutes <= 10_000)) throw new ToolError('--minutes must be above 0 and at most 10000');
  const seed = Number(values.seed ?? randomInt(1e9));
  if (!Number.isSafeInteger(seed) || seed < 0) throw new ToolError('--seed must be a non-negative integer');
  const workers = Number(values.workers ?? availableParallelism());
  if (!Number.isInteger(workers) || workers < 1) throw new ToolError('--workers must be a positive integer');
  return { names: all.filter((name) => only.includes(name)), minutes, seed, workers };
}
