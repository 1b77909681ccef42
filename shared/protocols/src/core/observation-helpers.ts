import type { Epoch, Index, NodeId } from './ids.js';
import type { Observation } from './observation.js';
import { maxObservationDetailLength } from './observation.js';

/** Returns the epoch of the log entry at `index`, or 0 if it is unknown. */
export function getEpochAtIndex({ logEpochs }: Pick<Observation, 'logEpochs'>, index: Index): Epoch {
  let epoch = 0;
  for (const [first, of] of logEpochs) {
    if (first > index) break;
    epoch = of;
  }
  return epoch;
}

/** Returns whether a server has a request or an entry that it does not know to be committed. */
export function hasPendingRequest({ lastIndex, commitIndex, detail }: Observation): boolean {
  // PBFT and Multi-Paxos append a request to the log only once it is committed.
  return lastIndex > commitIndex || Number(detail['waiting'] ?? detail['pendingRequests']) > 0;
}

/**
 * Joins node ids with spaces for display, leaving out those that do not fit in `maxObservationDetailLength`
 * characters. The list can be long, because many nodes may have left and peers can invent ids.
 */
export function formatNodeList(nodes: readonly NodeId[]): string {
  const text = nodes.join(' ');
  return text.length <= maxObservationDetailLength
    ? text
    : text.slice(0, text.lastIndexOf(' ', maxObservationDetailLength));
}

/** Default `Observation` fields for a protocol that has no log and no leader. */
export const emptyLogObservation = {
  epoch: 0,
  leader: null,
  firstIndex: 1,
  lastIndex: 0,
  commitIndex: 0,
  appliedIndex: 0,
  logEpochs: [],
} as const satisfies Partial<Observation>;
