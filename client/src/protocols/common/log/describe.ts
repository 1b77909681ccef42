import type { NodeId } from '@quorate/protocols/core';
import {
  type CommandLogEntry,
  hasLogEntry,
  isSameRequest,
  isTyped,
  type SubmittedCommand,
  summarizeCommand,
} from '../../../cluster/state/narration/command-entry.js';
import {
  findEpoch,
  findSubmissionMs,
  listReachable,
  type Submission,
} from '../../../cluster/state/narration/current-state.js';
import { isReportedAsRetry } from '../../../cluster/state/narration/log-entries.js';
import type { KnownNarration } from '../../../cluster/state/narration/narration-state.js';
import type { TimelineEvent } from '../../../cluster/state/timeline/timeline-events.js';
import { localToClusterTime } from '../../../cluster/state/view-state/clock.js';
import {
  findCurrentState,
  findLatestLedEpoch,
  findLeader,
  listClaimants,
} from '../../../room/observation/index.js';
import type { Claim, ClaimFields } from '../../claim.js';
import type { Episode, NarratedRun, Progress } from '../../protocol-view.js';
import { countSupporters, describeMissingQuorum, hasQuorum } from '../quorum.js';
import { describeCommand, isScripted } from './author.js';
import type { CommandInVoting, HeadlineRules } from './headline-rules.js';
import { describeRepair } from './repair.js';

type LogContext = {
  readonly run: NarratedRun;
  readonly episode: Episode;
  readonly rules: HeadlineRules;
};

type Copies = Pick<ClaimFields, 'count' | 'of' | 'isLowerBound'>;

/** A command that is not known to be committed. If it is already in a leader's log, `votes` counts its copies. */
type Pending = CommandInVoting & { readonly logged?: { readonly leader: NodeId; readonly copies: Copies } };

/** Two events within this many real ms count as simultaneous. */
const concurrentMs = 2_000;
/** A command that has collected votes for this many real ms is overdue, even in slow motion. */
const overdueMs = 4_000;

/**
 * Describes a replicated log's progress in an episode: a missing quorum, else a change of leader, else a command under way,
 * else the latest outcome, else the leader.
 */
export function describeLog(given: LogContext): Progress {
  const { state, quorum } = given.run;
  const nodeTable = new Map([...state.narration.nodeTable].filter(([node]) => quorum.voters.includes(node)));
  const narration = { ...state.narration, nodeTable };
  const context = { ...given, run: { ...given.run, state: { ...state, narration } } };
  const { run, episode, rules } = context;
  const pending = findPending(rules, run);
  const waiting = episode.ownCommand ?? pending?.command.text ?? null;
  const blocked = describeMissingQuorum(run, episode, waiting, rules.findCommandsInVoting !== undefined);
  if (blocked !== null) {
    // Nodes that only withhold their votes may still take part in a change of leader.
    const countdown = describeCountdown({ ...context, episode: { ...episode, withholding: [] } });
    return { ...blocked, ...(countdown !== null && { countdown }) };
  }
  const leader = findLeader(nodeTable);
  const change = rules.findLeaderChange(run, episode);
  const explain = (progress: Progress): Progress => ({
    ...progress,
    why: rules.explainLeadership?.(given.run, episode) ?? progress.why,
  });
  // Candidates without a quorum would hide the leader's commits until the network heals.
  const canWin = change?.overridesLeader && change.nodes.some((node) => hasQuorum(run, episode, node));
  if (change !== null && (leader === null || canWin))
    return { stage: 'electing', text: change.text, why: rules.explainDisruption?.(given.run) ?? change.why };
  if (leader === null) return explain(describeWaitForLeader(context, { kind: 'no-leader' }));
  return (
    describeLatestCommand(context, pending) ??
    describeFailingLeader(context) ??
    explainStaleLeader(run, explain(describeLeader(context, leader)), leader)
  );
}

/** Returns the newest command that a leader is trying to commit. */
function findPending(
  rules: Pick<HeadlineRules, 'findCommandsInVoting'>,
  run: NarratedRun,
): Pending | undefined {
  const { narration } = run.state;
  const inLogs = [...narration.uncommitted.values()].flatMap((entry) => {
    const leader = listClaimants(narration.nodeTable).find((node) => {
      const observation = narration.nodeTable.get(node)?.observation;
      return observation && observation.commitIndex < entry.index && hasLogEntry(observation, entry);
    });
    if (leader === undefined || isTyped(entry) || mayBeAltered(run, entry, leader)) return [];
    const votes = countHolders(narration, entry);
    return {
      command: entry,
      seenMs: entry.seenMs,
      votes,
      logged: { leader, copies: toCopies(run, entry, votes) },
    };
  });
  // A request can have several entries or proposals, and is no longer pending once any of them has committed.
  return [...inLogs, ...(rules.findCommandsInVoting?.(narration) ?? [])].findLast(
    ({ command }) => !hasCommitted(narration, command),
  );
}

