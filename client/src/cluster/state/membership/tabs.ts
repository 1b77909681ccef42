import type { NodeId } from '@quorate/protocols/core';
import { isKnownToBeDown, isTabResponding } from '../../../api/availability.js';
import type { ClusterStatus, NodeInfo } from '../../../api/types.js';
import type { NodeKnowledge, NodeTable } from '../../../room/observation/index.js';

/** Returns a node's kind in the table. A node that has not reported, such as a client, is judged by its tab. */
export function getNodeKind(
  table: NodeTable,
  tabs: readonly NodeInfo[],
  node: NodeId,
): NodeKnowledge['kind'] {
  const known = table.get(node);
  if (known !== undefined && known.kind !== 'unknown') return known.kind;
  const tab = tabs.find(({ id }) => id === node);
  if (tab === undefined) return known === undefined ? 'gone' : 'silent';
  return isKnownToBeDown(tab) ? 'crashed' : isTabResponding(tab) ? 'unknown' : 'silent';
}

/** Returns whether a node responds and has not crashed. It may not have reported yet, or may no longer be a server. */
export function isNodeAvailable(table: NodeTable, tabs: readonly NodeInfo[], node: NodeId): boolean {
  const { contact, ending } = table.get(node) ?? {};
  const isRetired = contact === 'responding' && ending?.kind === 'stopped';
  return isRetired || ['up', 'unknown'].includes(getNodeKind(table, tabs, node));
}

/** Returns the tabs that can become voters: those that are present and are not spectators. */
export function getEligibleVoterTabs<Tab extends NodeInfo>(tabs: readonly Tab[]): readonly Tab[] {
  return tabs.filter((tab) => !tab.watching && tab.presence === 'here');
}

/** Returns the run's members whose tabs are closed. They cannot be restarted remotely. */
export function findVotersWithClosedTabs(
  status: ClusterStatus,
  tabs: readonly NodeInfo[],
): readonly NodeInfo[] {
  const members = new Set([...status.voters, ...status.incoming, ...status.learners]);
  return tabs.filter((tab) => tab.presence === 'crashed' && members.has(tab.id));
}
