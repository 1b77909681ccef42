import { formatCount, formatNumber } from '../ui/text/sentence.js';

/** English labels for the network partitions in the cluster view. */
export const partitionsEn = {
  count: (up: number, of: number) => `${formatNumber(up)} of ${formatNumber(of)}`,
  hasQuorum: 'has quorum',
  noQuorum: 'no quorum',
  /** Describes the partition that the user's own node is in. */
  own: (up: number, of: number, hasQuorum: boolean) =>
    `Network partition: your side has ${up} of ${of} nodes${hasQuorum ? ', a quorum' : ' and no quorum'}.`,
  clients: (count: number) => `+ ${formatCount(count, 'client')}`,
  noQuorumWhy: (needed: number, largest: number) =>
    `The quorum is ${formatNumber(needed)}, but the largest partition has ${formatCount(largest, 'node')} up.`,
};
