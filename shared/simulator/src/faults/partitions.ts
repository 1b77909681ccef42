import {
  maxToleratedCrashes,
  type NodeId,
  nextBoolean,
  nextInt,
  pickRandom,
  type RandomState,
  shuffled,
} from '@quorate/protocols/core';

export const partitionShapes = [
  'split',
  'isolated-node',
  'minority',
  'bridge',
  'ring',
  'single-links',
] as const;
export type PartitionShape = (typeof partitionShapes)[number];
/** A directed link between two nodes. */
export type DirectedLink = readonly [from: NodeId, to: NodeId];

/**
 * Samples the links that a partition cuts. With `isOneWay`, each pair is cut in one direction only. The nodes
 * are shuffled and then arranged by shape:
 *
 * - `split`: two sides of any size
 * - `isolated-node`: one node against the rest
 * - `minority`: as many nodes as may fail against the rest
 * - `bridge`: two sides and one node that reaches both
 * - `ring`: each node reaches only its two neighbours
 * - `single-links`: random pairs
 */
export function samplePartition(
  random: RandomState,
  nodes: readonly NodeId[],
  shape: PartitionShape,
  isOneWay: boolean,
): DirectedLink[] {
  const order = shuffled(random, nodes);
  const separates = separation(random, order.length, shape);
  const towardsSecond = nextBoolean(random, 0.5);
  const cuts: DirectedLink[] = [];
  order.forEach((first, i) => {
    order.slice(i + 1).forEach((second, k) => {
      if (!separates(i, i + 1 + k)) return;
      // Sides are cut in the same direction, but single links each get their own.
      const forward = shape === 'single-links' ? nextBoolean(random, 0.5) : towardsSecond;
      if (!isOneWay || forward) cuts.push([first, second]);
      if (!isOneWay || !forward) cuts.push([second, first]);
    });
  });
  return cuts;
}

/**
 * Returns a function that checks whether the partition separates two nodes, given their positions in the node
 * list (lower position first).
 */
function separation(
  random: RandomState,
  count: number,
  shape: PartitionShape,
): (first: number, second: number) => boolean {
  switch (shape) {
    case 'split':
      return apart(nextInt(random, 1, Math.max(1, count - 1)));
    case 'isolated-node':
      return apart(1);
    case 'minority':
      return apart(Math.max(1, maxToleratedCrashes(count)));
    case 'bridge': {
      const bridge = Math.floor(count / 2);
      return (first, second) => first < bridge && second > bridge;
    }
    case 'ring':
      return (first, second) => second - first > 1 && !(first === 0 && second === count - 1);
    case 'single-links': {
      const chance = pickRandom(random, [0.1, 0.3, 0.6]);
      return () => nextBoolean(random, chance);
    }
  }
}

function apart(sideSize: number): (first: number, second: number) => boolean {
  return (first, second) => first < sideSize && second >= sideSize;
}
