import type { ByzantineNodeInfo } from '../api/types.js';
import { findChange } from './run-changes.js';
import type { Stores } from './stores/index.js';

/** A Byzantine behaviour that the whole room knows about, with the time at which this tab saw it start or end, or else 0. */
export type Announcement = ByzantineNodeInfo & { readonly seenMs: number };

/** Returns the public Byzantine behaviours as they were at the displayed time. It reads signals. */
export function listAnnouncements({
  cluster,
  viewStore,
}: Stores<'cluster' | 'viewStore'>): readonly Announcement[] {
  const revealed = cluster.byzantineNodes.value.filter((each) => each.revealed);
  const pastMs = viewStore.past.shown.value?.localMs;
  const changes = viewStore.past.changes.filter(({ localMs }) => localMs <= (pastMs ?? localMs));
  const date = (each: ByzantineNodeInfo): Announcement => {
    const change = findChange(
      cluster,
      changes,
      (before) => !before.byzantineNodes.map(identify).includes(identify(each)),
    );
    return { ...each, seenMs: change?.after.localMs ?? 0 };
  };
  if (pastMs === undefined) return revealed.map(date);
  return revealed.flatMap((now) => {
    const known = changes
      .at(-1)
      ?.byzantineNodes.find(({ node, strategy }) => node === now.node && strategy === now.strategy);
    if (known !== undefined) return date(known);
    // A secret role is dealt at the start of a run, although the other tabs learn it only at the end.
    return now.strategy === 'manual' ? { ...now, ended: false, seenMs: 0 } : [];
  });
}

function identify({ node, strategy, revealed, ended }: ByzantineNodeInfo): string {
  return [node, strategy, revealed, ended].join();
}
