import type { NodeId } from '@quorate/shared/core';
import { maxRoomSizeForClientTraces } from '../../api/limits.js';
import type { TraceScope } from '../../api/types.js';
import { listActiveRuns, type RoomDocument, type RunEntry } from '../document/document.js';

/**
 * Which nodes' trace events a page subscribes to: those of the nodes that it displays, or `all` for every
 * run.
 */
export type TraceSubscriptionScope = TraceScope | 'all';

export type TraceSubscriptionInputs = {
  readonly document: RoomDocument | null;
  readonly self: NodeId;
  readonly shown: TraceSubscriptionScope;
  readonly inView: RunEntry | null;
  /**
   * Returns whether this tab keeps a backup of the node's trace, to serve to others if the node's tab closes.
   */
  readonly isBackedUpHere: (node: NodeId) => boolean;
  /** All tabs that have been in the room. */
  readonly tabs: readonly NodeId[];
  readonly isPresent: (node: NodeId) => boolean;
};

/**
 * Returns the nodes whose trace events this page subscribes to. These are the nodes that it displays, and the
 * servers whose traces it backs up in case their tabs close.
 */
export function selectNodesToSubscribeTo(inputs: TraceSubscriptionInputs): ReadonlySet<NodeId> {
  const { document, self, shown, inView, isBackedUpHere, tabs, isPresent } = inputs;
  // A run that has just ended is still shown.
  const last = document?.runs.slice(-1) ?? [];
  const active = listActiveRuns(document);
  const all = active.length > 0 ? active : last;
  const shownRuns = { nothing: [], own: [], run: inView === null ? last : [inView], all }[shown];
  const serversOf = (runs: readonly RunEntry[]) => runs.flatMap((run) => [...run.voters, ...run.servers]);
  // Closed tabs are included only while they fit, so that turnover does not make a small room count as large.
  const candidates = tabs.length <= maxRoomSizeForClientTraces ? tabs : tabs.filter(isPresent);
  const isSmall = candidates.length <= maxRoomSizeForClientTraces;
  const isTeaching = document !== null && document.lesson !== null;
  const showsEveryTab = ({ group, protocol }: RunEntry): boolean =>
    group === null && (isSmall || (isTeaching && protocol === 'gossip'));
  const clients = shownRuns.some(showsEveryTab) ? candidates : [];
  const servers = [...serversOf(shownRuns), ...serversOf(all).filter(isBackedUpHere)];
  return new Set([...(shown === 'nothing' ? [] : [self]), ...servers, ...clients]);
}
