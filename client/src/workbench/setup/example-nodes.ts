import type { SimulatedNodes } from '../../cluster/simulated/simulated-run.js';
import { listExampleNames } from '../../cluster/state/membership/example-names.js';

/** With this seed the first leader is not the user's own node, which therefore survives the leader's crash. */
const seed = 11;

/** Returns the node names and the seed of the playground and the lessons. */
export function createExampleNodes(count: number): Required<Pick<SimulatedNodes, 'names' | 'seed'>> {
  return { names: listExampleNames(count), seed };
}
