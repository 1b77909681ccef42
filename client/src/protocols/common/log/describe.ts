import type { NodeId } from '@quorate/shared/core';
import { type CommandLogEntry, isSameRequest } from '../../../cluster/state/narration/command-entry.js';
import {
  findLatestLedEpoch,
  findLeaders,
  listReachable,
} from '../../../cluster/state/narration/current-state.js';
import { localToClusterTime } from '../../../cluster/state/view-state/clock.js';
import { quoteUserText } from '../../../ui/redaction/redact.js';
import { joinSentences, markUpNodeName } from '../../../ui/text/sentence.js';
import type { Episode, NarratedRun, Progress } from '../../protocol-view.js';
import type { ConsensusText } from '../consensus.js';
import { describeSubmission } from '../describe-event.js';
import { countSupporters, describeMissingQuorum, isAwaitingReports } from '../quorum.js';
import { eventText, quorumText } from '../text.js';
import { computeHeadline, findPendingCommand, type Headline, type HeadlineRules } from './headline.js';
import { logText } from './text.js';

/** The text that a log-based protocol must define. `Step` is the union of its leader election steps. */
export type LogText<Step extends string> = ConsensusText & {
  /** Explains how a node became leader. `votes` counts only the votes that this tab has seen. */
  readonly electedWhy: (node: string, epoch: number, votes: number, of: number) => string;
  /** Replaces that explanation if the new leader has appended a no-op. */
  readonly noOpWhy?: (node: string, epoch: number) => string;
  /** Explains how the next leader will be found. */
  readonly noLeaderWhy: string;
  /** Says what happens when the first node's `HeadlineRules.timer` expires. */
  readonly countdown?: (seconds: number) => string;
  readonly leaderChanges: {
    readonly [step in Step]: {
      readonly text: (names: readonly string[]) => string;
      readonly why: (epoch: number, needed: number, of: number) => string;
    };
  };
};

export type LogContext<Step extends string> = {
  readonly run: NarratedRun;
  readonly episode: Episode;
  readonly rules: HeadlineRules<Step>;
  readonly own: LogText<Step>;
  /** Returns an explanation that replaces the usual one for this headline, or null. */
  readonly explain?:
    | ((run: NarratedRun, headline: Headline<Step>, episode: Episode) => string | null)
    | undefined;
};

/** Two events within this many real ms count as simultaneous. */
const concurrentMs = 2_000;

/** Describes a replicated log's progress in an episode. Returns null if that depends on a missing report. */
export function describeLog<Step extends string>(context: LogContext<Step>): Progress | null {
  const { run, episode, rules, explain } = context;
  const { narration } = run.state;
  const headline = computeHeadline(rules, narration, run.quorum, episode.sinceMs);
  if (headline === null) return null;
  if (isAwaitingReports(run) && headline.kind !== 'committed' && !hasQuorumOfFollowers(run)) return null;
  if (run.quorum.voters.every((node) => narration.members.get(node)?.isUp === false)) {
    const why = run.text.wording.allDownWhy(narration.committed.size);
    return { stage: 'blocked', text: logText.value.allDown, why, mentions: run.quorum.voters };
  }
  const pending = findPendingCommand(rules, narration, findLeaders(narration))?.entry.text;
  const blocked = describeMissingQuorum(run, episode, episode.ownCommand ?? pending ?? null);
  if (blocked !== null) {
    // Nodes that only withhold their votes may still take part in a change of leader.
    const countdown = describeCountdown({ ...context, episode: { ...episode, withholding: [] } });
    return { ...blocked, ...(countdown !== null && { countdown }) };
  }
  const progress = describeHeadline(context, headline);
  return { ...progress, why: explain?.(run, headline, episode) ?? progress.why };
}

function hasQuorumOfFollowers({ state: { narration }, quorum }: NarratedRun): boolean {
  const [leader = ''] = findLeaders(narration);
  const followers = [...narration.members.values()].filter(
    (each) => each.isUp && each.observation?.leader === leader,
  );
  return followers.length >= quorum.needed;
}

