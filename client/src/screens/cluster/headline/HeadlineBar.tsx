import { useRef } from 'preact/hooks';
import { isRunActive, needsQuorum } from '../../../cluster/cluster.js';
import { findLeaders, headlineDisplayDurationMs } from '../../../model/narration/current-state.js';
import type { TimelineEvent } from '../../../model/timeline/timeline-events.js';
import { describeEquivocation } from '../../../protocols/common/describe-event.js';
import { eventText } from '../../../protocols/common/text.js';
import type { NarratedRun } from '../../../protocols/protocol-view.js';
import type { Stores } from '../../../stores/index.js';
import { useStores } from '../../../stores/index.js';
import { useIsNarrow } from '../../../ui/hooks/useIsNarrow.js';
import { usePeriodicRerender } from '../../../ui/hooks/usePeriodicRerender.js';
import { Sentence } from '../../../ui/Sentence.js';
import { markUpNodeName, stripMarkup } from '../../../ui/text/sentence.js';
import { ActionButton } from '../../actions/action.js';
import { goToNow, isShowingNow, replaySlowly, stepBack } from '../../actions/run-actions.js';
import type { HeadlineText } from '../../feature.js';
import { features, Slot } from '../../feature.js';
import { formatSpeed } from '../../frame/SpeedSlider.js';
import { useClusterMembers } from '../../members.js';
import { getNarratedRun, getQuorumConfig, getRunProtocol, getRunProtocolText } from '../../run-protocol.js';
import { UserText } from '../../UserText.js';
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
import { Timeline } from './Timeline.js';
import { narrationText } from './text.js';
import './headline.css';

/**
 * Shows the headline, a large sentence about the current state of the run, with its explanation and the
 * timeline below.
 */
export function HeadlineBar({ hasTimeline = true }: { readonly hasTimeline?: boolean }) {
  const stores = useStores();
  const headlineText = useHeadline();
  return (
    <section class="headline" aria-label={narrationText.value.title}>
      <div
        class={headlineText?.isViolation === true ? 'headline-text violated' : 'headline-text'}
        aria-live="polite"
      >
        {headlineText !== null && (
          <>
            <h1 title={stripMarkup(headlineText.text)}>
              {/* Make user-written text clickable here, because the headline is where the host most wants to hide it. */}
              <Sentence text={headlineText.text} quote={(word) => <UserText text={word} />} />
            </h1>
            <p title={stripMarkup(headlineText.why)}>
              <Sentence text={headlineText.why} />
            </p>
          </>
        )}
      </div>
      {!stores.navigation.isProjector && (
        <Slot name="headlineControls">
          <TimeControls />
        </Slot>
      )}
      {hasTimeline && <Timeline />}
      {hasTimeline && <Slot name="belowTimeline" />}
    </section>
  );
}

/**
 * The buttons that step back, return to the present and replay. The replay button is always shown, and comes
 * last so that it stays in place when the others appear.
 */
function TimeControls() {
  const stores = useStores();
  const isNarrow = useIsNarrow();
  return (
    <div class="buttons time-controls">
      {isShowingNow(stores) ? (
        isNarrow && <ProtocolAndSpeed />
      ) : (
        <>
          <ActionButton action={stepBack} />
          <ActionButton action={goToNow} />
        </>
      )}
      <ActionButton action={replaySlowly} />
    </div>
  );
}

/** Names the running protocol and its speed, for which a phone's top bar has no space. */
function ProtocolAndSpeed() {
  const { cluster } = useStores();
  if (!isRunActive(cluster)) return null;
  return (
    <p class="protocol-and-speed">
      <strong>{getRunProtocolText(cluster).name}</strong> · {formatSpeed(cluster.status.value.speed)}
    </p>
  );
}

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
