// The searches of `npm run test:sweep` that this command line performs.

import { listProtocolNames } from '@quorate/protocols/manifest';
import { fuzzTargetNames } from '../fuzzers/targets.js';
import { type ListedMutant, listMutants } from '../mutants/index.js';
import { listSimulatedProtocolNames } from '../src/index.js';
import { loadRoomMutants } from './room-fuzzer.js';

/** One part of a search. A run of it uses one thread, and should take well under a minute. */
export type CliTarget = {
  readonly name: string;
  /** Returns the subcommand and its options, separated by spaces, for a seed from 1 to 10^9. */
  readonly formatCommand: (seed: number) => string;
};

const defaultClusterSize = 5;
/** The cluster sizes from which a seed selects one. A size that is listed twice is twice as likely. */
const clusterSizes: Readonly<Record<string, readonly number[]>> = {
  raft: [1, 2, 3, 4, 5, 6, 7],
  'multi-paxos': [1, 2, 3, 3, 5, 5, 7, 7],
  zab: [1, 2, 3, 3, 5, 5, 7, 7],
  pbft: [4, 4, 4, 7, 7, 7, 13],
};

/** Number of mutants that share the start-up time of one process. */
const mutantsPerTarget = 10;

/** The targets of each search. */
export const cliSearches = {
  mutants: listMutantTargets(listMutants(await loadRoomMutants())),
  simulator: listSimulatedProtocolNames().map((name) => ({
    name,
    formatCommand: (seed) => {
      const sizes = clusterSizes[name] ?? [];
      const nodes = sizes[seed % sizes.length] ?? defaultClusterSize;
      return formatSimCommand(name, seed, `--nodes ${nodes} --seeds ${Math.ceil(100 / nodes)}`);
    },
  })),
  checkpoints: listProtocolNames().map((name) => ({
    name,
    formatCommand: (seed) => formatSimCommand(name, seed, '--seeds 10 --steps 1500 --checkpoints'),
  })),
  rooms: [{ name: 'rooms', formatCommand: (seed) => `rooms --from ${seed} --seeds 15 --workers 1` }],
  bytes: fuzzTargetNames.map((name) => ({
    name,
    formatCommand: (seed) => `fuzz --target ${name} --seed ${seed}`,
  })),
} satisfies Record<string, readonly CliTarget[]>;

function formatSimCommand(protocol: string, firstSeed: number, options: string): string {
  // `sim` reports a failure only after shrinking it, by which time the sweep may have ended.
  return `sim --protocol ${protocol} --from ${firstSeed} ${options} --workers 1 --no-shrink`;
}

function listMutantTargets(all: readonly ListedMutant[]): readonly CliTarget[] {
  return [...new Set(all.map(({ set }) => set))].flatMap((set) => {
    const ids = all.filter((mutant) => mutant.set === set).map(({ id }) => id);
    return Array.from({ length: Math.ceil(ids.length / mutantsPerTarget) }, (_, i) => {
      const first = i * mutantsPerTarget;
      const batch = ids.slice(first, first + mutantsPerTarget);
      return {
        name: `${set} ${first + 1}-${first + batch.length}`,
        formatCommand: () => `mutants ${batch.join(' ')} --workers 1`,
      };
    });
  });
}
