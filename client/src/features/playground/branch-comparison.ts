import type { BranchTrace, Cluster } from '../../cluster/cluster.js';
import type { Narration } from '../../model/narration/narration-state.js';
import type { TimelineEvent } from '../../model/timeline/timeline-events.js';
import { localToClusterTime } from '../../model/view-state/clock.js';
import type { ViewState } from '../../model/view-state/state.js';
import { reduceWholeTrace } from '../../model/view-state/whole-trace.js';
import { getTimelineEventLabel } from '../../screens/cluster/headline/Timeline.js';
import { getRunProtocol, getRunProtocolText } from '../../screens/run-protocol.js';
import type { Stores } from '../../stores/index.js';
import { redact } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { getBranchLabel } from './describe-action.js';
import {
  type BranchDifference,
  type BranchEvent,
  type BranchHistory,
  findFirstBranchDifference,
} from './difference.js';
import { branchesText } from './text.js';

/**
 * How a branch differs from another one. `position` is the timeline position of the first difference, or null
 * if there is none.
 */
export type BranchComparison = { readonly description: string; readonly position: number | null };

/**
 * Compares the timeline of the displayed branch with that of the branch displayed before it. Returns null if
 * there is no other branch, or if the user has changed nothing yet in a new one.
 */
export function compareWithPreviousBranch(
  stores: Stores<'cluster' | 'viewStore' | 'roster'>,
): BranchComparison | null {
  const { cluster, viewStore } = stores;
  const branches = cluster.rewind?.branches.value ?? [];
  const trace = cluster.rewind?.previousTrace.value ?? null;
  const previous = branches.find(({ id }) => id === trace?.branch);
  const isUnchanged = branches.some(
    ({ isShown, from, change }) => isShown && from !== null && change === null,
  );
  const here = viewStore.now.value;
  // The view state has no run until it catches up with the trace, which takes one frame.
  if (trace === null || previous === undefined || isUnchanged || here.run === null) return null;
  const name = markUpNodeName(getBranchLabel(stores, previous));
  const difference = findFirstBranchDifference(
    historyOfBranch(stores, here, cluster.nowMs()),
    historyOfBranch(stores, getFinalView(cluster, trace), trace.nowMs),
  );
  return describeDifference(difference, name);
}

function describeDifference(difference: BranchDifference | null, other: string): BranchComparison {
  const text = branchesText.value.comparison;
  if (difference === null) return { description: text.same(other), position: null };
  const { position } = difference;
  const label = (step: BranchEvent): string => markUpNodeName(step.description ?? text.anotherCommand);
  switch (difference.kind) {
    case 'other':
      return { description: text.other(other, label(difference.here), label(difference.there)), position };
    case 'only-here':
      return { description: text.onlyHere(other, label(difference.here)), position };
    case 'only-there':
      return { description: text.onlyThere(other, label(difference.there)), position };
    case 'beyond':
      return { description: text.beyond(other), position: null };
  }
}

const finalViews = new WeakMap<BranchTrace, ViewState>();

/** Returns the view state at the end of another branch of the cluster's run. */
function getFinalView(cluster: Cluster, trace: BranchTrace): ViewState {
  const view = finalViews.get(trace) ?? reduceWholeTrace(getRunProtocol(cluster).trace, trace);
  finalViews.set(trace, view);
  return view;
}

function historyOfBranch(
  stores: Stores<'cluster' | 'roster'>,
  { narration, clock }: ViewState,
  nowMs: number,
): BranchHistory {
  const steps = narration.events.flatMap((event, position) =>
    descriptionsOf(stores, narration, event).map((description) => ({
      description,
      position,
      clusterMs: event.atMs,
    })),
  );
  return { steps, nowMs: localToClusterTime(clock, nowMs) };
}

/**
 * Returns the descriptions of a timeline event. An event that covers several commands gets one per command,
 * because two branches may first differ at any of them.
 */
function descriptionsOf(
  stores: Stores<'cluster' | 'roster'>,
  narration: Narration,
  timelineEvent: TimelineEvent,
): readonly (string | null)[] {
  const text = branchesText.value.comparison;
  const { branchCommitted } = getRunProtocolText(stores.cluster).wording;
  const row = (count: number, last: readonly string[]) => [
    ...Array<null>(count - last.length).fill(null),
    ...last,
  ];
  if (timelineEvent.kind === 'broadcast')
    return row(timelineEvent.count, [text.broadcast(redact(timelineEvent.text))]);
  if (timelineEvent.kind !== 'committed') return [getTimelineEventLabel(stores, timelineEvent)];
  const entries = [...narration.committed.values()];
  const known = entries.slice(0, entries.indexOf(timelineEvent.entry) + 1).slice(-timelineEvent.count);
  return row(
    timelineEvent.count,
    known.map((entry) => branchCommitted(redact(entry.text))),
  );
}
