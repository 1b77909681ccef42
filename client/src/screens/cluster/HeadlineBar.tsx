import type { PollInfo } from '../../api/types.js';
import { describeEquivocation } from '../../features/byzantine/describe-equivocation.js';
import { BranchControls } from '../../features/playground/BranchControls.js';
import { compareWithParentBranch } from '../../features/playground/branch-comparison.js';
import { PollControls } from '../../features/polls/PollControls.js';
import { isPollPending } from '../../features/polls/pending.js';
import { explainPollResult, getPollText } from '../../features/polls/poll-text.js';
import {
  type CommandLogEntry,
  computeHeadline,
  computeReplayRange,
  findLeaders,
  findRecentlySteppedDownLeader,
  type Headline,
  headlineDisplayDurationMs,
  isEntryRetried,
} from '../../model/narration/index.js';
import { markUpNodeName, parseSentenceMarkup, runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { usePeriodicRerender } from '../../ui/usePeriodicRerender.js';
import { useClusterMembers } from '../members.js';
import { getProtocolStrings, getProtocolTerms } from '../parts/protocol-terms.js';
import { getQuorumConfig } from '../quorum.js';
import { UserText } from '../redaction/UserText.js';
import { type Screen, useScreen } from '../screen.js';
import { describeBroadcast } from './describe-broadcast.js';
import { describePartition } from './describe-partition.js';
import { describePaxos } from './describe-paxos.js';
import { describeViolation } from './describe-violation.js';
import { explainCommit } from './explain-commit.js';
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
  const screen = useScreen();
  const text = runStrings.value.narration;
  const { narration, clock } = screen.store.timelineView.value;
  const { events: timelineEvents } = narration;
  const past = screen.store.past.shown.value;
  const isNow = past === null && screen.jumpedTo.value === null;
  const last = timelineEvents.findLastIndex(
    (timelineEvent) => past === null || timelineEvent.atMs <= past.clusterMs,
  );
  // A recording of a simulation runs at full speed, so its replay needs an explicit slowdown.
  const pace =
    screen.app.recorded === undefined ? clock.timeScale : Math.min(clock.timeScale, readableTimeScale);
  const replay = computeReplayRange(timelineEvents, last, pace);
  return (
    <div class="buttons time-controls">
      <Button
        disabledReason={screen.previousEventIndex() === null ? text.nothingBefore : null}
        onClick={() => screen.stepBack()}
      >
        ◀ {text.before}
      </Button>
      <Button
        disabledReason={replay === null ? text.nothingBefore : null}
        onClick={() => replay !== null && screen.replay(replay)}
      >
        {text.slowly}
      </Button>
      <Button
        kind={isNow ? 'plain' : 'main'}
        disabledReason={isNow ? text.isNow : null}
        onClick={() => screen.goToNow()}
      >
        {screen.app.recorded === undefined
          ? runStrings.value.safety.toNow
          : runStrings.value.recordings.toEnd}
      </Button>
    </div>
  );
}

type HeadlineText = { readonly text: string; readonly why: string; readonly isViolation?: boolean };

/**
 * Shows the headline, a large sentence about the current state of the run, with its explanation and the
 * timeline below.
 */
export function HeadlineBar() {
  const screen = useScreen();
  // Render again every second, because headlines expire with time.
  usePeriodicRerender(1_000);
  const question = screen.poll.value;
  const alarm = useAlarmHeadline();
  const partitionHeadline = usePartitionHeadline();
  const comparison = compareWithParentBranch(screen);
  const headlineText = chooseHeadline(screen, alarm, partitionHeadline);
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
      {!screen.isProjector &&
        (question !== null && screen.isPollOwner ? <PollControls question={question} /> : <TimeControls />)}
      <Timeline differsAt={comparison?.position ?? null} />
      <BranchControls comparison={comparison} />
    </section>
  );
}

/**
 * Chooses the text of the headline. An agreement violation outranks all other events for the rest of the run.
 */
export function chooseHeadline(
  screen: Screen,
  alarm: HeadlineText | null,
  partitionHeadline: HeadlineText | null,
): HeadlineText | null {
  const question = screen.poll.value;
  const violation = describeViolation(screen);
  const urgent = violation === null ? alarm : { ...violation, isViolation: true };
  if (question !== null) return describePoll(screen, question, urgent);
  const headlineText = urgent ?? partitionHeadline ?? describeCurrentState(screen);
  return headlineText !== null && violation === null && isPollPending(screen)
    ? { ...headlineText, why: '' }
    : headlineText;
}

