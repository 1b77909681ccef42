import type { NodeId } from '@quorate/shared/core';
import { maxRoomSizeForClientTraces } from '../../api/limits.js';
import type { TraceScope } from '../../api/types.js';
import { listActiveRuns, type RoomDocument, type RunEntry } from '../document/document.js';

export type TraceSubscriptionInputs = {
  readonly document: RoomDocument | null;
  readonly self: NodeId;
  readonly shown: TraceScope;
  /**
   * Returns whether this tab keeps a backup of the node's trace, to serve to others if the node's tab closes.
   */
  readonly isBackedUpHere: (node: NodeId) => boolean;
  /** All tabs that have been in the room or, in a group's activity, the group's members. */
  readonly tabs: readonly NodeId[];
  readonly isPresent: (node: NodeId) => boolean;
};

/**
 * Returns the nodes whose trace events this page subscribes to. These are the nodes that it displays, and the
 * servers whose traces it backs up in case their tabs close.
 */
export function selectNodesToSubscribeTo(inputs: TraceSubscriptionInputs): ReadonlySet<NodeId> {
  const { document, self, shown, isBackedUpHere, tabs, isPresent } = inputs;
  // The room's last run is not shown while its groups work.
  if (document?.groupWork?.assignment && document.group === undefined) return new Set();
  // A run that has just ended is still shown.
  const last = document?.runs.slice(-1) ?? [];
  const active = listActiveRuns(document);
  const all = active.length > 0 ? active : last;
  const shownRuns = shown === 'run' ? all : [];
  const serversOf = (runs: readonly RunEntry[]) => runs.flatMap((run) => [...run.voters, ...run.servers]);
  // Closed tabs are included only while they fit, so that turnover does not make a small room count as large.
  const candidates = tabs.length <= maxRoomSizeForClientTraces ? tabs : tabs.filter(isPresent);
  const isSmall = candidates.length <= maxRoomSizeForClientTraces;
  const isTeaching = document !== null && document.lesson !== null;
  const showsEveryTab = ({ protocol }: RunEntry): boolean => isSmall || (isTeaching && protocol === 'gossip');
  const clients = shownRuns.some(showsEveryTab) ? candidates : [];
  const servers = [...serversOf(shownRuns), ...serversOf(all).filter(isBackedUpHere)];
  return new Set([...(shown === 'nothing' ? [] : [self]), ...servers, ...clients]);
}
