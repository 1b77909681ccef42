import { counted, formatNumber } from './sentence.js';

/** English labels for the network partitions in the cluster view. */
export const partitionsEn = {
  count: (up: number, of: number) => `${formatNumber(up)} of ${formatNumber(of)}`,
  hasQuorum: 'has quorum',
  noQuorum: 'no quorum',
  clients: (count: number) => `+ ${counted(count, 'client')}`,
  noQuorumWhy: (needed: number, largest: number) =>
    `The quorum is ${formatNumber(needed)}, but the largest partition has ${counted(largest, 'node')} up.`,
};