/**
 * Returns a headline if no partition has a quorum or the leader is in a minority partition. Returns null
 * otherwise.
 */
function usePartitionHeadline(): HeadlineText | null {
  const screen = useScreen();
  const partitions = usePartitions(useClusterMembers());
  const text = getProtocolStrings(screen.profile).narration;
  // Broadcast protocols have neither quorums nor a leader.
  if (screen.kind === 'broadcast') return null;
  if (partitions.length > 0 && partitions.every(({ hasQuorum }) => !hasQuorum)) {
    const largest = Math.max(...partitions.map(({ up }) => up));
    return {
      text: text.noQuorum,
      why: runStrings.value.partitions.noQuorumWhy(getQuorumConfig(screen).needed, largest),
    };
  }
  const [leader, ...others] = findLeaders(screen.store.panels.value.narration);
  const partition = partitions.find(({ nodes }) => leader !== undefined && nodes.includes(leader));
  if (leader === undefined || others.length > 0 || partition === undefined || partition.hasQuorum)
    return null;
  return {
    text: text.leaderInMinority(
      markUpNodeName(screen.nameOf(leader)),
      partition.up,
      getQuorumConfig(screen).voters.length,
    ),
    why: text.leaderInMinorityWhy(getQuorumConfig(screen).needed, getQuorumConfig(screen).voters.length),
  };
}

/**
 * Returns the headline during a class poll. It shows the question while the poll is open, and the correct
 * answer with an explanation afterwards.
 */
function describePoll(screen: Screen, question: PollInfo, alarm: HeadlineText | null): HeadlineText | null {
  const text = runStrings.value.polls;
  const { ask, before, choices } = getPollText(screen, question);
  if (question.phase !== 'revealed')
    return {
      text: ask,
      why:
        question.phase === 'closed'
          ? (alarm?.text ?? describeCurrentState(screen)?.text ?? before)
          : text.answered(question.answered, question.participants),
    };
  const { correctChoice, counts } = question;
  if (counts === null) return alarm ?? describeCurrentState(screen);
  const { first, last } = counts;
  if (correctChoice === null && question.topic !== 'own') return { text: ask, why: text.isVoid };
  if (correctChoice === null)
    return { text: ask, why: choices.map((choice, i) => `${choice.text}: ${last[i] ?? 0}`).join(' · ') };
  const all = last.reduce((sum, count) => sum + count, 0);
  const parts = [
    alarm?.isViolation === true ? alarm.text : '',
    explainPollResult(screen, question),
    isRetryShown(screen, question) ? runStrings.value.narration.retried : '',
    all === 0 ? '' : text.correctCount(last[correctChoice] ?? 0, all),
    first === null ? '' : text.correctBeforeDiscussion(first[correctChoice] ?? 0),
  ];
  return {
    text: `${ask} ${markUpNodeName(choices[correctChoice]?.text ?? '')}.`,
    why: parts.filter((each) => each !== '').join(' '),
  };
}

/**
 * Returns whether an overwritten command is back in the log because its client retried it. Applies only to a
 * poll that asks whether an entry will be overwritten.
 */
function isRetryShown(screen: Screen, { topic, about: [, , index, epoch] }: PollInfo): boolean {
  const { narration } = screen.store.panels.value;
  const word = narration.uncommitted.get(`${index}/${epoch}`);
  return topic === 'is-overwritten' && word !== undefined && isEntryRetried(narration, word);
}

/** Strips the markup from a sentence, for the tooltip that shows it in full on a narrow screen. */
function plain(sentence: string): string {
  return parseSentenceMarkup(sentence)
    .map(({ text }) => text)
    .join('');
}

/** Returns the headline for the current state of the run, ignoring polls. */
export function describeCurrentState(screen: Screen): HeadlineText | null {
  const last = screen.store.panels.value.narration.events.at(-1);
  const isRecentCut =
    last?.kind === 'cut' && screen.store.localNowMs() - last.seenMs < headlineDisplayDurationMs;
  const cut = isRecentCut ? describePartition(screen, last.links) : null;
  if (cut !== null) return cut;
  return { log: describeLogProtocol, decision: describePaxos, broadcast: describeBroadcast }[screen.kind](
    screen,
  );
}

/**
 * Returns whether all these nodes' tabs are absent, for example closed or on a locked phone, instead of
 * crashed on purpose.
 */
function areTabsAbsent({ tabs }: Screen, nodes: readonly string[]): boolean {
  return nodes.every((node) => tabs.find(({ id }) => id === node)?.presence === 'crashed');
}

