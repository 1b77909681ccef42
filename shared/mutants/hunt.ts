import type { Strategy } from '../src/faults/index.js';
import type { SeedOptions } from '../src/sim/index.js';
import { copyEdited } from './copy.js';
import type { Mutant } from './mutant.js';

/** The result of running the simulator against one mutant. */
export type Finding = {
  readonly name: string;
  /**
   * Whether the mutant was detected. `wrong-invariant` means that the first violated invariant is not one
   * that the mutant lists.
   */
  readonly verdict: 'found' | 'wrong-rule' | 'not-found';
  /** The name of the violated invariant, or null if there was no violation. `why` describes the violation. */
  readonly rule: string | null;
  readonly why: string;
  /** The first seed with a violation, which is also the number of seeds needed, or null if there was none. */
  readonly seed: number | null;
  readonly seconds: number;
};

type Liars = Exclude<SeedOptions['liars'], 'beyond' | undefined>;
type Sim = typeof import('../src/sim/index.js');

/** Number of simulation steps before a seed's faults end. It matches the default of `npm run sim`. */
export const stepsPerSeed = 4_000;

/**
 * Simulates a mutant with seeds from 1 upwards, until an invariant is violated or the mutant's seed limit is
 * reached. Throws an `EditError` if an edit does not apply.
 */
export async function hunt(protocolName: string, mutant: Mutant): Promise<Finding> {
  const { name, edits, nodes, seedsMax, foundBy, lie } = mutant;
  const startedMs = performance.now();
  const copy = copyEdited(name, edits);
  try {
    const { runSeed, findSimulated, faultKinds }: Sim = await import(copy.moduleUrl('sim/index'));
    const protocol = findSimulated(protocolName);
    if (protocol === null) throw new RangeError(`unknown protocol ${protocolName}`);
    const faults = new Set(faultKinds);
    const seconds = (): number => (performance.now() - startedMs) / 1000;
    for (let seed = 1; seed <= seedsMax; seed++) {
      const liars = lie === undefined ? undefined : liarOf(lie, nodes, seed);
      const { verdict, rule, why } = runSeed({ protocol, nodes, seed, steps: stepsPerSeed, faults, liars });
      if (verdict !== 'violated' || rule === null) continue;
      const isRight = foundBy.includes(rule);
      return { name, verdict: isRight ? 'found' : 'wrong-rule', rule, why, seed, seconds: seconds() };
    }
    return { name, verdict: 'not-found', rule: null, why: '', seed: null, seconds: seconds() };
  } finally {
    copy.remove();
  }
}

/** Makes one node Byzantine, rotating through the nodes by seed. */
function liarOf(lie: Strategy, nodes: number, seed: number): Liars {
  const node = `node${(seed % nodes) + 1}`;
  return new Map([[node, { strategies: [lie], plan: seed, club: [node] }]]);
}