function describeHeadline<Step extends string>(
  context: LogContext<Step>,
  headline: Headline<Step>,
): Progress {
  const { run, own } = context;
  const [text, { wording }, { narration }] = [logText.value, run.text, run.state];
  const [needed, of] = [run.quorum.needed, run.quorum.voters.length];
  const name = (node: string): string => markUpNodeName(run.nameOf(node));
  switch (headline.kind) {
    case 'elected':
      return describeFailingLeader(context) ?? describeLeader(context, headline);
    case 'two-leaders': {
      const older = wording.epochLabel(narration.members.get(headline.stale)?.epoch ?? 0);
      const why = text.staleWhy(
        name(headline.stale),
        wording.staleLeader,
        older,
        wording.epochLabel(headline.epoch),
      );
      return describeFailingLeader(context) ?? { ...describeLeader(context, { ...headline, votes: 0 }), why };
    }
    case 'leader-change': {
      const step = own.leaderChanges[headline.step];
      return {
        stage: 'electing',
        text: step.text(headline.nodes.map(name)),
        why: step.why(headline.epoch, needed, of),
      };
    }
    case 'leaderless':
      return {
        stage: 'electing',
        text: wording.noLeader,
        why: describeCountdown(context) ?? own.noLeaderWhy,
      };
    case 'uncommitted': {
      const { node, entry, holders } = headline;
      const ledEpoch = findLatestLedEpoch(narration);
      if ((narration.members.get(node)?.epoch ?? 0) < ledEpoch)
        return {
          stage: 'blocked',
          text: text.stuck(quoteUserText(entry.text)),
          why: text.stuckWhy(name(node), wording.epochLabel(ledEpoch)),
        };
      const why = wording.notCommittedWhy(holders, of, needed);
      return { stage: 'working', text: describeSubmission(run, entry), why };
    }
    case 'voting':
      return describeVoting(context, headline);
    case 'committed': {
      const { entry, holders, isRetry } = headline;
      const value = quoteUserText(entry.text);
      return {
        stage: 'decided',
        text:
          entry.author === run.self
            ? wording.ownCommitted(value)
            : wording.committed(name(entry.author), value),
        why: isRetry
          ? wording.committedOnRetry
          : (explainOrder(run, entry) ??
            explainDelay(context, entry) ??
            wording.committedWhy(holders, of, needed)),
      };
    }
    case 'overwritten':
      return {
        stage: 'changed',
        text: wording.overwritten(name(headline.node), quoteUserText(headline.entry.text)),
        why: joinSentences(wording.overwrittenWhy, headline.isRetried ? text.retried : ''),
      };
    case 'deduplicated':
      return {
        stage: 'changed',
        text: eventText.value.deduplicated(name(headline.entry.author), quoteUserText(headline.entry.text)),
        why: text.deduplicatedWhy(headline.original.index, headline.entry.index),
      };
  }
}

function describeVoting<Step extends string>(
  context: LogContext<Step>,
  { entry, votes }: Extract<Headline, { readonly kind: 'voting' }>,
): Progress {
  const { run, episode } = context;
  const { voters, needed } = run.quorum;
  // Every replica collects votes, so it is not enough that the primary reaches a quorum.
  const able = voters.filter(
    (node) => run.state.narration.members.get(node)?.isUp && countSupporters(run, episode, node) >= needed,
  );
  if (able.length < needed)
    return {
      stage: 'blocked',
      text: quorumText.value.noSide(quoteUserText(entry.text)),
      why: logText.value.sparse(needed),
    };
  const wait = describeFailingLeader(context) ?? {
    stage: 'working',
    why: logText.value.voting(needed - votes),
  };
  return { ...wait, text: describeSubmission(run, entry) };
}

/** Names the command of another author that was committed together with this one. Returns null if there is none. */
function explainOrder({ state, text, nameOf }: NarratedRun, entry: CommandLogEntry): string | null {
  const before = state.narration.committed.get(entry.index - 1);
  if (
    before?.epoch !== entry.epoch ||
    before.author === entry.author ||
    entry.seenMs - before.seenMs > concurrentMs
  )
    return null;
  return logText.value.orderWhy(
    markUpNodeName(nameOf(before.author)),
    quoteUserText(before.text),
    text.wording.leader,
  );
}

/** Explains the change of leader for which a command had to wait. Returns null if there was none. */
function explainDelay<Step extends string>(
  { run, own }: LogContext<Step>,
  entry: CommandLogEntry,
): string | null {
  const { events, proposals } = run.state.narration;
  const [latest, previous] = events.filter((event) => event.kind === 'elected').reverse();
  const proposal = [...proposals.values()].find(({ commands }) =>
    commands.some((each) => isSameRequest(each, entry)),
  );
  if (
    previous === undefined ||
    latest?.untilMs !== null ||
    (proposal ?? entry).seenMs > latest.seenMs + concurrentMs
  )
    return null;
  return own.electedWhy(markUpNodeName(run.nameOf(latest.node)), latest.epoch, 0, run.quorum.voters.length);
}