function describeLogProtocol(screen: Screen): HeadlineText | null {
  const { narration } = screen.store.panels.value;
  const nowMs = screen.store.localNowMs();
  const headline = computeHeadline(narration, getQuorumConfig(screen), nowMs);
  if (headline === null) return null;
  const description = describeHeadline(screen, headline);
  const steppedDown = findRecentlySteppedDownLeader(narration, nowMs);
  // Without this explanation, a leader in a minority would seem to become a follower for no reason.
  return steppedDown !== null && ['elected', 'leaderless', 'succession'].includes(headline.kind)
    ? {
        ...description,
        why: runStrings.value.narration.steppedDown(markUpNodeName(screen.nameOf(steppedDown))),
      }
    : description;
}

function describeTwoLeaders(screen: Screen, node: string, stale: string): HeadlineText {
  const text = getProtocolStrings(screen.profile).narration;
  const [newer, older] = [markUpNodeName(screen.nameOf(node)), markUpNodeName(screen.nameOf(stale))];
  // A stale leader with a silent link is probably a locked phone. It is inactive and will soon be reported as
  // down.
  if (screen.tabs.find(({ id }) => id === stale)?.link === 'silent')
    return { text: text.elected(newer), why: text.previousLeaderSilent(older) };
  const { members } = screen.store.panels.value.narration;
  const epochOf = (id: string): string =>
    `${getProtocolTerms(screen.profile).epoch} ${members.get(id)?.epoch ?? 0}`;
  return {
    text: text.twoLeaders(newer, older),
    why: text.twoLeadersWhy(older, epochOf(stale), epochOf(node)),
  };
}

function describeLeaderless(screen: Screen, crashed: string | null): HeadlineText {
  const { narration: text, offline } = getProtocolStrings(screen.profile);
  const why = text.noLeaderWhy[screen.profile.terminology] ?? '';
  if (crashed === null) return { text: text.noLeader, why };
  const describe = areTabsAbsent(screen, [crashed]) ? offline.leader : text.leaderCrashed;
  return { text: describe(markUpNodeName(screen.nameOf(crashed))), why };
}

function describeHeadline(screen: Screen, headline: Headline): HeadlineText {
  const { narration: text, offline } = getProtocolStrings(screen.profile);
  const quorum = getQuorumConfig(screen);
  const { needed } = quorum;
  const of = quorum.voters.length;
  const name = (node: string): string => markUpNodeName(screen.nameOf(node));
  const authorAndText = ({ author, text: words }: CommandLogEntry): [string, string] => [
    name(author),
    quoteUserText(words),
  ];
  const { terminology } = screen.profile;
  switch (headline.kind) {
    case 'elected': {
      const leader = name(headline.node);
      const why = text.electedWhy[terminology]?.(leader, headline.epoch, headline.votes, of) ?? '';
      return { text: text.elected(leader), why };
    }
    case 'two-leaders':
      return describeTwoLeaders(screen, headline.node, headline.stale);
    case 'succession':
      return {
        text: text.succession[headline.step](headline.nodes.map(name)),
        why: text.successionWhy[headline.step](headline.epoch, needed, of),
      };
    case 'no-quorum':
      return headline.up === 0
        ? { text: text.allDown, why: text.allDownWhy(screen.store.panels.value.narration.committed.size) }
        : { text: text.noQuorum, why: text.noQuorumWhy(headline.up, of, needed) };
    case 'candidate':
      return {
        text: text.candidates(headline.nodes.map(name)),
        why: text.candidatesWhy(headline.epoch, needed, of),
      };
    case 'leaderless':
      return describeLeaderless(screen, headline.crashed);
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
      return describeEquivocation(screen, headline);
    case 'committed': {
      const { entry, count, holders, isRetry } = headline;
      const why = count === 1 ? explainCommit(screen, holders) : text.committedInARow(count);
      return { text: text.committed(...authorAndText(entry)), why: isRetry ? text.committedOnRetry : why };
    }
    case 'overwritten':
      return {
        text: text.overwritten(name(headline.node), quoteUserText(headline.entry.text)),
        why: headline.isRetried ? `${text.overwrittenWhy} ${text.retried}` : text.overwrittenWhy,
      };
    case 'crashed': {
      const crashed = areTabsAbsent(screen, headline.nodes) ? offline.nodes : text.crashed;
      return { text: crashed(headline.nodes.map(name)), why: text.upWhy(headline.up, of, needed) };
    }
    case 'restarted':
      return { text: text.restarted(headline.nodes.map(name)), why: text.restartedWhy };
  }
}
