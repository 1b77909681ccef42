// npm run rooms: simulates whole rooms in virtual time from seeds, with random user actions and failures of
// tabs, network and server.
import process from 'node:process';
import { parseArgs } from 'node:util';
import { logToStderr, runToolMain, ToolError } from './process.mjs';
import { bundleRoomSimulation } from './rooms/bundle.mjs';
import { roomMutants } from './rooms/mutants.mjs';
import { RoomSimulationPool } from './rooms/workers.mjs';
import { ensureDependencies, requireSupportedNodeVersion } from './setup.mjs';

const help = `npm run rooms -- [--seeds N] [--from N] [--tabs N] [--steps N] [--workers N] [--transcript] [--mutants [NAME]]

Simulates one room per seed in virtual time, using the production code of room, mesh and node workers.
Exits with 1 if an invariant is violated.

  --seeds       number of seeds (default: 100, or each mutant's own limit)
  --from        the first seed (default: 1)
  --tabs        tabs per room (default: three to six, depending on the seed)
  --steps       number of random actions before all faults are cleared (default: 40)
  --workers     number of threads (default: one per core)
  --transcript  print a line-by-line transcript
  --mutants     inject deliberate bugs into room, mesh and document, all or the named one; each must be detected
`;

await runToolMain(async () => {
  const options = readArguments();
  requireSupportedNodeVersion();
  await ensureDependencies();
  const passed = options.mutants === null ? await runSeeds(options) : await runMutants(options);
  if (!passed) process.exitCode = 1;
});

function readArguments() {
  const stringOption = /** @type {const} */ ({ type: 'string' });
  const options = /** @type {const} */ ({
    seeds: stringOption,
    from: stringOption,
    tabs: stringOption,
    steps: stringOption,
    workers: stringOption,
    transcript: { type: 'boolean', default: false },
    mutants: { type: 'boolean', default: false },
    help: { type: 'boolean', short: 'h' },
  });
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    if (values.help) {
      process.stdout.write(help);
      process.exit(0);
    }
    /** @param {'seeds' | 'from' | 'tabs' | 'steps' | 'workers'} name */
    const number = (name) => {
      const given = values[name];
      if (given !== undefined && !/^[1-9]\d{0,8}$/.test(given))
        throw new Error(`--${name} must be a positive integer`);
      return given === undefined ? undefined : Number(given);
    };
    const [name] = positionals;
    if (name !== undefined && !(values.mutants && roomMutants.some((mutant) => mutant.name === name)))
      throw new Error(`unknown mutant: ${name}`);
    return {
      seeds: number('seeds') ?? (values.mutants ? Number.POSITIVE_INFINITY : 100),
      from: number('from') ?? 1,
      tabs: number('tabs') ?? null,
      steps: number('steps') ?? 40,
      workers: number('workers'),
      transcript: values.transcript,
      mutants: values.mutants ? (name ?? 'all') : null,
    };
  } catch (error) {
    throw new ToolError(error instanceof Error ? error.message : String(error));
  }
}

/** @typedef {ReturnType<typeof readArguments>} Options */

/**
 * @param {Options} options
 * @returns {Promise<boolean>} whether all invariants held
 */
async function runSeeds({ seeds, from, tabs, steps, workers, transcript }) {
  const startedMs = performance.now();
  let failed = 0;
  let played = 0;
  let virtualMs = 0;
  const cpu = process.cpuUsage();
  const rooms = new RoomSimulationPool(await bundleRoomSimulation(null), workers);
  for await (const report of rooms.run({ from, seeds, tabs, steps })) {
    virtualMs += report.virtualMs;
    played += 1;
    if (played % 1_000 === 0 && played < seeds) logToStderr(`${played} rooms, ${failed} failed so far`);
    if (transcript) for (const line of report.transcript) logToStderr(line);
    if (report.violation === null) continue;
    failed += 1;
    logToStderr(`seed ${report.seed}: ${report.violation.invariant}: ${report.violation.reason}`);
  }
  await rooms.close();
  const seconds = (performance.now() - startedMs) / 1000;
  const { user, system } = process.cpuUsage(cpu);
  const cpuMs = (user + system) / 1000;
  logToStderr(
    `${seeds} rooms, ${failed} failed; ${(virtualMs / 1000).toFixed(0)} s of virtual time in ${seconds.toFixed(1)} s, ` +
      `${(virtualMs / cpuMs).toFixed(0)} times real time on one core`,
  );
  return failed === 0;
}

/**
 * @param {Options} options
 * @returns {Promise<boolean>} whether each mutant was detected by one of its expected invariants
 */
async function runMutants({ mutants: wanted, seeds, tabs, steps, workers }) {
  let missed = 0;
  for (const mutant of roomMutants.filter(({ name }) => wanted === 'all' || name === wanted)) {
    const startedMs = performance.now();
    const rooms = new RoomSimulationPool(await bundleRoomSimulation(mutant), workers);
    let found = null;
    for await (const report of rooms.run({ from: 1, seeds: Math.min(seeds, mutant.maxSeeds), tabs, steps })) {
      if (report.violation === null) continue;
      found = { seed: report.seed, ...report.violation };
      break;
    }
    await rooms.close();
    const isRight = found !== null && mutant.foundBy.includes(found.invariant);
    if (!isRight) missed += 1;
    const how =
      found === null
        ? 'NOT FOUND'
        : `${found.invariant}, seed ${found.seed}${isRight ? '' : ', BY AN UNEXPECTED INVARIANT'}`;
    logToStderr(`${mutant.name}: ${how} (${((performance.now() - startedMs) / 1000).toFixed(1)} s)`);
  }
  return missed === 0;
}