/** Returns whether an entry may be a copy that a Byzantine leader has altered. A successor can inherit such a copy. */
function mayBeAltered(
  { state, isKnownByzantine }: NarratedRun,
  entry: CommandLogEntry,
  leader: NodeId,
): boolean {
  const original = state.nodes.get(leader)?.entries?.get(`${entry.index}/${entry.epoch}`);
  if (isKnownByzantine(leader) && entry.epoch === findEpoch(state.narration, leader))
    return original?.text !== entry.text;
  if (![...state.nodes.keys()].some(isKnownByzantine)) return false;
  const note = state.narration.notes.findLast(
    ({ node, code }) => code === 'submitted' && node === entry.author,
  );
  const isSubmitted = summarizeCommand(String(note?.data['value'])) === entry.text;
  return (
    !isSubmitted &&
    [...state.nodes.values()].some(({ entries }) =>
      [...(entries?.values() ?? [])].some(
        ({ request, text }) => request === `${entry.author} ${entry.request}` && text !== entry.text,
      ),
    )
  );
}

function hasCommitted({ committed }: KnownNarration, command: SubmittedCommand): boolean {
  return [...committed.values()].some((each) => isSameRequest(each, command));
}

/** Counts the nodes that store the entry. A snapshot counts only if the entry is the committed one. */
function countHolders({ nodeTable, committed }: KnownNarration, entry: CommandLogEntry): number {
  return [...nodeTable.values()].filter(
    ({ observation }) =>
      observation !== null && (hasLogEntry(observation, entry) ?? committed.get(entry.index) === entry),
  ).length;
}

/** Adds what is uncertain to a count of copies. A voter may have stored the entry, and gone down before reporting that. */
function toCopies({ quorum: { voters }, state }: NarratedRun, entry: CommandLogEntry, count: number): Copies {
  const mayHaveUnseenCopy = (node: NodeId): boolean => {
    const known = state.narration.nodeTable.get(node);
    if (!known?.observation) return true;
    return known.kind !== 'up' && known.sinceMs > entry.seenMs && !hasLogEntry(known.observation, entry);
  };
  return { count, of: voters.length, isLowerBound: count < voters.length && voters.some(mayHaveUnseenCopy) };
}

/** Returns whether an event is an outcome that still holds. */
function isOutcome(narration: KnownNarration, event: TimelineEvent): boolean {
  if (event.kind === 'elected') return event.untilMs === null;
  if (event.kind !== 'overwritten') return event.kind === 'committed' && !isTyped(event.entry);
  const observation = narration.nodeTable.get(event.node)?.observation ?? null;
  const isGone = observation !== null && hasLogEntry(observation, event.entry) === false;
  return isGone && !hasCommitted(narration, event.entry);
}

/** Describes the pending command, or the episode's latest outcome. Returns null if that is an election, or there is none. */
function describeLatestCommand(context: LogContext, pending: Pending | undefined): Progress | null {
  const { run, episode } = context;
  const { narration } = run.state;
  const { needed } = run.quorum;
  const last = narration.events.findLast(
    (event) => event.seenMs >= episode.sinceMs && isOutcome(narration, event),
  );
  // A command that is stuck at a stale leader must not hide later commits, nor a retry the overwrite that caused it.
  const isOvertaken = ({ seenMs, command }: Pending): boolean =>
    last?.kind === 'committed'
      ? last.entry.seenMs > seenMs
      : last?.kind === 'overwritten' && isSameRequest(last.entry, command);
  if (pending !== undefined && !isOvertaken(pending)) return describePending(context, pending);
  if (last === undefined || !('entry' in last)) return null;
  const { entry } = last;
  const value = entry.text;
  if (last.kind === 'overwritten')
    return {
      stage: 'changed',
      text: { kind: 'overwritten', node: last.node, value },
      why: [{ kind: 'was-uncommitted', value }],
    };
  // PBFT's replicas vote on a command's content, so only the other protocols commit altered copies.
  const leader = findLeader(narration.nodeTable) ?? '';
  if (context.rules.findCommandsInVoting === undefined && mayBeAltered(run, entry, leader)) return null;
  const isRetry =
    isReportedAsRetry(narration, entry) &&
    [...narration.uncommitted.values()].some(
      (each) => isSameRequest(each, entry) && each.epoch < entry.epoch,
    );
  const duplicate = narration.events.find(
    ({ kind, seenMs }) => kind === 'deduplicated' && seenMs >= entry.seenMs,
  );
  // A quorum has stored every committed entry, even if some of their reports have not arrived yet.
  const holders = Math.max(needed, countHolders(narration, entry));
  const awaitedLeader = findAwaitedLeader(context, entry);
  const usual: Claim = (isRetry ? { kind: 'resent', value } : explainOrder(run, entry)) ??
    context.rules.explainCommit?.(run, value) ?? {
      kind: 'permanent',
      value,
      needed,
      ...toCopies(run, entry, holders),
    };
  const why = [
    ...explainDetour(run, entry),
    ...(awaitedLeader === undefined ? [usual] : explainNewLeader(context, awaitedLeader)),
  ];
  if (duplicate?.kind === 'deduplicated') why.push({ kind: 'deduplicated', value: duplicate.entry.text });
  return {
    stage: 'decided',
    ...(awaitedLeader !== undefined && { awaitedLeader }),
    text: describeCommand('committed', run, entry),
    why,
  };
}

