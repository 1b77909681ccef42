import type { ByzantineNodeInfo } from '../../api/types.js';
import { type Cluster, toleratesByzantine } from '../../cluster/cluster.js';
import { countColludersNeededToBreakSafety } from '../../cluster/state/membership/voters.js';
import { findLeaders } from '../../cluster/state/narration/current-state.js';
import { describeEquivocation } from '../../protocols/common/describe-event.js';
import type { NarratedRun, Report } from '../../protocols/protocol-view.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import {
  describeAccusedNodes,
  findLatestAccusationMs,
  getAccusedNodesAtDisplayedTime,
} from '../safety/displayed-safety.js';
import { safetyText } from '../safety/text.js';
import type { Stores } from '../stores/index.js';
import { byzantineStateText } from '../text.js';
import { reportSentMessages } from './sent-messages.js';
import { behaviourText } from './text.js';

/** A behaviour that the whole room knows about, with the time at which this tab saw it start or end. */
type Announcement = ByzantineNodeInfo & { readonly seenMs: number };

/** The room does not record when a behaviour changed, so each tab notes when it first sees the change. */
const announcementTimes = new WeakMap<Cluster, ReadonlyMap<string, number>>();

/** Reports who has turned Byzantine and what they have sent. It never names a node whose behaviour is secret. */
export function listByzantineReports(stores: Stores, run: NarratedRun): readonly Report[] {
  const pastMs = stores.viewStore.past.shown.value?.localMs ?? Number.POSITIVE_INFINITY;
  const announcements = listAnnouncements(stores.cluster).filter(({ seenMs }) => seenMs <= pastMs);
  const active = announcements.filter(({ ended }) => !ended);
  const current = announcements.filter(
    ({ node, ended }) => !ended || !active.some((each) => each.node === node),
  );
  const ownFirst = active.toSorted((a, b) => Number(b.node === run.self) - Number(a.node === run.self));
  const sent = ownFirst.map((each) => reportSentMessages(run, each)).find((report) => report !== null);
  return [
    ...(sent === undefined ? reportEvidence(stores, run) : [sent]),
    ...current.map((each) => ({
      text: describeAnnouncement(stores, run, each, active),
      why: each.ended ? '' : byzantineStateText.value.strategies[each.strategy].text,
      seenMs: each.seenMs,
    })),
  ];
}

function listAnnouncements(cluster: Cluster): readonly Announcement[] {
  const [before, times] = [announcementTimes.get(cluster), new Map<string, number>()];
  announcementTimes.set(cluster, times);
  return cluster.byzantineNodes.value
    .filter(({ revealed }) => revealed)
    .map((each) => {
      const key = [cluster.status.value.run, each.node, each.strategy, each.ended].join();
      const seenMs = before?.get(key) ?? cluster.nowMs();
      times.set(key, seenMs);
      return { ...each, seenMs };
    });
}

/** Says that a node has turned Byzantine, and what must happen for that to have an effect. */
function describeAnnouncement(
  { cluster }: Stores,
  run: NarratedRun,
  { node, strategy, ended }: Announcement,
  active: readonly Announcement[],
): string {
  const text = behaviourText.value;
  const who = node === run.self ? null : markUpNodeName(run.nameOf(node));
  if (ended) return text.ended(who);
  const [primary] = findLeaders(run.state.narration);
  if (strategy === 'colluding' && primary !== undefined && toleratesByzantine(cluster)) {
    const colluders = active.flatMap((each) => (each.strategy === strategy ? each.node : []));
    const missing = countColludersNeededToBreakSafety(run.quorum) - colluders.length;
    if (!colluders.includes(primary)) return text.needsPrimary(who, markUpNodeName(run.nameOf(primary)));
    if (missing > 0) return text.needsColluders(who, missing);
  }
  // A PBFT replica cannot forge a request, so it equivocates between the new command and the one before it.
  const needsTwo = strategy === 'equivocating' && toleratesByzantine(cluster);
  const second = run.state.narration.proposals.size === 0 ? text.submitTwo : text.submitAnother;
  return `${text.started(who, byzantineStateText.value.strategies[strategy].name)} ${needsTwo ? second : text.submit}`;
}

/** Reports the latest conflicting proposals or, without any, that there is evidence against a node. */
function reportEvidence(stores: Stores, run: NarratedRun): readonly Report[] {
  const accusedMs = findLatestAccusationMs(stores);
  const event = run.state.narration.events.findLast((each) => each.kind === 'equivocation');
  const { description, isRevealed } = describeAccusedNodes(stores);
  const isExplained = getAccusedNodesAtDisplayedTime(stores).nodes.every((node) => node === event?.node);
  if (event !== undefined && isExplained)
    return [{ ...describeEquivocation(run, event), seenMs: Math.max(event.seenMs, accusedMs ?? 0) }];
  const why = isRevealed ? '' : safetyText.value.byzantineWhy;
  return accusedMs === null ? [] : [{ text: `${description}.`, why, seenMs: accusedMs }];
}
