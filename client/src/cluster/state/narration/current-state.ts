import type { Epoch, NodeId } from '@quorate/shared/core';
import type { NodeInfo } from '../../../api/types.js';
import type { TimelineEvent } from '../timeline/timeline-events.js';
import { hasLogEntry } from './command-entry.js';
import { isActingAsLeader } from './narration.js';
import type { Narration } from './narration-state.js';

/** A group of nodes that have crashed or restarted. */
type CrashedOrRestartedNodes = {
  readonly kind: 'crashed' | 'restarted';
  readonly nodes: readonly NodeId[];
};

/** How long an event keeps the headline from an ongoing problem, such as a lost quorum, in real-time ms. */
export const headlineDisplayDurationMs = 4_000;

/** Returns whether an event is a step of the protocol, as opposed to a fault or its repair. */
export function isProgressEvent({ kind }: TimelineEvent): boolean {
  return kind !== 'crashed' && kind !== 'restarted' && kind !== 'cut' && kind !== 'equivocation';
}

/**
 * Returns whether a node that was down at the cluster time `atMs` is not known to have crashed then. Either it
 * returned later with its memory, or its tab is still absent without having been seen to close.
 */
export function isSilentOutage(
  { events, members }: Narration,
  node: NodeId,
  tab: NodeInfo | undefined,
  atMs: number,
): boolean {
  const end = events.find((event) => event.kind === 'restarted' && event.node === node && event.atMs >= atMs);
  const member = members.get(node);
  if (end?.kind === 'restarted') return end.isReconnection === true;
  if (member?.hasReportedCrash === true || tab?.nodeState === 'crashed') return false;
  return tab?.vanished === true || member?.isReturning === true;
}

/**
 * Returns whether a node is alone in an epoch, while several others report earlier ones. It cannot have been elected
 * then, because a quorum enters an epoch before it has a leader.
 */
function isAloneInEpoch(members: Narration['members'], node: NodeId, epoch: Epoch): boolean {
  let behind = 0;
  for (const [other, member] of members) {
    if (other === node) continue;
    if (member.epoch >= epoch) return false;
    behind += 1;
  }
  return behind > 1;
}

/** Returns the highest epoch that is known to have had a leader, even if that leader is down now. */
export function findLatestLedEpoch({ events, members }: Narration): Epoch {
  const claims = [
    ...events.filter((event) => event.kind === 'elected' || event.kind === 'proposes'),
    ...[...members].flatMap(([node, { hasLeaderRole, epoch }]) => (hasLeaderRole ? { node, epoch } : [])),
  ];
  return Math.max(0, ...claims.map(({ node, epoch }) => (isAloneInEpoch(members, node, epoch) ? 0 : epoch)));
}

/** Returns the running nodes that consider themselves leader, newest epoch first. One that is alone in its epoch is last. */
export function findLeaders({ members }: Narration): readonly NodeId[] {
  return [...members]
    .filter(([, member]) => isActingAsLeader(member))
    .map(([node, { epoch }]) => ({ node, rank: isAloneInEpoch(members, node, epoch) ? -1 : epoch }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ node }) => node);
}

/**
 * Returns the nodes of a crash event that are still down, or the nodes of a restart event that are still up.
 * Returns null if there are none.
 */
export function findNodesStillAffectedByEvent(
  { members }: Narration,
  event: TimelineEvent | undefined,
): CrashedOrRestartedNodes | null {
  if (event?.kind !== 'crashed' && event?.kind !== 'restarted') return null;
  const { kind } = event;
  const all = kind === 'crashed' ? event.nodes : [event.node];
  const nodes = all.filter((node) => members.get(node)?.isUp === (kind === 'restarted'));
  return nodes.length === 0 ? null : { kind, nodes };
}

/**
 * Returns whether a timeline event still describes the cluster. For example, a crash no longer does once the
 * node has restarted.
 */
export function doesEventStillDescribeCluster(
  narration: Narration,
  [leader]: readonly NodeId[],
  event: TimelineEvent,
): boolean {
  const { members } = narration;
  switch (event.kind) {
    case 'elected':
      return event.node === leader;
    case 'crashed':
      return findNodesStillAffectedByEvent(narration, event) !== null;
    case 'restarted':
      // After a change to the network, the restart would seem to be its consequence.
      return (
        findNodesStillAffectedByEvent(narration, event) !== null &&
        !narration.events.some(({ kind, atMs }) => kind === 'cut' && atMs > event.atMs)
      );
    case 'overwritten': {
      const observation = members.get(event.node)?.observation ?? null;
      return observation !== null && hasLogEntry(observation, event.entry) === false;
    }
    case 'committed':
    case 'retried':
    case 'deduplicated':
    case 'equivocation':
      return true;
    default:
      // The remaining kinds of event never appear in the headline of a leader-based protocol.
      return false;
  }
}
