import {
  type ClockAssumptions,
  maxToleratedCrashes,
  type NodeId,
  nextBoolean,
  nextInt,
  pickRandom,
  seedRandom,
  shuffled,
} from '@quorate/protocols/core';
import { type PermanentFaultKind, permanentFaultKinds } from './fault-kinds.js';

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
