import { nextBoolean, nextFloat, nextInt, type RandomState, seedRandom } from '@quorate/protocols/core';
import { type NetworkConditions, perfectNetwork } from '../cluster/network.js';
import type { FaultKind, ProbabilisticFaultKind } from '../faults/fault-kinds.js';
import { sampleFaultIntensity, sampleUniform } from '../faults/sampling.js';
import type { SimulatedProtocol } from '../verification.js';

/** The fractions of seeds that use a protocol's default options, and those of a free cluster. */
const optionShares = { defaults: 0.35, freeCluster: 0.2 } as const;

/**
 * Returns a seed's protocol options. More than half of the seeds use options that users run with. The others use
 * random options, whose small limits reach rare code paths.
 */
export function sampleProtocolOptions(protocol: SimulatedProtocol, nodes: number, seed: number): unknown {
  const share = nextFloat(seedRandom(seed, 'source of options'));
  if (share < optionShares.defaults) return protocol.parseOptions({});
  if (share < optionShares.defaults + optionShares.freeCluster)
    return protocol.parseOptions(protocol.freeClusterOptions(nodes));
  return protocol.sampleOptions(seedRandom(seed, 'options'));
}

/**
 * The probabilistic faults and the client load of one simulation. Each fault kind is randomly enabled and
 * given a random intensity, so that runs differ widely (swarm testing).
 */
export type FaultAndLoadPlan = {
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
   * Number of read-only clients. They prefer a deposed leader that still considers itself leader, because it
   * is the most likely to serve stale reads.
   */
  readonly readers: number;
  readonly readerThinkMs: number;
  /** Whether one more client submits bursts of writes, which form batches. */
  readonly hasBacklogs?: boolean;
};

/**
 * Randomly selects a seed's probabilistic faults and client load from the allowed fault kinds. Where
 * possible, the parameter ranges are those of TigerBeetle's simulator (VOPR).
 */
export function sampleFaultAndLoadPlan(seed: number, allowed: ReadonlySet<FaultKind>): FaultAndLoadPlan {
  const intensity = sampleFaultIntensity(seed);
  // Each kind has its own generator, so that disabling one does not change the others.
  const strength = (
    kind: ProbabilisticFaultKind,
    chance: number,
    sample: (random: RandomState) => number,
    none: number,
  ): number => {
    const random = seedRandom(seed, `swarm ${kind}`);
    return nextBoolean(random, chance * intensity) && allowed.has(kind) ? sample(random) : none;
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
 * Randomly selects the client load. In half of the runs, some clients only read, the others mostly write, and
 * all share a few keys.
 */
function sampleLoad(random: RandomState): Omit<FaultAndLoadPlan, 'network' | 'diskLatencyMaxMs'> {
  const hasReaders = nextBoolean(random, 0.5);
  return {
    clients: nextInt(random, 1, 4),
    keys: nextInt(random, 1, hasReaders ? 2 : 5),
    thinkMs: nextFloat(random) * (hasReaders ? 40 : 100),
    readChance: hasReaders ? 0.1 : sampleUniform(random, 0.1, 0.7),
    usesHomeNode: nextBoolean(random, 0.5),
    readers: hasReaders ? nextInt(random, 1, 3) : 0,
    readerThinkMs: sampleUniform(random, 5, 80),
    hasBacklogs: nextBoolean(random, 0.25),
  };
}
