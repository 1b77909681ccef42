import { isRunActive } from '../../cluster/cluster.js';
import { headlineDisplayDurationMs, isProgressEvent } from '../../cluster/state/narration/current-state.js';
import type { ExplainedSentence, Report } from '../../protocols/protocol-view.js';
import { usePeriodicRerender } from '../../ui/hooks/usePeriodicRerender.js';
import { features, type HeadlineText } from '../feature.js';
import { getNarratedRun, getRunProtocol } from '../run-protocol.js';
import { describeViolation } from '../safety/describe-violation.js';
import { type Stores, useStores } from '../stores/index.js';
import { reportBlockingPartition, reportLatestFault, reportSilentNodes } from './fault-reports.js';
import { reportOwnCommand } from './own-command.js';
import { narrationText } from './text.js';

/** Returns the current headline, or null if there is none. */
export function useHeadline(): HeadlineText | null {
  // The choice depends on the age of the newest report.
  usePeriodicRerender(1_000);
  return chooseHeadline(useStores());
}

/** Returns a feature's own headline, a violation that the user has not dismissed, or else a report on the run. */
export function chooseHeadline(stores: Stores): HeadlineText | null {
  const { cluster, viewStore } = stores;
  for (const feature of features.value) {
    const replacement = feature.headline?.(stores) ?? null;
    if (replacement !== null) return replacement;
  }
  const violation = describeViolation(stores);
  if (violation !== null) return { ...withCause(stores, violation), isViolation: true };
  if (!isRunActive(cluster) && viewStore.now.value.run !== null && viewStore.past.shown.value === null)
    return narrationText.value.stopped;
  return chooseReport(listReports(stores), viewStore.localNowMs()) ?? reportMissingTraces(stores);
}

function reportMissingTraces({ cluster, connection, viewStore }: Stores): HeadlineText | null {
  const isLive = connection !== null && viewStore.past.shown.value === null;
  const isMissing = cluster.status.value.voters.some(
    (node) => !viewStore.now.value.nodes.get(node)?.observation,
  );
  return isLive && isMissing ? narrationText.value.connecting : null;
}

/** Adds what a Byzantine node has sent, which the violation would otherwise hide as soon as it arrives. */
function withCause(stores: Stores, violation: ExplainedSentence): ExplainedSentence {
  const cause = listReports(stores).find(({ explainsViolation }) => explainsViolation);
  if (cause === undefined) return violation;
  return { text: narrationText.value.violatedAfter(cause.text), why: `${violation.text} ${cause.why}` };
}

/**
 * Returns the newest report. After a few seconds, it gives way to the first ongoing one. Of two equally new
 * reports, the first is chosen.
 */
function chooseReport(reports: readonly Report[], nowMs: number): Report | null {
  const [newest] = reports.toSorted((a, b) => (b.seenMs ?? 0) - (a.seenMs ?? 0));
  if (newest === undefined) return null;
  const isRecent = nowMs - (newest.seenMs ?? 0) < headlineDisplayDurationMs;
  return isRecent ? newest : (reports.find(({ isOngoing }) => isOngoing) ?? newest);
}

/** Returns everything that the headline could say about the run, most important first. */
function listReports(stores: Stores): readonly Report[] {
  const run = { ...getNarratedRun(stores), ...(stores.navigation.isProjector && { self: null }) };
  const protocol = getRunProtocol(stores.cluster);
  const progress = protocol.describeRun(run);
  const progressMs = run.state.narration.events.findLast(isProgressEvent)?.seenMs ?? 0;
  const stalled = protocol.describeStalledNodes?.(run) ?? null;
  return [
    reportLatestFault(stores, run, progress),
    reportOwnCommand(stores, run),
    reportBlockingPartition(stores, run),
    ...features.value.flatMap((feature) => feature.reports?.(stores, run) ?? []),
    progress && { seenMs: progressMs, ...progress },
    stalled && { ...stalled, isOngoing: true },
    reportSilentNodes(stores, run),
  ].filter((report) => report !== null);
}
