import { Command } from 'commander';
import type { SeedResult } from '../../mutants/index.js';
import { maxSeed } from '../../src/index.js';
import { createIntegerOptionParser, createWorkersOption } from '../arguments.js';
import { bundleForNode } from '../bundle.js';
import { defaultRoomSteps, roomFuzzerEntry } from '../room-fuzzer.js';
import { listSeeds, runSeedsOnThreads } from '../seed-pool.js';

type Options = {
  readonly seeds: number;
  readonly from: number;
  readonly tabs?: number;
  readonly steps: number;
  readonly workers: number;
  readonly groups: boolean;
  readonly transcript: boolean;
};

type RoomReport = SeedResult & { readonly virtualMs: number; readonly transcript: readonly string[] };

const parseCount = createIntegerOptionParser(1, 10_000_000);

export const roomsCommand = new Command('rooms')
  .summary('simulate whole rooms under random actions and faults')
  .description(
    'Simulates one room per seed in virtual time, using the production code of room, mesh and node workers. ' +
      'Exits with 1 if an invariant is violated.',
  )
  .option('--seeds <n>', 'number of seeds', parseCount, 100)
  .option('--from <seed>', 'the first seed', createIntegerOptionParser(1, maxSeed), 1)
  .option('--tabs <n>', 'tabs per room (default: three to ten, depending on the seed)', parseCount)
  .option(
    '--steps <n>',
    'number of random actions before all faults are cleared',
    parseCount,
    defaultRoomSteps,
  )
  .option('--groups', 'let groups work in every room, instead of every fifth', false)
  .addOption(createWorkersOption())
  .option('--transcript', 'print a line-by-line transcript', false)
  .action(async (options: Options) => {
    if (!(await fuzzRooms(options))) process.exitCode = 1;
  });

async function fuzzRooms({
  seeds,
  from,
  tabs,
  steps,
  workers,
  groups,
  transcript,
}: Options): Promise<boolean> {
  const startedMs = performance.now();
  const cpuAtStart = process.cpuUsage();
  let [finished, failed, virtualMs] = [0, 0, 0];
  const { moduleUrl, remove } = await bundleForNode(roomFuzzerEntry);
  const job = { moduleUrl, task: { tabs, steps, groups } };
  for await (const report of runSeedsOnThreads<RoomReport>(job, listSeeds(from, seeds), workers)) {
    virtualMs += report.virtualMs;
    finished += 1;
    if (finished % 1_000 === 0 && finished < seeds)
      console.error(`${finished} rooms, ${failed} failed so far`);
    if (transcript) for (const line of report.transcript) console.error(line);
    if (report.violation === null) continue;
    failed += 1;
    console.error(`seed ${report.seed}: ${report.violation.invariant}: ${report.violation.reason}`);
    const size = tabs === undefined ? '' : ` --tabs ${tabs}`;
    console.error(
      `repeat: npm run rooms -- --from ${report.seed} --seeds 1 --steps ${steps}${size}${groups ? ' --groups' : ''}`,
    );
  }
  // The stack traces of failures refer to the bundle.
  if (failed === 0) remove();
  const seconds = (performance.now() - startedMs) / 1000;
  const { user, system } = process.cpuUsage(cpuAtStart);
  const cpuMs = (user + system) / 1000;
  console.error(
    `${seeds} rooms, ${failed} failed; ${(virtualMs / 1000).toFixed(0)} s of virtual time in ${seconds.toFixed(1)} s, ` +
      `${(virtualMs / cpuMs).toFixed(0)} times real time on one core`,
  );
  return failed === 0;
}
