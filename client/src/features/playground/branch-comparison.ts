import type { Narration } from '../../model/narration/narration-state.js';
import type { TimelineEvent } from '../../model/timeline/timeline-events.js';
import { getTimelineEventLabel } from '../../screens/cluster/headline/Timeline.js';
import { getRunText } from '../../screens/run-protocol.js';
import type { Stores } from '../../stores/index.js';
import { redact } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { PlaygroundState } from './context.js';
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
  stores: Stores<'cluster' | 'roster'>,
  playground: PlaygroundState | null,
): BranchComparison | null {
  const branches = stores.cluster.rewind?.branches.value ?? [];
  const shown = branches.find(({ isShown }) => isShown);
  const parent = branches.find(({ id }) => id === shown?.from);
  if (playground === null || shown?.cluster == null || shown.change === null || parent === undefined)
    return null;
  const text = branchesText.value.comparison;
  const name = markUpNodeName(getBranchLabel(stores, parent));
  if (parent.cluster === null) return { description: text.notPlayed(name), position: null };
  const [here, there] = [shown.cluster.status.value, parent.cluster.status.value];
  if (here.run !== there.run || here.protocol !== there.protocol)
    return { description: text.otherRun(name), position: null };
  // The parent's view state needs one frame to catch up with its trace.
  if (playground.storesOf(parent.cluster).viewStore.now.value.run !== there.run) return null;
  const difference = findFirstBranchDifference(
    historyOfBranch(playground.storesOf(shown.cluster)),
    historyOfBranch(playground.storesOf(parent.cluster)),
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

function historyOfBranch(stores: Stores<'cluster' | 'viewStore' | 'roster'>): BranchHistory {
  const { cluster, viewStore } = stores;
  const { rewind } = cluster;
  if (rewind === null) throw new Error('A branch must be a cluster that can be rewound.');
  const { narration, clock } = viewStore.now.value;
  // Compare branches in simulation time, because the page's clock keeps running while a slow machine or
  // hidden tab delays the simulation.
  const speeds = clock.segments.map(({ localMs, rate }) => ({
    fromMs: rewind.simulationTimeAt(localMs),
    rate,
  }));
  const clusterMsAt = (wallMs: number): number => {
    const untilMs = rewind.simulationTimeAt(wallMs);
    const spans = speeds.map(
      ({ fromMs, rate }, i) =>
        rate * Math.max(0, Math.min(untilMs, speeds[i + 1]?.fromMs ?? untilMs) - fromMs),
    );
    return spans.reduce((sum, ms) => sum + ms, 0);
  };
  const steps = narration.events.flatMap((timelineEvent, position) => {
    const clusterMs = clusterMsAt(timelineEvent.seenMs);
    return descriptionsOf(stores, narration, timelineEvent).map((description) => ({
      description,
      position,
      clusterMs,
    }));
  });
  return { steps, nowMs: clusterMsAt(Number.POSITIVE_INFINITY) };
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