/** Describes the wait for the replacement of a leader that cannot collect a quorum. Returns null if it can. */
function describeFailingLeader<Step extends string>(context: LogContext<Step>): Progress | null {
  const { run, episode } = context;
  const [leader = ''] = findLeaders(run.state.narration);
  if (countSupporters(run, episode, leader) >= run.quorum.needed) return null;
  return {
    stage: 'electing',
    text: logText.value.unsupported(run.text.wording.leader),
    why: describeCountdown(context) ?? context.own.noLeaderWhy,
  };
}

/** Counts down to the first timeout of a node that could replace the leader. Returns null if no such timer runs. */
function describeCountdown<Step extends string>({
  run,
  episode,
  rules,
  own,
}: LogContext<Step>): string | null {
  const { nodes, clock, narration } = run.state;
  const dueMs = run.quorum.voters
    .filter(
      (node) => narration.members.get(node)?.isUp && countSupporters(run, episode, node) >= run.quorum.needed,
    )
    .flatMap((node) => nodes.get(node)?.timers[rules.timer ?? '']?.dueMs ?? []);
  if (dueMs.length === 0 || own.countdown === undefined) return null;
  const realMs = (Math.min(...dueMs) - localToClusterTime(clock, run.nowMs)) / clock.speed;
  return own.countdown(Math.max(1, Math.ceil(realMs / 1_000)));
}

function describeLeader<Step extends string>(
  { run, episode, own }: LogContext<Step>,
  { node, epoch, votes }: { readonly node: NodeId; readonly epoch: number; readonly votes: number },
): Progress {
  const { events, internalEntries } = run.state.narration;
  const [leader, { voters, needed }] = [markUpNodeName(run.nameOf(node)), run.quorum];
  const elections = events.filter((event) => event.kind === 'elected');
  const isUnchanged = elections.some((each) => each.epoch === epoch && each.seenMs < episode.sinceMs);
  const previous = elections.findLast((each) => each.epoch < epoch);
  const who = node === run.self ? null : leader;
  const say = (kind: 'is' | 'isNew' | 'isStill'): string =>
    logText.value.leader[kind](who, run.text.wording.leader);
  if (isUnchanged) {
    const supporters = countSupporters(run, episode, node);
    return episode.returned.length > 0
      ? { stage: 'idle', text: say('is'), why: explainReturn(run, episode, node, previous) }
      : {
          stage: 'idle',
          text: say('isStill'),
          why: quorumText.value.enough(supporters, voters.length, needed),
        };
  }
  const hasNoOp = [...internalEntries].some(([index, kinds]) => index > 1 && kinds.get(epoch) === 'no-op');
  return {
    stage: 'changed',
    text: say(previous === undefined || previous.node === node ? 'is' : 'isNew'),
    why:
      hasNoOp && own.noOpWhy
        ? own.noOpWhy(leader, epoch)
        : own.electedWhy(leader, epoch, votes, voters.length),
  };
}

/** Says how far the nodes that have restarted or been reconnected have caught up with the leader. */
function explainReturn(
  run: NarratedRun,
  episode: Episode,
  leader: NodeId,
  previous: { readonly node: NodeId; readonly epoch: number } | undefined,
): string {
  const [text, { narration }, { epochLabel }] = [logText.value, run.state, run.text.wording];
  const name = (node: NodeId): string => markUpNodeName(run.nameOf(node));
  const { epoch = 0, commitIndex = 0 } = narration.members.get(leader)?.observation ?? {};
  const returned = listReachable(narration, leader, episode.returned).filter((node) => node !== leader);
  const behind = returned.filter((node) => {
    const { observation, isReturning } = narration.members.get(node) ?? {};
    return isReturning || observation?.leader !== leader || observation.commitIndex < commitIndex;
  });
  if (behind.length > 0) return text.catchingUp(behind.map(name));
  if (previous !== undefined && returned.includes(previous.node))
    return text.gaveWay(name(previous.node), epochLabel(previous.epoch), epochLabel(epoch));
  return returned.length > 0
    ? text.caughtUp(returned.map(name), name(leader))
    : quorumText.value.enough(
        countSupporters(run, episode, leader),
        run.quorum.voters.length,
        run.quorum.needed,
      );
}
