import { useRef } from 'preact/hooks';
import { isRunActive, needsQuorum } from '../../../cluster/cluster.js';
import { findLeaders, headlineDisplayDurationMs } from '../../../model/narration/current-state.js';
import type { TimelineEvent } from '../../../model/timeline/timeline-events.js';
import { describeEquivocation } from '../../../protocols/common/describe-event.js';
import { eventText } from '../../../protocols/common/text.js';
import type { NarratedRun } from '../../../protocols/protocol-view.js';
import type { Stores } from '../../../stores/index.js';
import { useStores } from '../../../stores/index.js';
import { usePeriodicRerender } from '../../../ui/hooks/usePeriodicRerender.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import type { HeadlineText } from '../../feature.js';
import { features } from '../../feature.js';
import { useClusterMembers } from '../../members.js';
import { getNarratedRun, getQuorumConfig, getRunProtocol, getRunProtocolText } from '../../run-protocol.js';
import { partitionsText } from '../diagram/text.js';
import { usePartitions } from '../diagram/use-partitions.js';
import { describeViolation, summarizeViolation } from '../safety/describe-violation.js';
import {
  describeAccusedNodes,
  findLatestAccusationMs,
  getAccusedNodesAtDisplayedTime,
} from '../safety/displayed-safety.js';
import { explainViolation } from '../safety/InvariantsPanel.js';
import { safetyText } from '../safety/text.js';
import { describePartition } from './describe-partition.js';
import { narrationText } from './text.js';

/** Returns the current headline, or null if there is none. */
export function useHeadline(): HeadlineText | null {
  // Render again every second, because headlines expire with time.
  usePeriodicRerender(1_000);
  const stores = useStores();
  return chooseHeadline(
    stores,
    useViolationHeadline() ?? describeNewEvidence(stores),
    usePartitionHeadline(),
  );
}

/**
 * Chooses the text of the headline. An agreement violation outranks all other events for the rest of the run.
 */
export function chooseHeadline(
  stores: Stores,
  alarm: HeadlineText | null,
  partitionHeadline: HeadlineText | null,
): HeadlineText | null {
  const violation = describeViolation(stores);
  const urgent = violation === null ? alarm : { ...violation, isViolation: true };
  for (const feature of features.value) {
    const replacement = feature.headline?.(stores) ?? null;
    if (replacement !== null) return replacement;
  }
  return urgent ?? partitionHeadline ?? describeCurrentState(stores);
}

/**
 * Returns a headline if no partition has a quorum or the leader is in a minority partition. Returns null
 * otherwise.
 */
function usePartitionHeadline(): HeadlineText | null {
  const stores = useStores();
  const { cluster, viewStore, roster } = stores;
  const partitions = usePartitions(useClusterMembers());
  const text = narrationText.value;
  const { voters, needed } = getQuorumConfig(stores);
  if (!needsQuorum(cluster)) return null;
  if (partitions.length > 0 && partitions.every(({ hasQuorum }) => !hasQuorum)) {
    const largest = Math.max(...partitions.map(({ up }) => up));
    return {
      text: eventText.value.noQuorum,
      why: partitionsText.value.noQuorumWhy(needed, largest),
    };
  }
  const [leader, ...others] = findLeaders(viewStore.panels.value.narration);
  const partition = partitions.find(({ nodes }) => leader !== undefined && nodes.includes(leader));
  if (leader === undefined || others.length > 0 || partition === undefined || partition.hasQuorum)
    return null;
  return {
    text: getRunProtocolText(cluster).wording.leaderInMinority(
      markUpNodeName(roster.nameOf(leader)),
      partition.up,
      voters.length,
    ),
    why: text.leaderInMinorityWhy(needed, voters.length),
  };
}

/** Returns the headline for the current state of the run, ignoring polls. */
export function describeCurrentState(
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster'>,
): HeadlineText | null {
  const { cluster, viewStore } = stores;
  if (!isRunActive(cluster) && viewStore.now.value.run !== null && viewStore.past.shown.value === null)
    return narrationText.value.stopped;
  const last = viewStore.panels.value.narration.events.at(-1);
  const isRecentCut =
    last?.kind === 'cut' && viewStore.localNowMs() - last.seenMs < headlineDisplayDurationMs;
  return isRecentCut
    ? describePartition(stores, last.links)
    : getRunProtocol(cluster).describeRun(getNarratedRun(stores));
}

/** How long the headline reports a new invariant violation or new evidence of equivocation, in ms. */
const alarmMs = 20_000;

/** Returns a headline for a recently violated invariant, or null if there is none. */
function useViolationHeadline(): HeadlineText | null {
  const stores = useStores();
  const { cluster, viewStore } = stores;
  const safety = viewStore.safety.value;
  const last = useRef({ what: '', sinceMs: 0 });
  const violated = safety?.invariants.filter(({ verdict }) => verdict === 'violated') ?? [];
  const what = violated.map(({ invariant }) => invariant).join();
  if (last.current.what !== what) last.current = { what, sinceMs: performance.now() };
  const [first] = violated;
  if (safety === null || first === undefined || viewStore.past.shown.value !== null) return null;
  if (performance.now() - last.current.sinceMs >= alarmMs) return null;
  return {
    text: summarizeViolation(getRunProtocolText(cluster).invariants, first),
    why: explainViolation(first, safety, stores),
    isViolation: true,
  };
}

/** The timeline events that users cause directly, and expect the headline to report at once. */
const faultEventKinds: ReadonlySet<TimelineEvent['kind']> = new Set(['crashed', 'restarted', 'cut']);

/**
 * Returns a headline for recent evidence that a node is Byzantine. Returns null if there is none, if newer
 * events have superseded it, or if an earlier time is displayed.
 */
export function describeNewEvidence(stores: Stores): HeadlineText | null {
  const { viewStore } = stores;
  const foundMs = findLatestAccusationMs(stores);
  if (foundMs === null || viewStore.past.shown.value !== null) return null;
  const { events } = viewStore.panels.value.narration;
  const later = events.filter(({ kind, seenMs }) => kind !== 'equivocation' && seenMs > foundMs);
  const durationMs = later.length === 0 ? alarmMs : headlineDisplayDurationMs;
  if (viewStore.localNowMs() - foundMs >= durationMs || later.some(({ kind }) => faultEventKinds.has(kind)))
    return null;
  const accused = getAccusedNodesAtDisplayedTime(stores).nodes;
  const equivocation = events.findLast(
    (event) => event.kind === 'equivocation' && accused.includes(event.node),
  );
  if (equivocation?.kind !== 'equivocation')
    return { text: `${describeAccusedNodes(stores).description}.`, why: safetyText.value.byzantineWhy };
  const run = getNarratedRun(stores);
  // Once the node is known, its replacement is more important than the evidence against it.
  const isHandled = run.isKnownByzantine(equivocation.node) && hasQuorumLeftEpoch(run, equivocation.epoch);
  return isHandled ? null : describeEquivocation(run, equivocation);
}

function hasQuorumLeftEpoch({ state, quorum }: NarratedRun, epoch: number): boolean {
  return (
    [...state.narration.members.values()].filter((member) => member.epoch > epoch).length >= quorum.needed
  );
}
