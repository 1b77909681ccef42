import { affectsLink } from '@quorate/runtime/faults';
import { isKnownToBeDown, isNodeUp } from '../../api/availability.js';
import { isRunActive } from '../../cluster/cluster.js';
import { findLatestSubmission, findSubmissionMs } from '../../cluster/state/narration/current-state.js';
import { markNodeReachableAgain } from '../../cluster/state/narration/narration.js';
import type { CutLinks } from '../../cluster/state/timeline/timeline-events.js';
import { clusterToLocalTime } from '../../cluster/state/view-state/clock.js';
import type { Episode, NarratedRun } from '../../protocols/protocol-view.js';
import { getCatchUpMonitor } from '../../room/observation/trace/catch-up.js';
import { usePeriodicRerender } from '../../ui/hooks/timers.js';
import { joinSentences } from '../../ui/text/sentence.js';
import { features, type HeadlineText } from '../feature.js';
import { getNarratedRun, getRunProtocol } from '../run-protocol.js';
import { describeViolation } from '../safety/describe-violation.js';
import { type Stores, useStores } from '../stores/index.js';
import { listFaultCauses } from './causes.js';
import { describeOwnCommand, findOwnCommand, findWaitingCommand } from './own-command.js';
import { narrationText } from './text.js';

/** How long after a node has stopped its page may still learn of the next run, in ms. */
const nextRunMs = 3_000;

/** A node whose trace is newer than this many ms is responding. */
const recentTraceMs = 3_000;

/** Returns the current headline, or null if there is none. */
export function useHeadline(): HeadlineText | null {
  // The reason may count down to a timeout.
  usePeriodicRerender(1_000);
  return chooseHeadline(useStores());
}

/** Returns a feature's own headline, a violation that the user has not dismissed, or else the current episode. */
export function chooseHeadline(stores: Stores): HeadlineText | null {
  const { cluster, connection, viewStore } = stores;
  const text = narrationText.value;
  for (const feature of features.value) {
    const replacement = feature.headline?.(stores) ?? null;
    if (replacement !== null) return replacement;
  }
  const isLive = viewStore.past.shown.value === null;
  const connecting = isLive && connection !== null && isRunActive(cluster) ? text.connecting : null;
  const violation = describeViolation(stores);
  if (violation !== null) return { ...violation, isViolation: true };
  if (connecting !== null && isOutOfDate(stores)) return connecting;
  if (isLive && !isRunActive(cluster) && viewStore.now.value.run !== null) return text.stopped;
  return narrateEpisode(stores, getObservedRun(stores)) ?? connecting;
}

/** Returns whether this page has just opened or woken up, or still shows a run that is being replaced. */
function isOutOfDate({ cluster, room, roster, viewStore }: Stores): boolean {
  const [{ run, voters }, view] = [cluster.status.value, viewStore.now.value];
  const hasJustStopped = (voter: string): boolean => {
    const node = view.nodes.get(voter);
    return (
      node?.nodeState === 'stopped' &&
      cluster.nowMs() - clusterToLocalTime(view.clock, node.sinceMs) < nextRunMs
    );
  };
  const live = room?.followed ?? null;
  const others = voters.filter((node) => node !== roster.self?.id);
  // The roster is throttled, so it can still lack every link when the room already has them.
  const isRosterBehind = !others.some((node) => roster.isUp(node)) && others.some((node) => live?.isUp(node));
  const isBehind = live !== null && (getCatchUpMonitor(live).isBehind.value || isRosterBehind);
  return isBehind || view.run !== run || voters.some(hasJustStopped);
}

/**
 * Joins the latest action on the cluster with the protocol's response to it, and later with its outcome. A command starts
 * an episode of its own, whose cause is the newest fault that persists.
 */