function describePending(context: LogContext, { command, votes, logged, seenMs }: Pending): Progress {
  const { run } = context;
  const { narration } = run.state;
  const { needed } = run.quorum;
  const [value, text] = [command.text, describeCommand('submitted', run, command)];
  if (logged !== undefined) {
    const { leader, copies } = logged;
    if (leader === findAwaitedLeader(context, { ...command, seenMs }))
      return { stage: 'working', text, why: describeLeader(context, leader).why };
    const epoch = findLatestLedEpoch(narration.nodeTable);
    return findEpoch(narration, leader) < epoch
      ? {
          stage: 'blocked',
          text: { kind: 'stuck', value },
          why: [{ kind: 'superseded', node: leader, epoch }],
        }
      : { stage: 'working', text, why: [{ kind: 'replicating', value, needed, ...copies }] };
  }
  const failing = describeFailingLeader(context);
  if (failing !== null) return { ...failing, text };
  const voting: Claim =
    votes < needed ? { kind: 'needs-prepares', value, count: needed - votes } : { kind: 'prepared', value };
  const countdown = run.nowMs - seenMs > overdueMs ? describeCountdown(context) : null;
  return countdown === null
    ? { stage: 'working', text, why: [voting] }
    : { stage: 'working', text, why: [voting, countdown], countdown };
}

/** Names the command of another author that was committed together with this one. Returns null if there is none. */
function explainOrder(run: NarratedRun, entry: CommandLogEntry): Claim | null {
  const before = run.state.narration.committed.get(entry.index - 1);
  if (
    before?.epoch !== entry.epoch ||
    before.author === entry.author ||
    isScripted(run, before) ||
    isTyped(before) ||
    entry.seenMs - before.seenMs > concurrentMs
  )
    return null;
  return { kind: 'ordered-after', value: entry.text, other: before.author, otherValue: before.text };
}

/** Says how a command has reached a leader to which its author had no link. Returns no claim if it had one. */
function explainDetour(
  { state: { narration } }: NarratedRun,
  { author, epoch, seenMs }: CommandLogEntry,
): readonly Claim[] {
  const leader = findLeader(narration.nodeTable) ?? '';
  const cutMs = narration.events.findLast(({ kind }) => kind === 'cut')?.seenMs ?? seenMs;
  const isCut = narration.cut.some(([from, to]) => from === author && to === leader);
  const wasCut = isCut && cutMs < seenMs - concurrentMs && findEpoch(narration, leader) === epoch;
  return wasCut ? [{ kind: 'forwarded', node: author, other: leader }] : [];
}

/** Returns the episode's new leader if a command has had to wait for it. */
function findAwaitedLeader({ run, episode }: LogContext, command: Submission): NodeId | undefined {
  const { narration } = run.state;
  const [latest, previous] = narration.events.filter((event) => event.kind === 'elected').reverse();
  if (previous === undefined || latest?.untilMs !== null) return undefined;
  const isAwaited = latest.seenMs >= Math.max(episode.sinceMs, findSubmissionMs(narration, command));
  return isAwaited && latest.node === findLeader(narration.nodeTable) ? latest.node : undefined;
}

function explainNewLeader(context: LogContext, leader: NodeId): readonly Claim[] {
  return (
    context.rules.explainLeadership?.(context.run, context.episode) ?? describeLeader(context, leader).why
  );
}

