import { getProtocolKind } from '../../cluster/cluster.js';
import {
  type CommandLogEntry,
  computeHeadline,
  computeReplayRange,
  findLeaders,
  findRecentlySteppedDownLeader,
  type Headline,
  headlineDisplayDurationMs,
} from '../../model/narration/index.js';
import { type Stores, useCluster, useRoster, useStores, useViewStore } from '../../stores/index.js';
import type { Roster } from '../../stores/roster.js';
import { markUpNodeName, parseSentenceMarkup, runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { usePeriodicRerender } from '../../ui/usePeriodicRerender.js';
import { ActionButton } from '../actions/action.js';
import { goToNow, stepBack } from '../actions/run-actions.js';
import type { HeadlineText } from '../feature.js';
import { features, Slot } from '../feature.js';
import { useClusterMembers } from '../members.js';
import { getProtocolStrings, getProtocolTerms } from '../parts/protocol-terms.js';
import { getRunProfile } from '../protocol-profiles.js';
import { getQuorumConfig } from '../quorum.js';
import { UserText } from '../redaction/UserText.js';
import { describeBroadcast } from './describe-broadcast.js';
import { describeEquivocation } from './describe-equivocation.js';
import { describePartition } from './describe-partition.js';
import { describePaxos } from './describe-paxos.js';
import { describeViolation } from './describe-violation.js';
import { explainCommit } from './explain-commit.js';
import { isPollPending } from './poll-pause.js';
import { Timeline } from './Timeline.js';
import { useAlarmHeadline } from './use-alarm.js';
import { usePartitions } from './use-partitions.js';

/** A speed at which individual messages can be followed by eye. */
const readableTimeScale = 1 / 20;

/**
 * The buttons that step back, replay and return to the present. All are always rendered, so that none moves
 * under the pointer.
 */
function TimeControls() {
  const stores = useStores();
  const { viewStore, timeline } = stores;
  const text = runStrings.value.narration;
  const { narration, clock } = viewStore.timelineView.value;
  const { events: timelineEvents } = narration;
  const past = viewStore.past.shown.value;
  const last = timelineEvents.findLastIndex(
    (timelineEvent) => past === null || timelineEvent.atMs <= past.clusterMs,
  );
  // A recording of a simulation runs at full speed, so its replay needs an explicit slowdown.
  const pace = viewStore.isFinished ? Math.min(clock.timeScale, readableTimeScale) : clock.timeScale;
  const replay = computeReplayRange(timelineEvents, last, pace);
  return (
    <div class="buttons time-controls">
      <ActionButton action={stepBack} />
      <Button
        disabledReason={replay === null ? text.nothingBefore : null}
        onClick={() => replay !== null && timeline.replay(replay)}
      >
        {text.slowly}
      </Button>
      <ActionButton action={goToNow} kind={goToNow.disabledReason(stores) === null ? 'main' : 'plain'} />
    </div>
  );
}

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
    <section class="headline" aria-label={runStrings.value.narration.title}>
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
          <TimeControls />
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
  const text = getProtocolStrings(getRunProfile(cluster)).narration;
  // Broadcast protocols have neither quorums nor a leader.
  if (getProtocolKind(cluster) === 'broadcast') return null;
  if (partitions.length > 0 && partitions.every(({ hasQuorum }) => !hasQuorum)) {
    const largest = Math.max(...partitions.map(({ up }) => up));
    return {
      text: text.noQuorum,
      why: runStrings.value.partitions.noQuorumWhy(getQuorumConfig({ cluster, roster }).needed, largest),
    };
  }
  const [leader, ...others] = findLeaders(viewStore.panels.value.narration);
  const partition = partitions.find(({ nodes }) => leader !== undefined && nodes.includes(leader));
  if (leader === undefined || others.length > 0 || partition === undefined || partition.hasQuorum)
    return null;
  return {
    text: text.leaderInMinority(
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
  if (cut !== null) return cut;
  switch (getProtocolKind(cluster)) {
    case 'log':
      return describeLogProtocol(stores);
    case 'decision':
      return describePaxos(stores);
    case 'broadcast':
      return describeBroadcast(stores);
  }
}

/**
 * Returns whether all these nodes' tabs are absent, for example closed or on a locked phone, instead of
 * crashed on purpose.
 */
function areTabsAbsent(roster: Roster, nodes: readonly string[]): boolean {
  const { tabs } = roster;
  return nodes.every((node) => tabs.find(({ id }) => id === node)?.presence === 'crashed');
}

function describeLogProtocol(
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster'>,
): HeadlineText | null {
  const { viewStore, roster } = stores;
  const { narration } = viewStore.panels.value;
  const nowMs = viewStore.localNowMs();
  const headline = computeHeadline(narration, getQuorumConfig(stores), nowMs);
  if (headline === null) return null;
  const description = describeHeadline(stores, headline);
  const steppedDown = findRecentlySteppedDownLeader(narration, nowMs);
  // Without this explanation, a leader in a minority would seem to become a follower for no reason.
  return steppedDown !== null && ['elected', 'leaderless', 'succession'].includes(headline.kind)
    ? {
        ...description,
        why: runStrings.value.narration.steppedDown(markUpNodeName(roster.nameOf(steppedDown))),
      }
    : description;
}

function describeTwoLeaders(
  { cluster, viewStore, roster }: Stores<'cluster' | 'viewStore' | 'roster'>,
  node: string,
  stale: string,
): HeadlineText {
  const text = getProtocolStrings(getRunProfile(cluster)).narration;
  const [newer, older] = [markUpNodeName(roster.nameOf(node)), markUpNodeName(roster.nameOf(stale))];
  // A stale leader with a silent link is probably a locked phone. It is inactive and will soon be reported as
  // down.
  if (roster.tabs.find(({ id }) => id === stale)?.link === 'silent')
    return { text: text.elected(newer), why: text.previousLeaderSilent(older) };
  const { members } = viewStore.panels.value.narration;
  const epochOf = (id: string): string =>
    `${getProtocolTerms(getRunProfile(cluster)).epoch} ${members.get(id)?.epoch ?? 0}`;
  return {
    text: text.twoLeaders(newer, older),
    why: text.twoLeadersWhy(older, epochOf(stale), epochOf(node)),
  };
}

function describeLeaderless(
  { cluster, roster }: Stores<'cluster' | 'roster'>,
  crashed: string | null,
): HeadlineText {
  const { narration: text, offline } = getProtocolStrings(getRunProfile(cluster));
  const why = text.noLeaderWhy[getRunProfile(cluster).terminology] ?? '';
  if (crashed === null) return { text: text.noLeader, why };
  const describe = areTabsAbsent(roster, [crashed]) ? offline.leader : text.leaderCrashed;
  return { text: describe(markUpNodeName(roster.nameOf(crashed))), why };
}

function describeHeadline(
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster'>,
  headline: Headline,
): HeadlineText {
  const { cluster, viewStore, roster } = stores;
  const { narration: text, offline } = getProtocolStrings(getRunProfile(cluster));
  const quorum = getQuorumConfig(stores);
  const { needed } = quorum;
  const of = quorum.voters.length;
  const name = (node: string): string => markUpNodeName(roster.nameOf(node));
  const authorAndText = ({ author, text: words }: CommandLogEntry): [string, string] => [
    name(author),
    quoteUserText(words),
  ];
  const { terminology } = getRunProfile(cluster);
  switch (headline.kind) {
    case 'elected': {
      const leader = name(headline.node);
      const why = text.electedWhy[terminology]?.(leader, headline.epoch, headline.votes, of) ?? '';
      return { text: text.elected(leader), why };
    }
    case 'two-leaders':
      return describeTwoLeaders(stores, headline.node, headline.stale);
    case 'succession':
      return {
        text: text.succession[headline.step](headline.nodes.map(name)),
        why: text.successionWhy[headline.step](headline.epoch, needed, of),
      };
    case 'no-quorum':
      return headline.up === 0
        ? { text: text.allDown, why: text.allDownWhy(viewStore.panels.value.narration.committed.size) }
        : { text: text.noQuorum, why: text.noQuorumWhy(headline.up, of, needed) };
    case 'candidate':
      return {
        text: text.candidates(headline.nodes.map(name)),
        why: text.candidatesWhy(headline.epoch, needed, of),
      };
    case 'leaderless':
      return describeLeaderless(stores, headline.crashed);
    case 'uncommitted':
      return {
        text: text.notCommitted(...authorAndText(headline.entry)),
        why: text.notCommittedWhy(headline.holders, of, needed),
      };
    case 'preparing': {
      const { entry, prepareCount } = headline;
      return {
        text: text.notCommitted(name(entry.author), quoteUserText(entry.text)),
        why: text.agreeWhy(Math.min(prepareCount, needed), needed),
      };
    }
    case 'equivocation':
      return describeEquivocation(stores, headline);
    case 'committed': {
      const { entry, count, holders, isRetry } = headline;
      const why = count === 1 ? explainCommit(stores, holders) : text.committedInARow(count);
      return { text: text.committed(...authorAndText(entry)), why: isRetry ? text.committedOnRetry : why };
    }
    case 'overwritten':
      return {
        text: text.overwritten(name(headline.node), quoteUserText(headline.entry.text)),
        why: headline.isRetried ? `${text.overwrittenWhy} ${text.retried}` : text.overwrittenWhy,
      };
    case 'crashed': {
      const crashed = areTabsAbsent(roster, headline.nodes) ? offline.nodes : text.crashed;
      return { text: crashed(headline.nodes.map(name)), why: text.upWhy(headline.up, of, needed) };
    }
    case 'restarted':
      return { text: text.restarted(headline.nodes.map(name)), why: text.restartedWhy };
  }
}
