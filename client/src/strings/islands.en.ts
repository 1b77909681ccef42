import { counted, num } from './sentence.js';

/** English labels for the network partitions in the cluster view. */
export const islandsEn = {
  count: (up: number, of: number) => `${num(up)} of ${num(of)}`,
  decides: 'has quorum',
  waits: 'no quorum',
  clients: (count: number) => `+ ${counted(count, 'client')}`,
  stuck: (needed: number, largest: number) =>
    `The quorum is ${num(needed)}, but the largest partition has ${counted(largest, 'node')} up.`,
};
