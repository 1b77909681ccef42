import {
  type ClockAssumptions,
  maxToleratedCrashes,
  type NodeId,
  nextBoolean,
  nextInt,
  pickRandom,
  seedRandom,
  shuffled,
} from '../core/index.js';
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
   * Whether clock faults stay within `clockBound`. In a few runs they do not, and stale reads are then
   * expected.
   */
  readonly respectsClockBound: boolean;
};

/**
 * What is expected of a simulation after its faults have ended. With `progress`, it must answer requests
 * again. With `too-few-nodes`, no quorum remains, so only safety is checked and the run does not count as
 * passing the liveness check.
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
