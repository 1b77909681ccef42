import {
  type ClockAssumptions,
  maxToleratedCrashes,
  type NodeId,
  nextBoolean,
  nextInt,
  pickRandom,
  type RandomState,
  seedRandom,
  shuffled,
} from '@quorate/protocols/core';
import type { InjectedFault } from './actions.js';
import { type PermanentFaultKind, permanentFaultKinds } from './fault-kinds.js';
import { sampleLogUniform, sampleUniform } from './sampling.js';

/** The permanent node losses and clock errors that a simulation may contain, sampled before it starts. */
export type FaultBudget = {
  /** Number of nodes that may be lost permanently while the rest must still make progress. */
  readonly tolerated: number;
  /**
   * The nodes that are lost, and how. In a few runs there are more than `tolerated`, and only safety is
   * checked.
   */
  readonly gone: readonly { readonly node: NodeId; readonly how: PermanentFaultKind }[];
  /** The protocol's assumption about clocks, or null if it makes none. */
  readonly clockBound: ClockAssumptions | null;
  /**
   * Whether clock faults stay within the clock error that the protocol assumes. If not, stale reads are
   * expected.
   */
  readonly respectsClockBound: boolean;
};

/**
 * What a simulation must achieve after its faults have ended. `progress`: the cluster must answer requests
 * again. `too-few-nodes`: no quorum remains, so only safety is checked.
 */
export type LivenessExpectation = 'progress' | 'too-few-nodes';

const permanentFaultChance = 0.4;
const overBudgetChance = 0.04;
const overClockBoundChance = 0.1;

export function sampleFaultBudget(
  seed: number,
  nodes: readonly NodeId[],
  clockBound: ClockAssumptions | null = null,
  tolerated: number = maxToleratedCrashes(nodes.length),
): FaultBudget {
  const random = seedRandom(seed, 'budget');
  const isOverBudget = nextBoolean(random, overBudgetChance);
  const within = nextBoolean(random, permanentFaultChance) ? nextInt(random, 0, tolerated) : 0;
  const count = isOverBudget ? nextInt(random, tolerated + 1, nodes.length) : within;
  const victims = shuffled(random, nodes).slice(0, count);
  const gone = victims.map((node) => ({ node, how: pickRandom(random, permanentFaultKinds) }));
  // Exceed at most one assumption per run. Exceeding both would test neither.
  const respectsClockBound =
    isOverBudget || !nextBoolean(seedRandom(seed, 'clock budget'), overClockBoundChance);
  return { tolerated, gone, clockBound, respectsClockBound };
}

/** Returns what is expected of a run that permanently loses `goneCount` nodes. */
export function getLivenessExpectation({ tolerated }: FaultBudget, goneCount: number): LivenessExpectation {
  return goneCount > tolerated ? 'too-few-nodes' : 'progress';
}

/**
 * Returns the slowest and fastest clock rates that the protocol's drift assumption allows. A rate of 1 means
 * no drift.
 */
function ratesWithin({ driftPercent }: ClockAssumptions): readonly [slowest: number, fastest: number] {
  const fastest = Math.sqrt(1 + driftPercent / 100);
  return [1 / fastest, fastest];
}

/**
 * Samples the rate of a drifting clock. If `bound` limits the drift, the rate is within that limit and often
 * exactly at it.
 */
export function sampleClockRate(random: RandomState, bound: ClockAssumptions | null): number {
  const isSlight = nextBoolean(random, 0.6);
  if (bound === null)
    return isSlight ? sampleUniform(random, 0.95, 1.05) : sampleLogUniform(random, 0.4, 2.5);
  const rates = ratesWithin(bound);
  return isSlight ? sampleUniform(random, ...rates) : pickRandom(random, rates);
}

/** Returns whether a clock fault causes more clock error than the protocol assumes for its safety. */
export function exceedsClockBound(fault: InjectedFault, bound: ClockAssumptions): boolean {
  if (fault.type === 'jump-clock') return !bound.jumps;
  if (fault.type !== 'drift-clock') return false;
  const [slowest, fastest] = ratesWithin(bound);
  return fault.rate < slowest || fault.rate > fastest;
}
