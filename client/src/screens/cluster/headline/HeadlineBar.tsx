import { getProtocolKind } from '../../../cluster/cluster.js';
import { findLeaders, headlineDisplayDurationMs } from '../../../model/narration/current-state.js';
import { eventText } from '../../../protocols/common/text.js';
import { type Stores, useCluster, useRoster, useStores, useViewStore } from '../../../stores/index.js';
import { usePeriodicRerender } from '../../../ui/hooks/usePeriodicRerender.js';
import { Sentence } from '../../../ui/Sentence.js';
import { markUpNodeName, parseSentenceMarkup } from '../../../ui/text/sentence.js';
import { ActionButton } from '../../actions/action.js';
import { goToNow, replaySlowly, stepBack } from '../../actions/run-actions.js';
import type { HeadlineText } from '../../feature.js';
import { features, Slot } from '../../feature.js';
import { useClusterMembers } from '../../members.js';
import { getQuorumConfig } from '../../quorum.js';
import { getNarratedRun, getRunProtocol, getRunText } from '../../run-protocol.js';
import { UserText } from '../../UserText.js';
import { partitionsText } from '../diagram/text.js';
import { usePartitions } from '../diagram/use-partitions.js';
import { isPollPending } from '../playback/poll-pause.js';
import { describeViolation } from '../safety/describe-violation.js';
import { describePartition } from './describe-partition.js';
import { Timeline } from './Timeline.js';
import { narrationText } from './text.js';
import { useAlarmHeadline } from './use-alarm.js';
import './headline.css';

/**
 * Shows the headline, a large sentence about the current state of the run, with its explanation and the
 * timeline below.
 */
export function HeadlineBar() {
  const stores = useStores();
  // Render again every second, because headlines expire with time.
  usePeriodicRerender(1_000);
  const alarm = useAlarmHeadline();
  const partitionHeadline = usePartitionHeadline();
  const headlineText = chooseHeadline(stores, alarm, partitionHeadline);
  return (
    <section class="headline" aria-label={narrationText.value.title}>
      <div
        class={headlineText?.isViolation === true ? 'headline-text violated' : 'headline-text'}
        aria-live="polite"
      >
        {headlineText !== null && (
          <>
            <h1 title={plain(headlineText.text)}>
              {/* Make user-written text clickable here, because the headline is where the host most wants to hide it. */}
              <Sentence text={headlineText.text} quote={(word) => <UserText text={word} />} />
            </h1>
            <p title={plain(headlineText.why)}>
              <Sentence text={headlineText.why} />
            </p>
          </>
        )}
      </div>
      {!stores.navigation.isProjector && (
        <Slot name="headlineControls">
          {/* All three are always rendered, so that none moves under the pointer. */}
          <div class="buttons time-controls">
            <ActionButton action={stepBack} />
            <ActionButton action={replaySlowly} />
            <ActionButton action={goToNow} />
          </div>
        </Slot>
      )}
      <Timeline />
      <Slot name="belowTimeline" />
    </section>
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
    const replacement = feature.headline?.(stores, urgent) ?? null;
    if (replacement !== null) return replacement;
  }
  const headlineText = urgent ?? partitionHeadline ?? describeCurrentState(stores);
  return headlineText !== null && violation === null && isPollPending(stores)
    ? { ...headlineText, why: '' }
    : headlineText;
}

/**
 * Returns a headline if no partition has a quorum or the leader is in a minority partition. Returns null
 * otherwise.
 */
function usePartitionHeadline(): HeadlineText | null {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const partitions = usePartitions(useClusterMembers());
  const text = narrationText.value;
  // Broadcast protocols have neither quorums nor a leader.
  if (getProtocolKind(cluster) === 'broadcast') return null;
  if (partitions.length > 0 && partitions.every(({ hasQuorum }) => !hasQuorum)) {
    const largest = Math.max(...partitions.map(({ up }) => up));
    return {
      text: eventText.value.noQuorum,
      why: partitionsText.value.noQuorumWhy(getQuorumConfig({ cluster, roster }).needed, largest),
    };
  }
  const [leader, ...others] = findLeaders(viewStore.panels.value.narration);
  const partition = partitions.find(({ nodes }) => leader !== undefined && nodes.includes(leader));
  if (leader === undefined || others.length > 0 || partition === undefined || partition.hasQuorum)
    return null;
  return {
    text: getRunText(cluster).wording.leaderInMinority(
      markUpNodeName(roster.nameOf(leader)),
      partition.up,
      getQuorumConfig({ cluster, roster }).voters.length,
    ),
    why: text.leaderInMinorityWhy(
      getQuorumConfig({ cluster, roster }).needed,
      getQuorumConfig({ cluster, roster }).voters.length,
    ),
  };
}

/** Strips the markup from a sentence, for the tooltip that shows it in full on a narrow screen. */
function plain(sentence: string): string {
  return parseSentenceMarkup(sentence)
    .map(({ text }) => text)
    .join('');
}

/** Returns the headline for the current state of the run, ignoring polls. */
export function describeCurrentState(
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster'>,
): HeadlineText | null {
  const { cluster, viewStore } = stores;
  const last = viewStore.panels.value.narration.events.at(-1);
  const isRecentCut =
    last?.kind === 'cut' && viewStore.localNowMs() - last.seenMs < headlineDisplayDurationMs;
  const cut = isRecentCut ? describePartition(stores, last.links) : null;
  return cut ?? getRunProtocol(cluster).describeRun(getNarratedRun(stores));
}
