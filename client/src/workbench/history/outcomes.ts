import { untracked } from '@preact/signals';
import { slowMotionTransitMs } from '@quorate/runtime';
import { isSilentOutage } from '../../cluster/state/narration/current-state.js';
import { classifyPartition } from '../../cluster/state/narration/cuts.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import { computeReplayRange, type EventPeriod } from '../../cluster/state/timeline/replay-range.js';
import type { CutLinks, TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import type { ReplayRange } from '../../cluster/state/timeline/timeline-position.js';
import { clusterToLocalTime, localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { eventText } from '../../protocols/common/text.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { joinSentences, markUpNodeName } from '../../ui/text/sentence.js';
import { getQuorumConfig, getRunProtocolText } from '../run-protocol.js';
import type { Stores } from '../stores/index.js';
import { historyText } from './text.js';

type Source = Stores<'cluster' | 'viewStore' | 'roster'>;

/** One line of "So far". `untilMs` is infinite for a cause that nothing has followed yet. */
export type Outcome = EventPeriod & {
  /** A sentence with the markup that `Sentence` renders. */
  readonly text: string;
};

/** Maximum number of timeline events that are listed. */
const maxEvents = 60;
/** A speed at which individual messages can be followed by eye. */
const readableSpeed = 1 / 40;

/** The kinds of event whose replay shows what followed them. The replay of any other shows what led up to it. */
const causes: ReadonlySet<TimelineEvent['kind']> = new Set([
  'crashed',
  'restarted',
  'cut',
  'prepare',
  'proposes',
  'broadcast',
  'retried',
]);

/** Returns the latest outcomes of the displayed run, oldest first. */
export function listOutcomes(stores: Source): readonly Outcome[] {
  const { narration, clock } = stores.viewStore.timelineView.peek();
  const events = narration.events.slice(-maxEvents).flatMap(separateCommits);
  return events.map((event, i) => {
    const { atMs } = event;
    const text = describeTimelineEvent(stores, event);
    if (causes.has(event.kind)) {
      const untilMs = events.slice(i).find((later) => later.atMs > atMs)?.atMs ?? Number.POSITIVE_INFINITY;
      return { text, sinceMs: Math.max(0, atMs - slowMotionTransitMs / 2), atMs, untilMs };
    }
    // A command's request takes one message delay to reach the leader, which then writes the entry.
    const sinceMs =
      event.kind === 'committed'
        ? Math.min(atMs, localToClusterTime(clock, event.entry.seenMs)) - 1.5 * slowMotionTransitMs
        : (events.slice(0, i).findLast((earlier) => earlier.atMs < atMs)?.atMs ?? 0);
    return { text, sinceMs: Math.max(0, sinceMs), atMs, untilMs: atMs };
  });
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

/** Returns the period to replay for an outcome. */
export function getReplayRange({ viewStore }: Source, outcome: Outcome): ReplayRange {
  const { speed } = viewStore.timelineView.peek().clock;
  const untilMs = Math.max(outcome.atMs, Math.min(outcome.untilMs, viewStore.liveMs()));
  // A recording of a simulation runs at full speed, so its replay needs an explicit slowdown.
  return computeReplayRange(
    { ...outcome, untilMs },
    viewStore.isFinished ? Math.min(speed, readableSpeed) : speed,
  );
}

/** Returns a sentence about a timeline event, with markup. */
export function describeTimelineEvent(stores: Source, event: TimelineEvent): string {
  const { cluster, viewStore, roster } = stores;
  const { wording } = getRunProtocolText(cluster);
  const text = historyText.value;
  const name = (node: string): string => markUpNodeName(roster.nameOf(node));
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
    case 'crashed': {
      const { narration } = viewStore.timelineView.peek();
      const classify = (node: string) => classifyOutage(narration, node, event.atMs);
      return joinSentences(
        ...(['crashed', 'silent', 'left'] as const).map((kind) => {
          const nodes = event.nodes.filter((node) => classify(node) === kind);
          return nodes.length === 0 ? '' : text[kind](nodes.map(name));
        }),
      );
    }
    case 'restarted':
      return text[event.isReconnection ? 'reconnected' : 'restarted'](name(event.node));
    case 'committed': {
      const { author, text: command } = event.entry;
      if (event.count > 1) return text.commands(event.count);
      return author === roster.self?.id
        ? wording.ownCommitted(quoteUserText(command))
        : wording.committed(name(author), quoteUserText(command));
    }
    case 'overwritten':
      return wording.overwritten(name(event.node), quoteUserText(event.entry.text));
    case 'retried':
    case 'deduplicated':
      return text[event.kind](quoteUserText(event.entry.text));
    case 'equivocation':
      return text.equivocation(wording.leader);
    case 'prepare':
      return text.prepared(name(event.node), wording.epochLabel(event.epoch));
    case 'proposes':
      return text[event.isBound ? 'bound' : 'proposed'](name(event.node), quoteUserText(event.value));
    case 'chosen':
      return eventText.value.chosen(name(event.node), quoteUserText(event.value));
    case 'broadcast':
      return event.count > 1
        ? text.broadcasts(event.count)
        : text.broadcast(name(event.node), quoteUserText(event.text));
    case 'delivered-by-all':
      return text.deliveredByAll(quoteUserText(event.text));
  }
}

/** Returns what an outage that began at `atMs` has turned out to be. The trace shows every outage as a crash. */
function classifyOutage(narration: Narration, node: string, atMs: number): 'crashed' | 'silent' | 'left' {
  const hasReturned = narration.events.some(
    (event) => event.kind === 'restarted' && event.node === node && event.atMs >= atMs,
  );
  const { kind = 'gone' } = narration.nodeTable.get(node) ?? {};
  if (kind === 'gone' && !hasReturned) return 'left';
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
