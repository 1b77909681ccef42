import type { BranchTrace, Cluster } from '../../cluster/cluster.js';
import type { Narration } from '../../model/narration/narration-state.js';
import type { TimelineEvent } from '../../model/timeline/timeline-events.js';
import { localToClusterTime } from '../../model/view-state/clock.js';
import { applyEventsToViewState } from '../../model/view-state/reduce.js';
import { emptyViewState, type ViewState } from '../../model/view-state/state.js';
import { getTimelineEventLabel } from '../../screens/cluster/headline/Timeline.js';
import { getRunProtocol, getRunText } from '../../screens/run-protocol.js';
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
 * How a branch differs from its parent. `position` is the timeline position of the first difference, or null
 * if there is none.
 */
export type BranchComparison = { readonly description: string; readonly position: number | null };

/**
 * Compares the displayed branch of the simulation with the branch that it was copied from. Returns null if
 * the user has changed nothing yet.
 */
export function compareWithParentBranch(
  stores: Stores<'cluster' | 'viewStore' | 'roster'>,
): BranchComparison | null {
  const { cluster, viewStore } = stores;
  const branches = cluster.rewind?.branches.value ?? [];
  const shown = branches.find(({ isShown }) => isShown);
  const parent = branches.find(({ id }) => id === shown?.from);
  if (shown?.change == null || parent === undefined) return null;
  const text = branchesText.value.comparison;
  const name = markUpNodeName(getBranchLabel(stores, parent));
  const trace = cluster.rewind?.parentTrace.value ?? null;
  if (trace === null) return { description: text.notPlayed(name), position: null };
  if (trace.run !== cluster.status.value.run) return { description: text.otherRun(name), position: null };
  const here = viewStore.now.value;
  // The view state needs one frame to catch up with the trace.
  if (here.run !== trace.run) return null;
  const difference = findFirstBranchDifference(
    historyOfBranch(stores, here, cluster.nowMs()),
    historyOfBranch(stores, getFinalView(cluster, trace), trace.nowMs),
  );
  if (difference === null) return { description: text.same(name), position: null };
  return {
    description: `${text.first(name)} ${describeDifference(difference)}`,
    position: difference.position,
  };
}

function describeDifference(difference: BranchDifference): string {
  const text = branchesText.value.comparison;
  const quoteEvent = (step: BranchEvent): string => markUpNodeName(step.description ?? text.anotherCommand);
  switch (difference.kind) {
    case 'other':
      return text.other(quoteEvent(difference.here), quoteEvent(difference.there));
    case 'only-here':
      return text.onlyHere(quoteEvent(difference.here));
    case 'beyond':
      return text.beyond(quoteEvent(difference.here));
    case 'only-there':
      return text.onlyThere(quoteEvent(difference.there));
  }
}

const finalViews = new WeakMap<BranchTrace, ViewState>();

/** Returns the view state at the end of another branch of the cluster's run. */
function getFinalView(cluster: Cluster, trace: BranchTrace): ViewState {
  const view =
    finalViews.get(trace) ??
    applyEventsToViewState(getRunProtocol(cluster).trace, emptyViewState(null), {
      ...trace,
      hasSharedClock: true,
    });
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
  const { branchCommitted } = getRunText(stores.cluster).wording;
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