/** Describes the wait for the replacement of a leader that cannot collect a quorum. Returns null if it can. */
function describeFailingLeader(context: LogContext): Progress | null {
  const { run, episode } = context;
  const { narration } = run.state;
  const leader = findLeader(narration.nodeTable) ?? '';
  // A node in a later epoch rejects the leader, whether or not this page knows of a successor.
  const rejecting = run.quorum.voters.filter(
    (node) => findEpoch(narration, node) > findEpoch(narration, leader),
  );
  if (hasQuorum(run, { ...episode, withholding: [...episode.withholding, ...rejecting] }, leader))
    return null;
  return describeWaitForLeader(context, { kind: 'leader-lacks-quorum' });
}

function describeWaitForLeader(context: LogContext, text: Claim): Progress {
  return {
    stage: 'electing',
    text,
    why: [describeCountdown(context) ?? { kind: context.rules.timeout, seconds: null }],
  };
}

/** Counts down to the first timeout of a node that could replace the leader. Returns null if no such timer runs. */
function describeCountdown({ run, episode, rules }: LogContext): Claim | null {
  const { nodes, clock, narration } = run.state;
  // Every heartbeat would restart the countdown. PBFT has none: its timer waits for a request.
  const [leader] = rules.findCommandsInVoting ? [] : listClaimants(narration.nodeTable);
  const receivesHeartbeats = (node: NodeId): boolean =>
    leader !== undefined &&
    !episode.withholding.includes(leader) &&
    !narration.cut.some(([from, to]) => from === leader && to === node);
  const dueMs = run.quorum.voters
    .filter((node) => hasQuorum(run, episode, node) && !receivesHeartbeats(node))
    .flatMap((node) => nodes.get(node) ?? [])
    .flatMap((node) => rules.findTimeoutMs(node, run) ?? []);
  if (dueMs.length === 0) return null;
  const realMs = (Math.min(...dueMs) - localToClusterTime(clock, run.nowMs)) / clock.speed;
  return { kind: rules.timeout, seconds: Math.max(1, Math.ceil(realMs / 1_000)) };
}

function describeLeader({ run, episode, rules }: LogContext, leader: NodeId): Progress {
  const { narration } = run.state;
  const { voters, needed } = run.quorum;
  const { epoch = 0, commitIndex = 0 } = findCurrentState(narration.nodeTable, leader) ?? {};
  const elections = narration.events.filter((event) => event.kind === 'elected');
  const previous = elections.findLast((each) => each.epoch < epoch);
  const say = (
    stage: Progress['stage'],
    kind: 'leads' | 'newly-leads' | 'still-leads',
    ...why: Claim[]
  ): Progress => ({
    stage,
    text: { kind, node: leader },
    why,
  });
  if (!elections.some((each) => each.epoch === epoch && each.seenMs < episode.sinceMs))
    return say(
      'changed',
      (previous?.node ?? leader) === leader ? 'leads' : 'newly-leads',
      rules.explainElection(run, leader, epoch),
      ...describeRepair(run, episode, leader, rules.keepsExtraEntries),
    );
  const returned = listReachable(narration, leader, episode.returned).filter(
    (node) => node !== leader && !episode.withholding.includes(node),
  );
  const behind = returned.filter((node) => {
    const reported = narration.nodeTable.get(node)?.observation;
    return reported?.leader !== leader || reported.commitIndex < commitIndex;
  });
  if (behind.length > 0) return say('catching-up', 'leads', { kind: 'catching-up', nodes: behind });
  if (previous !== undefined && returned.includes(previous.node))
    return say('idle', 'leads', {
      kind: 'gave-way',
      node: previous.node,
      epoch: previous.epoch,
      otherEpoch: epoch,
    });
  if (returned.length > 0)
    return say(
      'idle',
      'leads',
      { kind: 'caught-up', nodes: returned, other: leader },
      { kind: 'nothing-lost' },
    );
  const count = countSupporters(run, episode, leader);
  const kind = episode.returned.length > 0 ? 'leads' : 'still-leads';
  return say('idle', kind, { kind: 'quorum-present', count, needed, of: voters.length });
}

/** Replaces the reason if a node that led an earlier epoch has not learned of the `leader`. */
function explainStaleLeader(run: NarratedRun, progress: Progress, leader: NodeId): Progress {
  const { narration } = run.state;
  const stale = listClaimants(narration.nodeTable).find((node) => node !== leader) ?? leader;
  const [epoch = 0, otherEpoch = 0] = [stale, leader].map((node) => findEpoch(narration, node));
  return epoch >= otherEpoch
    ? progress
    : { ...progress, why: [{ kind: 'stale-leader', node: stale, epoch, otherEpoch }] };
}
