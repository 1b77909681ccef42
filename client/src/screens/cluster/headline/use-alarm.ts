import { useRef } from 'preact/hooks';
import { describeEquivocation } from '../../../protocols/common/describe-event.js';
import { describeInvariant } from '../../../protocols/common/invariant-text.js';
import { useCluster, useRoom, useRoster, useViewStore } from '../../../stores/index.js';
import { getNarratedRun, getRunText } from '../../run-protocol.js';
import { describeAccusedNodes, getAccusedNodesAtDisplayedTime } from '../safety/accused-nodes.js';
import { explainViolation } from '../safety/InvariantsPanel.js';
import { safetyText } from '../safety/text.js';

/** How long the headline reports a new invariant violation or new evidence of equivocation, in ms. */
const alarmMs = 20_000;

/**
 * Returns a headline for a recently violated invariant or for new evidence against a node, or null if there
 * is neither.
 */
export function useAlarmHeadline(): { readonly text: string; readonly why: string } | null {
  const cluster = useCluster();
  const room = useRoom();
  const viewStore = useViewStore();
  const roster = useRoster();
  const stores = { cluster, room, viewStore, roster };
  const safety = viewStore.safety.value;
  const last = useRef({ what: '', sinceMs: 0 });
  const violated = safety?.invariants.filter(({ verdict }) => verdict === 'violated') ?? [];
  const accused = getAccusedNodesAtDisplayedTime(stores).nodes;
  const what = [...violated.map(({ invariant }) => invariant), ...accused].join();
  if (last.current.what !== what) last.current = { what, sinceMs: performance.now() };
  const isRecent = what !== '' && performance.now() - last.current.sinceMs < alarmMs;
  if (!isRecent || viewStore.past.shown.value !== null) return null;
  const text = safetyText.value;
  const [first] = violated;
  const { events: timelineEvents } = viewStore.panels.value.narration;
  const equivocation = timelineEvents.findLast(
    (timelineEvent) => timelineEvent.kind === 'equivocation' && accused.includes(timelineEvent.node),
  );
  if (first === undefined && equivocation?.kind === 'equivocation')
    return describeEquivocation(getNarratedRun(stores), equivocation);
  if (first === undefined || safety === null)
    return { text: `${describeAccusedNodes(stores).description}.`, why: text.byzantineWhy };
  return {
    text: text.isViolated(describeInvariant(getRunText(cluster).invariants, first).name),
    why: explainViolation(first, safety, stores),
  };
}
