import { nextChance, nextFloat, nextInt, type RandomState, seedRandom } from '../core/index.js';
import type { BackgroundKind, FaultKind } from './fault-kinds.js';
import { type NetworkConditions, perfectNetwork } from './network.js';
import { sampleFaultIntensity, sampleUniform } from './sampling.js';

/**
 * A seed's background faults and client load. Each fault kind is randomly on or off and has a random strength
 * (swarm testing), so that seeds vary more than runs of one fixed mixture would.
 */
export type SwarmPlan = {
  readonly network: NetworkConditions;
  readonly diskLatencyMaxMs: number;
  readonly clients: number;
  readonly keys: number;
  readonly thinkMs: number;
  readonly readChance: number;
  /**
   * Whether each client always uses the same node, as users do, so that every side of a partition keeps some
   * clients.
   */
  readonly usesHomeNode: boolean;
  /**
   * Number of read-only clients. They target self-declared leaders, the oldest first, because a deposed
   * leader's answers would otherwise rarely be seen. The other clients then write elsewhere.
   */
  readonly readers: number;
  readonly readerThinkMs: number;
};

/**
 * Samples a seed's plan from the allowed fault kinds. Uses the ranges of TigerBeetle's VOPR where it has
 * them.
 */
export function sampleSwarmPlan(seed: number, allowed: ReadonlySet<FaultKind>): SwarmPlan {
  const intensity = sampleFaultIntensity(seed);
  // Each kind has its own generator, so that disabling one does not change the others.
  const strength = (
    kind: BackgroundKind,
    chance: number,
    sample: (random: RandomState) => number,
    none: number,
  ): number => {
    const random = seedRandom(seed, `swarm ${kind}`);
    return nextChance(random, chance * intensity) && allowed.has(kind) ? sample(random) : none;
  };
  const random = seedRandom(seed, 'swarm workload');
  return {
    network: {
      lossChance: strength('loss', 0.6, (of) => sampleUniform(of, 0, 0.3), 0),
      duplicateChance: strength('duplication', 0.6, (of) => sampleUniform(of, 0, 0.5), 0),
      delayMinMs: perfectNetwork.delayMinMs,
      delayMaxMs: strength('delay', 0.6, (of) => sampleUniform(of, 2, 60), perfectNetwork.delayMaxMs),
      straggleChance: strength('reordering', 0.6, (of) => sampleUniform(of, 0, 0.1), 0),
    },
    diskLatencyMaxMs: strength('slow-disk', 0.5, (of) => sampleUniform(of, 1, 50), 1),
    ...sampleLoad(random),
  };
}

/**
 * Samples the client load. Half of the loads have dedicated readers, other clients that mostly write, and few
 * keys.
 */
function sampleLoad(random: RandomState): Omit<SwarmPlan, 'network' | 'diskLatencyMaxMs'> {
  const hasReaders = nextChance(random, 0.5);
  return {
    clients: nextInt(random, 1, 4),
    keys: nextInt(random, 1, hasReaders ? 2 : 5),
    thinkMs: nextFloat(random) * (hasReaders ? 40 : 100),
    readChance: hasReaders ? 0.1 : sampleUniform(random, 0.1, 0.7),
    usesHomeNode: nextChance(random, 0.5),
    readers: hasReaders ? nextInt(random, 1, 3) : 0,
    readerThinkMs: sampleUniform(random, 5, 80),
  };
}
