import { computed, type ReadonlySignal } from '@preact/signals';
import { evictOldest, formatBroadcastId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { Narration, TrackedBroadcast } from '../../../cluster/state/narration/narration-state.js';
import { withTimelineEvent } from '../../../cluster/state/narration/with-timeline-event.js';
import type { EventTime, TimelineEvent } from '../../../cluster/state/timeline/timeline-events.js';
import { relativeMessageRedundancy } from '../../../cluster/state/view-state/spread-stats.js';
import { countMissingEvents } from '../../../cluster/state/view-state/trace-counts.js';
import { quoteUserText } from '../../../ui/redaction/redact.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import { combineText, type ProtocolSpecificText } from '../../protocol-text.js';
import type { NarratedRun, ProtocolView, Report, StoredTable } from '../../protocol-view.js';
import { labelsText } from '../figure.text.js';
import { broadcastFigure } from './figure.js';
import { computeBroadcastHeadline } from './headline.js';
import { broadcastFamilyText, broadcastText } from './text.js';

/** The text that a broadcast protocol must define. */
export type BroadcastText = ProtocolSpecificText & {
  readonly guarantee: string;
  /** Explains how a message from `sender` spreads. */
  readonly spreadsWhy: (sender: string) => string;
  /** Explains what becomes of a message whose sender has crashed. */
  readonly senderCrashedWhy: string;
  /** Explains why some nodes will never deliver a message, if that differs from `senderCrashedWhy`. */
  readonly neverDeliveredWhy?: string;
};

/** Returns the view of a broadcast protocol. Spread the result to add or replace parts of it. */
export function createBroadcastView(
  options: Partial<Pick<ProtocolView, 'trace' | 'isNeverRelayed'>> & {
    readonly text: ReadonlySignal<BroadcastText>;
  },
): ProtocolView {
  const { text, trace, isNeverRelayed = false } = options;
  return {
    text: computed(() => combineText(text.value, broadcastFamilyText.value)),
    trace: { narrate: trackDeliveries, ...trace },
    figure: broadcastFigure,
    isNeverRelayed,
    describeRun: (run) => describeBroadcast(run, text.value, isNeverRelayed),
    listStored,
  };
}

/** Lists the broadcasts, with the hops and copies of each if this page has seen them all. */
function listStored({ state, nameOf }: NarratedRun): readonly StoredTable[] {
  const text = labelsText.value;
  const missed = countMissingEvents(state.tallies).events;
  const rows = [...state.narration.broadcasts].map(
    ([
      id,
      {
        origin,
        text: value,
        deliveredBy: { size },
      },
    ]) => {
      const spread = state.spread.get(id);
      const isComplete = spread !== undefined && relativeMessageRedundancy(spread, size, missed) !== null;
      const note = text.reached(size) + (isComplete ? ` (${text.spread(spread.hops, spread.copies)})` : '');
      return { key: nameOf(origin), value, note };
    },
  );
  return [{ title: text.broadcasts, rows }];
}

function describeBroadcast(run: NarratedRun, own: BroadcastText, isNeverRelayed: boolean): Report {
  const text = broadcastText.value;
  const { narration, flights } = run.state;
  const headline = computeBroadcastHeadline(narration, { isNeverRelayed, inFlight: flights }, run.nowMs);
  const name = (node: string): string => markUpNodeName(run.nameOf(node));
  switch (headline.kind) {
    case 'idle':
      return { text: text.nothing, why: text.nothingWhy };
    case 'all-down':
      return { text: text.allDown, why: '', isOngoing: true };
  }
  const { has, of, origin } = headline;
  const [by, message] = [name(origin), quoteUserText(headline.text)];
  if (headline.kind === 'delivered-by-all') {
    const other = findReordered(run);
    return other === undefined
      ? { text: text.allDelivered(by, message), why: text.allDeliveredWhy(by, of) }
      : { text: text.reordered(quoteUserText(other), message), why: text.reorderedWhy };
  }
  const isOngoing = true;
  if (run.wasSilent(origin) || (headline.kind === 'spreading' && !headline.isSenderDown))
    return { text: text.spreads(by, message, has, of), why: own.spreadsWhy(by), isOngoing };
  return headline.kind === 'spreading'
    ? {
        text: text.senderCrashed(by, message, has, of),
        why: own.senderCrashedWhy,
        isOngoing,
        crashedNode: origin,
      }
    : {
        text: text.crashedMidBroadcast(by, message, has, of - has),
        why: own.neverDeliveredWhy ?? own.senderCrashedWhy,
        isOngoing,
        crashedNode: origin,
      };
}

/** Returns a different value that all running nodes have delivered, some before the latest broadcast and some after it. */
function findReordered({ state: { narration, deliveries } }: NarratedRun): string | undefined {
  const broadcasts = [...narration.broadcasts];
  const [latestId = '', latest] = broadcasts.at(-1) ?? [];
  const orders = [...narration.members].flatMap(([node, { isUp }]) =>
    isUp ? [deliveries.get(node)?.shown.map(({ id }) => id) ?? []] : [],
  );
  return broadcasts.findLast(
    ([id, { text }]) =>
      text !== latest?.text &&
      orders.every((order) => order.includes(id)) &&
      new Set(orders.map((order) => order.indexOf(id) < order.indexOf(latestId))).size > 1,
  )?.[1].text;
}

/** Maximum number of broadcasts to track. The oldest are evicted first. */
const maxBroadcasts = 64;

/** Records which nodes have delivered each broadcast, and adds its first and last delivery to the timeline. */
function trackDeliveries(narration: Narration, event: TraceEvent, when: EventTime): Narration {
  if (event.type !== 'delivery') return narration;
  const { node, incarnation, origin, preview: text } = event;
  const { members, broadcasts } = narration;
  const name = formatBroadcastId(event);
  const known = broadcasts.get(name);
  // Ignore a message that the node already delivered in an earlier incarnation.
  if (known === undefined ? event.isRecovered : known.deliveredBy.has(node)) return narration;
  // A Byzantine node has altered this copy.
  if (known !== undefined && known.text !== text) return narration;
  const senderIncarnation = node === origin ? incarnation : (members.get(origin)?.incarnation ?? 0);
  const now: TrackedBroadcast = {
    origin,
    incarnation: senderIncarnation,
    text,
    ...known,
    deliveredBy: new Set(known?.deliveredBy).add(node),
  };
  const next = new Map(broadcasts).set(name, now);
  evictOldest(next, maxBroadcasts);
  const isDeliveredByAll = [...members].every(([id, { isUp }]) => !isUp || now.deliveredBy.has(id));
  const timelineEvent: TimelineEvent | null = isDeliveredByAll
    ? { ...when, kind: 'delivered-by-all', node: origin, text }
    : known === undefined
      ? { ...when, kind: 'broadcast', node: origin, text, count: 1 }
      : null;
  return withTimelineEvent({ ...narration, broadcasts: next }, timelineEvent);
}
