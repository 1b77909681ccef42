import type { ByzantineNodeInfo } from '../api/types.js';
import type { Cluster } from '../cluster/cluster.js';
import type { Stores } from './stores/index.js';

/** A Byzantine behaviour that the whole room knows about, with the time at which this tab saw it start or end. */
export type Announcement = ByzantineNodeInfo & { readonly seenMs: number };

type Change = { readonly atMs: number; readonly behaviours: readonly Announcement[] };

const maxChanges = 500;

/** The room does not record when a behaviour changed, so each tab notes when it sees the change. */
const histories = new WeakMap<Cluster, readonly Change[]>();

/** Returns the public Byzantine behaviours as they were at the displayed time. It reads signals. */
export function listAnnouncements({
  cluster,
  viewStore,
}: Stores<'cluster' | 'viewStore'>): readonly Announcement[] {
  if (!histories.has(cluster)) cluster.byzantineNodes.subscribe(() => recordChange(cluster));
  // The caller may be notified of a change before the subscription is.
  const history = recordChange(cluster);
  const revealed = cluster.byzantineNodes.value.filter((each) => each.revealed);
  const pastMs = viewStore.past.shown.value?.localMs;
  if (pastMs === undefined) return history.at(-1)?.behaviours.filter((each) => each.revealed) ?? [];
  const then = history.findLast(({ atMs }) => atMs <= pastMs)?.behaviours ?? [];
  return revealed.flatMap((now) => {
    const known = then.find(({ node, strategy }) => node === now.node && strategy === now.strategy);
    // A secret role is dealt at the start of a run, although the other tabs learn it only at the end.
    return known ?? (now.strategy === 'manual' ? { ...now, ended: false, seenMs: 0 } : []);
  });
}

function recordChange(cluster: Cluster): readonly Change[] {
  const history = histories.get(cluster) ?? [];
  const [before, now] = [history.at(-1)?.behaviours, cluster.byzantineNodes.peek()];
  if (before?.map(identify).join() === now.map(identify).join()) return history;
  const atMs = cluster.nowMs();
  const behaviours = now.map(
    (each) =>
      before?.find((old) => identify(old) === identify(each)) ?? {
        ...each,
        seenMs: before === undefined ? 0 : atMs,
      },
  );
  const next = [...history, { atMs, behaviours }].slice(-maxChanges);
  histories.set(cluster, next);
  return next;
}

function identify({ node, strategy, revealed, ended }: ByzantineNodeInfo): string {
  return [node, strategy, revealed, ended].join();
}
