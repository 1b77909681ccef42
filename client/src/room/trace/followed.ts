import type { NodeId } from '@quorate/shared/core';
import type { Shown } from '../../api/types.js';
import { type RoomDocument, type RunEntry, runsOn } from '../document/document.js';

/** In rooms larger than this, clients' traces are not followed, because each would be sent to every tab. */
const clientsFollowedMax = 12;

/** Which traces a page needs: those that it shows, or `all` when a script has asked for every run. */
export type Wanted = Shown | 'all';

export type Followers = {
  readonly document: RoomDocument | null;
  readonly self: NodeId;
  readonly shown: Wanted;
  readonly inView: RunEntry | null;
  /** Returns whether this tab is the one that serves a node's trace after that node's tab has gone. */
  readonly isKept: (node: NodeId) => boolean;
  /** All tabs that have been in the room. */
  readonly tabs: readonly NodeId[];
};

/**
 * Returns the nodes whose traces a page follows: the ones that it shows, plus the voters whose traces it
 * backs up. The backups are followed even while the page is hidden.
 */
export function followedNodes(followers: Followers): ReadonlySet<NodeId> {
  const { document, self, shown, inView, isKept, tabs } = followers;
  // A run that has just ended is still shown.
  const last = document?.runs.slice(-1) ?? [];
  const on = runsOn(document);
  const all = on.length > 0 ? on : last;
  const shownRuns = { nothing: [], own: [], run: inView === null ? last : [inView], all }[shown];
  const serversOf = (runs: readonly RunEntry[]) => runs.flatMap((run) => [...run.voters, ...run.servers]);
  const isSmall = tabs.length <= clientsFollowedMax;
  const clients = isSmall && shownRuns.some(({ group }) => group === null) ? tabs : [];
  const servers = [...serversOf(shownRuns), ...serversOf(all).filter(isKept)];
  return new Set([...(shown === 'nothing' ? [] : [self]), ...servers, ...clients]);
}
