// The entry point of a protocol mutant's bundle.

import type { SimulatorStrategy } from '@quorate/runtime/faults';
import {
  createSeedOptions,
  runSeedSimulation,
  type SeedSimulationOptions,
  type SimulationTask,
} from '../src/index.js';
import type { SeedResult } from './mutant.js';

export type MutantTask = SimulationTask & { readonly byzantineStrategy: SimulatorStrategy | undefined };

/** Simulates one seed. The seed pool's threads call this. */
export function runSeed(task: MutantTask, seed: number): SeedResult {
  const { verdict, invariant, reason } = runSeedSimulation({
    ...createSeedOptions(task, seed),
    byzantineNodes: pickByzantineNode(task, seed),
  });
  return { seed, violation: verdict === 'violated' && invariant !== null ? { invariant, reason } : null };
}

/** Makes one node Byzantine if the mutant needs that, rotating through the nodes by seed. */
function pickByzantineNode(
  { byzantineStrategy, nodes }: MutantTask,
  seed: number,
): SeedSimulationOptions['byzantineNodes'] {
  if (byzantineStrategy === undefined) return undefined;
  const node = `node${(seed % nodes) + 1}`;
  return new Map([[node, { strategies: [byzantineStrategy], plan: seed, colluders: [node] }]]);
}
