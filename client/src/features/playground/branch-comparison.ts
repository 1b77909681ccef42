import { getOrCreateScreen } from '../../app/screens.js';
import type { Narration, TimelineEvent } from '../../model/narration/index.js';
import type { PlaygroundBranchApp } from '../../screens/app.js';
import { getTimelineEventLabel } from '../../screens/cluster/Timeline.js';
import { getProtocolStrings } from '../../screens/parts/protocol-terms.js';
import type { Screen } from '../../screens/screen.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { redact } from '../../ui/redaction/redact.js';
import { getBranchLabel } from './describe-action.js';
import {
  type BranchDifference,
  type BranchEvent,
  type BranchHistory,
  findFirstBranchDifference,
} from './difference.js';

/**
 * How a branch differs from its parent. `position` is the timeline position of the first difference, or null
 * if there is none.
 */
export type BranchComparison = { readonly description: string; readonly position: number | null };

/**
 * Compares the displayed branch of the simulation with the branch that it was copied from. Returns null if
 * the user has changed nothing yet.
 */
export function compareWithParentBranch(screen: Screen): BranchComparison | null {
  const { playground } = screen.app;
  const branches = playground?.challenge === null ? playground.branches.value : [];
  const shown = branches.find(({ isShown }) => isShown);
  const parent = branches.find(({ id }) => id === shown?.from);
  if (shown?.app == null || shown.change === null || parent === undefined) return null;
  const text = runStrings.value.branches.comparison;
  const name = markUpNodeName(getBranchLabel(screen, parent));
  if (parent.app === null) return { description: text.notPlayed(name), position: null };
  const [here, there] = [shown.app.status.value, parent.app.status.value];
  if (here.run !== there.run || here.protocol !== there.protocol)
    return { description: text.otherRun(name), position: null };
  // The parent's view state needs one frame to catch up with its trace.
  if (getOrCreateScreen(parent.app).store.now.value.run !== there.run) return null;
  const difference = findFirstBranchDifference(historyOfBranch(shown.app), historyOfBranch(parent.app));
  if (difference === null) return { description: text.same(name), position: null };
  return {
    description: `${text.first(name)} ${describeDifference(difference)}`,
    position: difference.position,
  };
}

function describeDifference(difference: BranchDifference): string {
  const text = runStrings.value.branches.comparison;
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

function historyOfBranch(app: PlaygroundBranchApp): BranchHistory {
  const screen = getOrCreateScreen(app);
  const { narration, clock } = screen.store.now.value;
  // Compare branches in simulation time, because the page's clock keeps running while a slow machine or
  // hidden tab delays the simulation.
  const speeds = clock.segments.map(({ localMs, rate }) => ({ fromMs: app.simulationTimeAt(localMs), rate }));
  const clusterMsAt = (wallMs: number): number => {
    const untilMs = app.simulationTimeAt(wallMs);
    const spans = speeds.map(
      ({ fromMs, rate }, i) =>
        rate * Math.max(0, Math.min(untilMs, speeds[i + 1]?.fromMs ?? untilMs) - fromMs),
    );
    return spans.reduce((sum, ms) => sum + ms, 0);
  };
  const steps = narration.events.flatMap((timelineEvent, position) => {
    const clusterMs = clusterMsAt(timelineEvent.seenMs);
    return descriptionsOf(screen, narration, timelineEvent).map((description) => ({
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
  screen: Screen,
  narration: Narration,
  timelineEvent: TimelineEvent,
): readonly (string | null)[] {
  const text = getProtocolStrings(screen.profile).branches.comparison;
  const row = (count: number, last: readonly string[]) => [
    ...Array<null>(count - last.length).fill(null),
    ...last,
  ];
  if (timelineEvent.kind === 'broadcast')
    return row(timelineEvent.count, [text.broadcast(redact(timelineEvent.text))]);
  if (timelineEvent.kind !== 'committed') return [getTimelineEventLabel(screen, timelineEvent)];
  const entries = [...narration.committed.values()];
  const known = entries.slice(0, entries.indexOf(timelineEvent.entry) + 1).slice(-timelineEvent.count);
  return row(
    timelineEvent.count,
    known.map((entry) => text.committed(redact(entry.text))),
  );
}
