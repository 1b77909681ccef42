import type { ProtocolName } from '../src/core/index.js';
import { listProtocolNames } from '../src/manifest.js';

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
