import {
  type ClockBound,
  crashesTolerated,
  type NodeId,
  nextChance,
  nextInt,
  pick,
  seedRandom,
  shuffled,
} from '../core/index.js';
import { type FinalKind, finalKinds } from './fault-kinds.js';

/** The permanent node losses and clock errors that a simulation may contain, sampled before it starts. */
export type FaultBudget = {
  /** Number of nodes that may be lost permanently while the rest must still make progress. */
  readonly tolerated: number;
  /**
   * The nodes that are lost, and how. In a few runs there are more than `tolerated`, and only safety is
   * checked.
   */
  readonly gone: readonly { readonly node: NodeId; readonly how: FinalKind }[];
  /** The protocol's assumption about clocks, or null if it makes none. */
  readonly clockBound: ClockBound | null;
  /**
   * Whether clock faults stay within `clockBound`. In a few runs they do not, and stale reads are then
   * expected.
   */
  readonly keepsClocks: boolean;
};

/**
 * What a run must show after its faults have ended: `progress`, or only safety if too few nodes remain. The
 * latter does not count as passing the liveness check.
 */
export type Expectation = 'progress' | 'too-few-nodes';

const goneChance = 0.4;
const beyondChance = 0.04;
const beyondClocksChance = 0.1;

export function drawBudget(
  seed: number,
  nodes: readonly NodeId[],
  clockBound: ClockBound | null = null,
  tolerated: number = crashesTolerated(nodes.length),
): FaultBudget {
  const random = seedRandom(seed, 'budget');
  const isBeyond = nextChance(random, beyondChance);
  const within = nextChance(random, goneChance) ? nextInt(random, 0, tolerated) : 0;
  const count = isBeyond ? nextInt(random, tolerated + 1, nodes.length) : within;
  const victims = shuffled(random, nodes).slice(0, count);
  const gone = victims.map((node) => ({ node, how: pick(random, finalKinds) }));
  // Exceed at most one assumption per run. Exceeding both would test neither.
  const keepsClocks = isBeyond || !nextChance(seedRandom(seed, 'clock budget'), beyondClocksChance);
  return { tolerated, gone, clockBound, keepsClocks };
}

/** Returns what is expected of a run that permanently loses `goneCount` nodes. */
export function expectationOf({ tolerated }: FaultBudget, goneCount: number): Expectation {
  return goneCount > tolerated ? 'too-few-nodes' : 'progress';
}
