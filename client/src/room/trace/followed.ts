import type { NodeId } from '@quorate/shared/core';
import type { Shown } from '../../api/types.js';
import { type RoomDocument, type RunEntry, runsOn } from '../document/document.js';

/** In a larger room, clients of a run are not followed: each would be heard by all. */
const clientsFollowedMax = 12;

/** What a page shows, or a script of it wants: that asks for all runs. */
export type Wanted = Shown | 'all';

export type Followers = {
  readonly document: RoomDocument | null;
  readonly self: NodeId;
  readonly shown: Wanted;
  readonly inView: RunEntry | null;
  /** Whether others ask this tab for a node's trace once its own tab has gone. */
  readonly isKept: (node: NodeId) => boolean;
  /** All that have been in the room. */
  readonly tabs: readonly NodeId[];
};

/**
 * The nodes whose traces a page follows: those that it shows, or else its own; and the voters for which it speaks once they are closed, also
 * while nobody sees it.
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
