import { Command, InvalidArgumentError } from 'commander';
import type { ProtocolName } from '../../src/manifest.js';
import { listProtocolNames } from '../../src/manifest.js';
import { listSeeds } from '../seed-pool.js';
import { simulateBatch } from '../simulation/batch.js';
import { chooseThreadCount, defaultTask } from '../simulation/options.js';

/** One invocation of the simulator. */
export type SimulatorInvocation = {
  readonly protocol: ProtocolName;
  readonly nodes: number;
  readonly seeds: number;
};

/** Cluster sizes, and the number of seeds to divide among them. */
type SeedSet = readonly [sizes: readonly number[], seeds: number];

const defaultSets: readonly SeedSet[] = [[[5], 2_000]];
const leaderBasedSets: readonly SeedSet[] = [
  [[1, 2], 1_000],
  [[3, 5, 7], 5_000],
];
/** The cluster sizes and seed counts for the protocols that do not use `defaultSets`. */
const largerSets: Partial<Record<ProtocolName, readonly SeedSet[]>> = {
  raft: [[[1, 2, 3, 4, 5, 6, 7], 10_000]],
  'multi-paxos': leaderBasedSets,
  zab: leaderBasedSets,
  pbft: [
    [[4, 7], 5_000],
    [[13], 200],
  ],
};

/**
 * Lists the simulations that `npm run swarm` performs: every protocol at several cluster sizes. `fraction`,
 * in (0, 1], scales the number of seeds.
 */
export function planSwarmSimulations(fraction: number): readonly SimulatorInvocation[] {
  return listProtocolNames().flatMap((protocol) =>
    (largerSets[protocol] ?? defaultSets).flatMap(([sizes, seeds]) =>
      sizes.map((nodes) => ({ protocol, nodes, seeds: Math.ceil((seeds * fraction) / sizes.length) })),
    ),
  );
}

export const swarmCommand = new Command('swarm')
  .summary('simulate every protocol with thousands of seeds')
  .description(
    'Simulates every protocol at several cluster sizes, with thousands of seeds. Exits with 1 if an invariant ' +
      'is violated or a history cannot be checked.',
  )
  .argument('[fraction]', 'the fraction of the seeds to run, such as 0.01', parseFraction, 1)
  .action(async (fraction: number, _options, command: Command) => {
    let failed = 0;
    for (const { protocol, nodes, seeds } of planSwarmSimulations(fraction)) {
      console.error(`${protocol} with ${nodes} nodes, ${seeds} seeds`);
      const passed = await simulateBatch({
        ...defaultTask,
        protocol,
        nodes,
        seeds: listSeeds(1, seeds),
        workers: chooseThreadCount(seeds),
        json: false,
        shrink: true,
        transcript: false,
      });
      if (!passed) failed += 1;
    }
    if (failed > 0)
      command.error(`error: ${failed} of these runs violated an invariant or could not be decided.`);
  });

function parseFraction(text: string): number {
  const fraction = Number(text);
  if (fraction > 0 && fraction <= 1) return fraction;
  throw new InvalidArgumentError('Expected a number greater than 0 and at most 1.');
}
