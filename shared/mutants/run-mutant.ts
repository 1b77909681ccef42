import type { ByzantineStrategy } from '../src/faults/index.js';
import type { SeedSimulationOptions } from '../src/simulator/index.js';
import { createMutatedCodeCopy } from './copy.js';
import type { Mutant } from './mutant.js';

/** The result of running the simulator against one mutant. */
export type MutantResult = {
  readonly name: string;
  /**
   * Whether the simulator detected the mutant. `wrong-invariant` means that it did, but through a different
   * invariant than expected.
   */
  readonly verdict: 'found' | 'wrong-invariant' | 'not-found';
  /**
   * The name of the violated invariant, or null if there was no violation. `reason` describes the violation.
   */
  readonly invariant: string | null;
  readonly reason: string;
  /**
   * The first seed with a violation, or null if there was none. Seeds start at 1, so this is also the number
   * of seeds tried.
   */
  readonly seed: number | null;
  readonly seconds: number;
};

type ByzantineNodes = Exclude<SeedSimulationOptions['byzantineNodes'], 'beyond' | undefined>;
type Sim = typeof import('../src/simulator/index.js');

/**
 * Number of simulation steps per seed during which faults are injected. It matches the default of `npm run
 * sim`.
 */
export const simulationStepsPerSeed = 4_000;

/**
 * Simulates a mutant with seeds from 1 upwards, until an invariant is violated or the mutant's seed limit is
 * reached. Throws an `SourceEditError` if an edit does not apply.
 */
export async function runMutant(protocolName: string, mutant: Mutant): Promise<MutantResult> {
  const { name, edits, nodes, maxSeeds, foundBy, byzantineStrategy } = mutant;
  const startedMs = performance.now();
  const copy = createMutatedCodeCopy(name, edits);
  try {
    const { runSeedSimulation, findSimulatedProtocol, faultKinds }: Sim = await import(
      copy.moduleUrl('simulator/index')
    );
    const protocol = findSimulatedProtocol(protocolName);
    if (protocol === null) throw new RangeError(`unknown protocol ${protocolName}`);
    const faults = new Set(faultKinds);
    const seconds = (): number => (performance.now() - startedMs) / 1000;
    for (let seed = 1; seed <= maxSeeds; seed++) {
      const byzantineNodes =
        byzantineStrategy === undefined ? undefined : pickByzantineNode(byzantineStrategy, nodes, seed);
      const { verdict, invariant, reason } = runSeedSimulation({
        protocol,
        nodes,
        seed,
        steps: simulationStepsPerSeed,
        faults,
        byzantineNodes,
      });
      if (verdict !== 'violated' || invariant === null) continue;
      const isExpected = foundBy.includes(invariant);
      return {
        name,
        verdict: isExpected ? 'found' : 'wrong-invariant',
        invariant,
        reason,
        seed,
        seconds: seconds(),
      };
    }
    return { name, verdict: 'not-found', invariant: null, reason: '', seed: null, seconds: seconds() };
  } finally {
    copy.remove();
  }
}

/** Makes one node Byzantine, rotating through the nodes by seed. */
function pickByzantineNode(
  byzantineStrategy: ByzantineStrategy,
  nodes: number,
  seed: number,
): ByzantineNodes {
  const node = `node${(seed % nodes) + 1}`;
  return new Map([[node, { strategies: [byzantineStrategy], plan: seed, colluders: [node] }]]);
}
