import type { NodeId } from '@quorate/shared/core';
import type { TraceScope } from '../../api/types.js';
import { listActiveRuns, type RoomDocument, type RunEntry } from '../document/document.js';

/**
 * In rooms with more tabs than this, pages do not subscribe to the traces of client-only nodes, because each
 * trace would be sent to every tab.
 */
const maxRoomSizeForClientTraces = 12;

/** Which traces a page needs: those that it shows, or `all` when a script has asked for every run. */
export type TraceSubscriptionScope = TraceScope | 'all';

export type TraceSubscriptionInputs = {
  readonly document: RoomDocument | null;
  readonly self: NodeId;
  readonly shown: TraceSubscriptionScope;
  readonly inView: RunEntry | null;
  /** Returns whether this tab is the one that serves a node's trace after that node's tab has gone. */
  readonly isBackedUpHere: (node: NodeId) => boolean;
  /** All tabs that have been in the room. */
  readonly tabs: readonly NodeId[];
};

/**
 * Returns the nodes whose traces a page subscribes to: those that it displays, plus the voters whose traces
 * it keeps in case their tabs close. It subscribes to those voters even while it is hidden.
 */
export function selectNodesToSubscribeTo(inputs: TraceSubscriptionInputs): ReadonlySet<NodeId> {
  const { document, self, shown, inView, isBackedUpHere, tabs } = inputs;
  // A run that has just ended is still shown.
  const last = document?.runs.slice(-1) ?? [];
  const active = listActiveRuns(document);
  const all = active.length > 0 ? active : last;
  const shownRuns = { nothing: [], own: [], run: inView === null ? last : [inView], all }[shown];
  const serversOf = (runs: readonly RunEntry[]) => runs.flatMap((run) => [...run.voters, ...run.servers]);
  const isSmall = tabs.length <= maxRoomSizeForClientTraces;
  const clients = isSmall && shownRuns.some(({ group }) => group === null) ? tabs : [];
  const servers = [...serversOf(shownRuns), ...serversOf(all).filter(isBackedUpHere)];
  return new Set([...(shown === 'nothing' ? [] : [self]), ...servers, ...clients]);
}