function narrateEpisode(stores: Stores, run: NarratedRun): HeadlineText | null {
  const { members, committed } = run.state.narration;
  if (run.quorum.voters.length > 0 && run.quorum.voters.every((node) => members.get(node)?.isUp === false))
    return { text: narrationText.value.allDown, why: run.text.wording.allDownWhy(committed.size) };
  const causes = [
    ...features.value.flatMap((feature) => feature.causes?.(stores, run) ?? []),
    ...listFaultCauses(stores, run),
  ].sort((a, b) => b.seenMs - a.seenMs);
  const sinceMs = causes[0]?.sinceMs ?? causes[0]?.seenMs ?? Number.NEGATIVE_INFINITY;
  const submission = findLatestSubmission(run.state.narration);
  const own = findOwnCommand(stores, run, submission, sinceMs);
  // A command's success starts no episode, so the repair that preceded it stays in the sentence.
  const hasSucceeded = own?.outcome.type === 'sent' || own?.outcome.type === 'chosen';
  const commandMs =
    (hasSucceeded ? undefined : own?.changedMs) ??
    (submission && findSubmissionMs(run.state.narration, submission)) ??
    Number.NEGATIVE_INFINITY;
  const cause = causes.find(({ isFault, seenMs, untilMs = seenMs }) => isFault || untilMs > commandMs);
  const episode: Episode = {
    sinceMs,
    returned: cause?.returned ?? [],
    withholding: causes.flatMap(({ withholding = [] }) => withholding),
    ownCommand: findWaitingCommand(stores),
  };
  const reported = getRunProtocol(stores.cluster).describeRun(run, episode);
  const progress = (own && describeOwnCommand(stores, run, own, reported)) ?? reported;
  if (cause === undefined) return progress;
  // While a command is held up, the reason may be an older fault.
  const isHeldUp = ['working', 'blocked', 'electing'].includes(progress?.stage ?? '');
  const { explain } =
    (isHeldUp && !cause.explain && causes.find((each) => each.isFault && each.explain)) || cause;
  const { text = '', why = '' } = { ...progress, ...explain?.(progress) };
  const isUnharmed = cause.isFault && progress?.stage === 'decided';
  return {
    text: isUnharmed ? narrationText.value.despite(cause.text, text) : joinSentences(cause.text, text),
    why,
  };
}

/**
 * Returns the displayed run, corrected by the room's latest knowledge of the tabs and faults. A node whose tab is silent counts as
 * down, because its last report may no longer hold.
 */
function getObservedRun(stores: Stores): NarratedRun {
  const run = { ...getNarratedRun(stores), ...(stores.navigation.isProjector && { self: null }) };
  if (stores.viewStore.past.shown.value !== null || stores.connection === null) return run;
  const when = { atMs: stores.viewStore.liveMs(), seenMs: stores.cluster.nowMs() };
  const live = stores.room?.followed;
  const wokeAtMs = (live && getCatchUpMonitor(live).wokeAtMs) ?? Number.NEGATIVE_INFINITY;
  const silent = new Set<string>();
  let narration = { ...run.state.narration, cut: listCutLinks(stores, run) };
  for (const tab of stores.roster.tabs) {
    const member = narration.members.get(tab.id);
    // A page that has just opened or woken gets a locked phone's trace from another tab, long before its own link fails.
    const isOverdue = member?.isUp && !member.isReturning && live?.trace.isSummaryOverdue(tab.id);
    // A newcomer gets the traces of the nodes to which it has no link yet.
    const tracedMs = clusterToLocalTime(run.state.clock, run.state.tracedUntilMs.get(tab.id) ?? 0);
    const isUnlinked =
      ['connecting', 'backoff'].includes(tab.link) &&
      run.nowMs - tracedMs > recentTraceMs &&
      (!(tab.id in run.status.nodes) || isOverdue || tracedMs < wokeAtMs);
    const isUp = isNodeUp(tab) && !(isUnlinked && member !== undefined);
    if (!isUp && !isKnownToBeDown(tab) && !member?.hasReportedCrash) silent.add(tab.id);
    if (isUp && run.state.down.has(tab.id)) narration = markNodeReachableAgain(narration, tab.id, when);
    if (!isUp && member?.isUp)
      narration = { ...narration, members: new Map(narration.members).set(tab.id, { ...member, isUp }) };
  }
  return { ...run, state: { ...run.state, narration }, isLive: true, wasSilent: (node) => silent.has(node) };
}

/** Lists the cut links among the drawn nodes and the user's own, which may be only a client. */
function listCutLinks({ cluster, roster }: Stores, { self }: NarratedRun): CutLinks {
  const cuts = cluster.faults.value.flatMap(({ fault }) => (fault.kind === 'cut' ? fault : []));
  const nodes = [...new Set(roster.nodes.value.concat(self ?? []))];
  return nodes.flatMap((from) =>
    nodes
      .filter((to) => to !== from && cuts.some((cut) => affectsLink(cut, from, to)))
      .map((to) => [from, to] as const),
  );
}
