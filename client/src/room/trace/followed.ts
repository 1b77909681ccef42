import type { NodeId } from '@quorate/shared/core';
import type { TraceScope } from '../../api/types.js';
import { activeRuns, type RoomDocument, type RunEntry } from '../document/document.js';

/** In rooms larger than this, clients' traces are not followed, because each would be sent to every tab. */
const maxRoomSizeForClientTraces = 12;

/** Which traces a page needs: those that it shows, or `all` when a script has asked for every run. */
export type FollowScope = TraceScope | 'all';

export type FollowInputs = {
  readonly document: RoomDocument | null;
  readonly self: NodeId;
  readonly shown: FollowScope;
  readonly inView: RunEntry | null;
  /** Returns whether this tab is the one that serves a node's trace after that node's tab has gone. */
  readonly isBackedUpHere: (node: NodeId) => boolean;
  /** All tabs that have been in the room. */
  readonly tabs: readonly NodeId[];
};

/**
 * Returns the nodes whose traces a page follows: the ones that it shows, plus the voters whose traces it
 * backs up. The backups are followed even while the page is hidden.
 */
export function followedNodes(inputs: FollowInputs): ReadonlySet<NodeId> {
  const { document, self, shown, inView, isBackedUpHere, tabs } = inputs;
  // A run that has just ended is still shown.
  const last = document?.runs.slice(-1) ?? [];
  const active = activeRuns(document);
  const all = active.length > 0 ? active : last;
  const shownRuns = { nothing: [], own: [], run: inView === null ? last : [inView], all }[shown];
  const serversOf = (runs: readonly RunEntry[]) => runs.flatMap((run) => [...run.voters, ...run.servers]);
  const isSmall = tabs.length <= maxRoomSizeForClientTraces;
  const clients = isSmall && shownRuns.some(({ group }) => group === null) ? tabs : [];
  const servers = [...serversOf(shownRuns), ...serversOf(all).filter(isBackedUpHere)];
  return new Set([...(shown === 'nothing' ? [] : [self]), ...servers, ...clients]);
}
