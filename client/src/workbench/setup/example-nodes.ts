import type { SimulatedNodes } from '../../cluster/simulated/simulated-run.js';

/** With this seed the first leader is not the user's own node, which therefore survives the leader's crash. */
const seed = 11;

/** Returns the node names and the seed of the playground and the lessons. */
export function createExampleNodes(count: number): Required<Pick<SimulatedNodes, 'names' | 'seed'>> {
  return { names: listExampleNames(count), seed };
}

/** Names for example nodes. A node's id is derived from its name, so changing a name breaks shared URLs. */
const exampleNames = [
  'Kim',
  'Ada',
  'Jun',
  'Minji',
  'Tomás',
  'Lea',
  'Oto',
  'Sofía',
  '하준 Hajun',
  'Nele',
  'Iris',
  'Kofi',
  '서연 Seoyeon',
];

/** Returns `count` distinct names for nodes that belong to no real person. */
export function listExampleNames(count: number): string[] {
  return Array.from({ length: count }, (_, i) => exampleNames[i] ?? `N${i + 1}`);
}
