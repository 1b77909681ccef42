import { toleratesByzantine } from '../../cluster/cluster.js';
import { countColludersNeededToBreakSafety } from '../../cluster/state/membership/voters.js';
import { findLeaders } from '../../cluster/state/narration/current-state.js';
import { describeEquivocation } from '../../protocols/common/describe-event.js';
import type { NarratedRun, Report } from '../../protocols/protocol-view.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { type Announcement, listAnnouncements } from '../announcements.js';
import {
  describeAccusedNodes,
  findLatestAccusationMs,
  getAccusedNodesAtDisplayedTime,
} from '../safety/displayed-safety.js';
import { safetyText } from '../safety/text.js';
import type { Stores } from '../stores/index.js';
import { byzantineStateText } from '../text.js';
import { reportSentMessages } from './sent-messages.js';
import { isWaitingToLead, reportSentValues } from './sent-values.js';
import { behaviourText } from './text.js';

/** Reports who has turned Byzantine and what they have sent. It never names a node whose behaviour is secret. */
export function listByzantineReports(stores: Stores, run: NarratedRun): readonly Report[] {
  const announcements = listAnnouncements(stores);
  const active = announcements.filter(({ ended }) => !ended);
  const current = announcements.filter(
    ({ node, ended }) => !ended || !active.some((each) => each.node === node),
  );
  const ownFirst = active.toSorted((a, b) => Number(b.node === run.self) - Number(a.node === run.self));
  const reportSent = toleratesByzantine(stores.cluster) ? reportSentMessages : reportSentValues;
  const sent = ownFirst.map((each) => reportSent(run, each)).find((report) => report !== null);
  return [
    ...(sent === undefined ? reportEvidence(stores, run) : [sent]),
    ...current.map((each) => ({
      text: describeAnnouncement(stores, run, each, active),
      why: each.ended ? '' : byzantineStateText.value.strategies[each.strategy].text,
      seenMs: each.seenMs,
    })),
  ];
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
  if (!toleratesByzantine(cluster) && isWaitingToLead(run, node, strategy) && primary !== undefined)
    return text.needsLeader(who, primary === run.self ? null : markUpNodeName(run.nameOf(primary)));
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
