import { untracked } from '@preact/signals';
import { slowMotionTransitMs } from '@quorate/runtime';
import { situationAuthor } from '@quorate/runtime/situation';
import type { CommandLogEntry } from '../../cluster/state/narration/command-entry.js';
import { isSilentOutage } from '../../cluster/state/narration/current-state.js';
import { classifyPartition } from '../../cluster/state/narration/cuts.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import { isTypedCrash } from '../../cluster/state/narration/typed-crash.js';
import { computeReplayRange, type EventPeriod } from '../../cluster/state/timeline/replay-range.js';
import type { CutLinks, TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import {
  type ReplayRange,
  simultaneousEventToleranceMs,
} from '../../cluster/state/timeline/timeline-position.js';
import { clusterToLocalTime, localToClusterTime } from '../../cluster/state/view-state/clock.js';
import type { Claim } from '../../protocols/claim.js';
import { describeCommand } from '../../protocols/common/log/author.js';
import { describeStop } from '../../protocols/custom/problem.js';
import { listAgreementViolations } from '../../room/observation/index.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { joinSentences, markUpNodeName } from '../../ui/text/sentence.js';
import { renderClaims } from '../headline/sentences/render.js';
import { getQuorumConfig, getRunProtocolText, isRuleOff } from '../run-protocol.js';
import { isSpare, listMilestones, type Milestone, type Source } from './milestones.js';
import { historyText } from './text.js';

/** One line of "So far". `untilMs` is infinite for a cause that nothing has followed yet. */
export type Outcome = EventPeriod & {
  /** A sentence with the markup that `Sentence` renders. */
  readonly text: string;
  readonly isViolation: boolean;
  /** Null for a milestone. */
  readonly event: TimelineEvent | null;
};

/** Maximum number of timeline events that are listed. */
const maxEvents = 60;
/** A speed at which individual messages can be followed by eye. */
const readableSpeed = 1 / 40;

/** The kinds of event whose replay shows what followed them. The replay of any other shows what led up to it. */
const causes: ReadonlySet<(TimelineEvent | Milestone)['kind']> = new Set([
  'byzantine',
  'crashed',
  'restarted',
  'cut',
  'prepare',
  'proposes',
  'broadcast',
  'retried',
  'program-request',
]);

/** Returns the latest outcomes of the displayed run, oldest first. */
export function listOutcomes(stores: Source): readonly Outcome[] {
  const { narration, clock } = stores.viewStore.timelineView.peek();
  const events: ((TimelineEvent & { readonly text: string }) | Milestone)[] = narration.events
    .slice(-maxEvents)
    .flatMap((event) => omitExpectedOutages(stores, event))
    .flatMap(separateCommits)
    .map((event) => ({ ...event, text: describeTimelineEvent(stores, event) }));
  // The timeline's order is not always that of its times, so it must not be sorted.
  for (const milestone of listMilestones(stores))
    events.splice(events.findLastIndex(({ atMs }) => atMs <= milestone.atMs) + 1, 0, milestone);
  return events.map((event, i) => {
    const { atMs, text } = event;
    const line = {
      text,
      atMs,
      isViolation: event.kind === 'violated',
      event: 'seenMs' in event ? event : null,
    };
    if (causes.has(event.kind)) {
      const untilMs = events.slice(i).find((later) => later.atMs > atMs)?.atMs ?? Number.POSITIVE_INFINITY;
      return { ...line, sinceMs: Math.max(0, atMs - slowMotionTransitMs / 2), untilMs };
    }
    // A command's request takes one message delay to reach the leader, which then writes the entry.
    const sinceMs =
      event.kind === 'committed'
        ? Math.min(atMs, localToClusterTime(clock, event.entry.seenMs)) - 1.5 * slowMotionTransitMs
        : (events.slice(0, i).findLast((earlier) => earlier.atMs < atMs)?.atMs ?? 0);
    return { ...line, sinceMs: Math.max(0, sinceMs), untilMs: atMs };
  });
}

/** Removes from an outage the spares that stopped because they were no longer voters, a situation's crashed nodes, and failed programs. */
function omitExpectedOutages(stores: Source, event: TimelineEvent): readonly TimelineEvent[] {
  if (event.kind !== 'crashed') return [event];
  const { narration } = stores.viewStore.timelineView.peek();
  const { voters } = stores.cluster.status.peek();
  const isReplaced = (node: string): boolean =>
    isSpare(stores, node) &&
    !voters.includes(node) &&
    narration.nodeTable.get(node)?.ending?.kind !== 'crashed' &&
    !hasReturned(narration, node, event.atMs);
  const nodes = event.nodes.filter(
    (node) =>
      !isReplaced(node) &&
      !hasProgramFailed(narration, node, event.seenMs) &&
      !isTypedCrash(stores.cluster.situation.peek(), narration, node, event.atMs),
  );
  return nodes.length === 0 ? [] : [{ ...event, nodes }];
}

/** Returns whether the incarnation that ended at `seenMs` has its own line, with its program's error. */
function hasProgramFailed({ events }: Narration, node: string, seenMs: number): boolean {
  const countRestarts = (untilMs: number): number =>
    events.filter((each) => each.kind === 'restarted' && each.node === node && each.seenMs <= untilMs).length;
  return events.some(
    (each) =>
      each.kind === 'program-failed' &&
      each.nodes.includes(node) &&
      countRestarts(each.seenMs) === countRestarts(seenMs),
  );
}

function hasReturned({ events }: Narration, node: string, sinceMs: number): boolean {
  return events.some((event) => event.kind === 'restarted' && event.node === node && event.atMs >= sinceMs);
}

/** Splits merged commits into an event for each of the latest, and one for all that precede them. */
function separateCommits(event: TimelineEvent): readonly TimelineEvent[] {
  if (event.kind !== 'committed') return [event];
  const [oldest = event, ...rest] = [...(event.earlier ?? []), event];
  return [
    { ...event, ...oldest, count: event.count - rest.length },
    ...rest.map((commit) => ({ ...event, ...commit, count: 1 })),
  ];
}

/** Returns whether this page still has the trace events from the time of an outcome. */
export function isStored({ viewStore }: Source, { atMs }: Outcome): boolean {
  const [oldest] = viewStore.past.receivedEvents;
  return (
    oldest !== undefined && oldest.localMs <= clusterToLocalTime(viewStore.timelineView.peek().clock, atMs)
  );
}

/** Returns the period to replay for an outcome. It ends before the user's next action, so a branch from its end omits that. */
export function getReplayRange({ cluster, viewStore }: Source, outcome: Outcome): ReplayRange {
  const { clock } = viewStore.timelineView.peek();
  const untilMs = Math.max(outcome.atMs, Math.min(outcome.untilMs, viewStore.liveMs()));
  // A recording of a simulation runs at full speed, so its replay needs an explicit slowdown.
  const range = computeReplayRange(
    { ...outcome, untilMs },
    viewStore.isFinished ? Math.min(clock.speed, readableSpeed) : clock.speed,
  );
  // A cause may itself be an action, which was taken at any time during a pause.
  const endMs = outcome.atMs + (outcome.untilMs > outcome.atMs ? simultaneousEventToleranceMs : 0);
  const actionMs = cluster.rewind?.findActionAfter(clusterToLocalTime(clock, endMs)) ?? null;
  if (actionMs === null) return range;
  const limitMs = Math.max(endMs, localToClusterTime(clock, actionMs) - simultaneousEventToleranceMs);
  return { ...range, toMs: Math.min(range.toMs, limitMs) };
}

/** Returns a sentence about a timeline event, with markup. */
export function describeTimelineEvent(stores: Source, event: TimelineEvent): string {
  const { cluster, viewStore, roster } = stores;
  const { wording } = getRunProtocolText(cluster);
  const text = historyText.value;
  const name = (node: string): string => markUpNodeName(roster.nameOf(node));
  const render = (claim: Claim): string =>
    renderClaims([claim], {
      text: getRunProtocolText(cluster),
      name,
      nameOf: (node) => roster.nameOf(node),
      self: roster.self?.id ?? null,
      status: cluster.status.peek(),
    });
  switch (event.kind) {
    case 'cut':
      // The quorum depends on the whole view state, which changes with every heartbeat.
      return describeCut(
        event.links,
        untracked(() => getQuorumConfig(stores).voters),
        name,
      );
    case 'elected':
      return text.elected(name(event.node), wording.leader, wording.epochLabel(event.epoch));
    case 'crashed':
      return describeOutage(viewStore.timelineView.peek().narration, event, name);
    case 'restarted': {
      if (event.isReconnection) return text.reconnected(name(event.node));
      if (event.isDiskLost) return text.diskLost(name(event.node));
      // A page that was closed has no record of its own crash.
      const { events } = viewStore.timelineView.peek().narration;
      const isCrashListed = events.some((each) => each.kind === 'crashed' && each.nodes.includes(event.node));
      return text[isCrashListed ? 'restarted' : 'crashedAndRestarted'](name(event.node));
    }
    case 'committed': {
      const command = event.entry.text;
      if (event.count > 1) return text.commands(event.count);
      if (isCorrupted(stores, event.entry)) return text.disputed(quoteUserText(command));
      return render(
        describeCommand('committed', { scriptedRequests: viewStore.scriptedRequests.value }, event.entry),
      );
    }
    case 'overwritten':
      return render({ kind: 'overwritten', node: event.node, value: event.entry.text });
    case 'truncated':
      return text.truncated(name(event.node), event.first, event.last);
    case 'retried':
    case 'deduplicated':
      return describeRetry(stores, event.kind, quoteUserText(event.entry.text));
    case 'equivocation':
      return text.equivocation(wording.leader);
    case 'prepare':
      return text.prepared(name(event.node), wording.epochLabel(event.epoch));
    case 'proposes':
      return text[event.isBound ? 'bound' : 'proposed'](name(event.node), quoteUserText(event.value));
    case 'chosen':
      return render({
        kind: 'chosen',
        node: event.node,
        value: event.value,
        origin: event.node === situationAuthor ? 'situation' : 'user',
      });
    case 'broadcast':
      return event.count > 1
        ? text.broadcasts(event.count)
        : text.broadcast(name(event.node), quoteUserText(event.text));
    case 'delivered-by-all':
      return text.deliveredByAll(quoteUserText(event.text));
    case 'program-request':
      return render({ ...event, kind: 'submitted', origin: 'user' });
    case 'program-reply':
      return render({ ...event, kind: event.kind });
    case 'program-output':
      return render({ ...event, of: cluster.status.peek().voters.length });
    case 'program-failed':
      return describeStop(event.problem, event.nodes.map(name));
  }
}

function describeRetry({ cluster }: Source, kind: 'retried' | 'deduplicated', command: string): string {
  const isExecuted = kind === 'deduplicated' && isRuleOff(cluster, 'deduplication');
  return historyText.value[isExecuted ? 'executedAgain' : kind](command);
}

/** Returns whether agreement is violated, and some node has received another command or a no-op in an entry's place. */
function isCorrupted({ viewStore }: Source, { index, epoch, isDisputed }: CommandLogEntry): boolean {
  const { internalEntries } = viewStore.timelineView.peek().narration;
  return (
    (isDisputed === true || internalEntries.get(index)?.has(epoch) === true) &&
    listAgreementViolations(viewStore.safety.peek()).length > 0
  );
}

function describeOutage(
  narration: Narration,
  event: Extract<TimelineEvent, { kind: 'crashed' }>,
  name: (node: string) => string,
): string {
  return joinSentences(
    ...(['crashed', 'silent', 'left'] as const).map((kind) => {
      const nodes = event.nodes.filter((node) => classifyOutage(narration, node, event.atMs) === kind);
      return nodes.length === 0 ? '' : historyText.value[kind](nodes.map(name));
    }),
  );
}

/** Returns what an outage that began at `atMs` has turned out to be. The trace shows every outage as a crash. */
function classifyOutage(narration: Narration, node: string, atMs: number): 'crashed' | 'silent' | 'left' {
  const { kind = 'gone' } = narration.nodeTable.get(node) ?? {};
  if (kind === 'gone' && !hasReturned(narration, node, atMs)) return 'left';
  return isSilentOutage(narration, node, atMs) ? 'silent' : 'crashed';
}

function describeCut(links: CutLinks, voters: readonly string[], name: (node: string) => string): string {
  const text = historyText.value;
  const shape = classifyPartition(links, voters);
  switch (shape.kind) {
    case 'none':
      return text.healed;
    case 'minority':
      return text.partitioned(shape.nodes.map(name));
    case 'split':
      return text.parts(shape.count);
    case 'link':
      return text[shape.isBidirectional ? 'link' : 'oneWay'](name(shape.from), name(shape.to));
    case 'links':
      return text.links;
  }
}
