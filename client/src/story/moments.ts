import type { NodeId } from '@quorate/shared/core';
import type { CutLinks } from './cuts.js';
import type { Told } from './proposals.js';
import type { Word } from './word.js';

/** The time of an event, in cluster time (`atMs`) and on this tab's own clock (`seenMs`). */
export type When = { readonly atMs: number; readonly seenMs: number };

/** A notable event of a run, such as an election, a crash or a commit. */
export type Moment = When &
  /** A node became leader. `untilMs` is when its leadership ended, or null while it lasts. */
  (
    | {
        readonly kind: 'leads';
        readonly node: NodeId;
        readonly reign: number;
        readonly untilMs: number | null;
      }
    /**
     * Nodes crashed at about the same time. `nodes` is sorted, and `leader` is the one that was leader, if
     * any.
     */
    | { readonly kind: 'crashed'; readonly nodes: readonly NodeId[]; readonly leader: NodeId | null }
    | { readonly kind: 'back'; readonly node: NodeId }
    /** The set of cut links changed to `links`. */
    | { readonly kind: 'cut'; readonly links: CutLinks }
    /** `count` consecutive entries were committed, of which `entry` is the last. */
    | { readonly kind: 'decided'; readonly word: Word; readonly count: number }
    /** `node` discarded an uncommitted entry, which another entry has replaced or will replace. */
    | { readonly kind: 'struck'; readonly word: Word; readonly node: NodeId }
    /** Paxos: `node` started a new ballot. */
    | { readonly kind: 'asks'; readonly node: NodeId; readonly reign: number }
    /**
     * Paxos: `node` proposed a value. If `isBound`, it had to adopt a previously accepted value instead of
     * its own.
     */
    | {
        readonly kind: 'proposes';
        readonly node: NodeId;
        readonly reign: number;
        readonly value: string;
        readonly isBound: boolean;
      }
    /** Paxos: the value that `node` originally proposed was chosen. */
    | { readonly kind: 'chosen'; readonly node: NodeId; readonly reign: number; readonly value: string }
    /** The leader of this epoch equivocated: it sent conflicting proposals to two nodes. */
    | {
        readonly kind: 'two-stories';
        readonly node: NodeId;
        readonly reign: number;
        readonly told: readonly [Told, Told];
      }
    /** `count` consecutive messages were broadcast. The last one is `text`, sent by `node`. */
    | { readonly kind: 'said'; readonly node: NodeId; readonly text: string; readonly count: number }
    /** Every running node has delivered the broadcast. */
    | { readonly kind: 'all-have'; readonly node: NodeId; readonly text: string }
  );

/** Maximum number of timeline events to keep, which is enough for a one-hour class. */
const momentsMax = 400;

/** Crashes that are less than this far apart, in real-time ms, are merged into one timeline event. */
const atOnceMs = 1_000;

/**
 * Returns the timeline with an event added. Merges consecutive commits, simultaneous crashes, consecutive
 * broadcasts, repeated overwrites of one entry, and further evidence of a leader's equivocation.
 */
export function withMoment(moments: readonly Moment[], moment: Moment): readonly Moment[] {
  const last = moments.at(-1);
  if (
    (moment.kind === 'decided' && last?.kind === 'decided') ||
    (moment.kind === 'said' && last?.kind === 'said')
  )
    return [...moments.slice(0, -1), { ...moment, count: last.count + moment.count }];
  // Sort the nodes, because each page learns of simultaneous crashes in a different order.
  if (moment.kind === 'crashed' && last?.kind === 'crashed' && moment.seenMs - last.seenMs < atOnceMs) {
    const nodes = [...new Set([...last.nodes, ...moment.nodes])].sort();
    return [...moments.slice(0, -1), { ...moment, nodes, leader: last.leader ?? moment.leader }];
  }
  if (moment.kind === 'leads') {
    // A node becomes leader at most once per epoch, so a second report is a late duplicate.
    const known = moments.findLast(
      (each) => each.kind === 'leads' && each.node === moment.node && each.reign === moment.reign,
    );
    if (known !== undefined)
      return moments.map((each) => (each === known ? { ...known, untilMs: null } : each));
  }
  // Every node that stored the entry reports the overwrite. Keep only the first.
  if (moment.kind === 'struck') {
    const row = moments.slice(moments.findLastIndex(({ kind }) => kind !== 'struck') + 1);
    if (row.some((each) => each.kind === 'struck' && each.word === moment.word)) return moments;
  }
  // Clock skew can exceed the time it takes to choose a value, so insert a ballot before its own outcome.
  const led =
    moment.kind === 'asks' || moment.kind === 'proposes'
      ? moments.findIndex((each) => each.kind === 'chosen' && each.reign >= moment.reign)
      : -1;
  const outcome = moments[led];
  if (outcome !== undefined) {
    const { atMs, seenMs } = outcome;
    return moments.toSpliced(led, 0, { ...moment, atMs, seenMs }).slice(-momentsMax);
  }
  const known =
    moment.kind === 'two-stories'
      ? moments.findLast((each) => each.kind === 'two-stories' && each.reign === moment.reign)
      : undefined;
  if (known !== undefined)
    return moments.map((each) =>
      each === known ? { ...moment, atMs: known.atMs, seenMs: known.seenMs } : each,
    );
  return [...moments, moment].slice(-momentsMax);
}

/** Returns the timeline with the node's current leadership marked as ended at `untilMs`. */
export function withEnd(moments: readonly Moment[], node: NodeId, untilMs: number): readonly Moment[] {
  const last = moments.findLast((moment) => moment.kind === 'leads' && moment.node === node);
  if (last?.kind !== 'leads' || last.untilMs !== null) return moments;
  return moments.map((moment) => (moment === last ? { ...last, untilMs } : moment));
}
