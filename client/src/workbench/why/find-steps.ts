import {
  findRuleOfReason,
  type NodeId,
  type Reason,
  type RuleOutcome,
  serverInstanceName,
} from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { isSameRequest } from '../../cluster/state/narration/command-entry.js';
import type { TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import { type DisplayClock, localToClusterTime } from '../../cluster/state/view-state/clock.js';
import type { RecordedItem } from '../../cluster/state/view-state/recording.js';
import type { EventLogItem, TracedStep } from '../../cluster/state/view-state/state.js';
import { getRunProtocol } from '../run-protocol.js';
import type { Stores } from '../stores/index.js';

/*
 * The page derives some lines from the nodes' states, which carry no reasons. When the user selects one, these functions
 * look up the step behind it in the stored trace.
 */

type Source = Stores<'cluster' | 'viewStore'>;
type StepEvent = Extract<TraceEvent, { readonly type: 'delivered' | 'note' | 'role' }>;

/** Identifies a step by its line's code, its node if that is known, and a log index or sequence number. */
type Query = {
  readonly code: string;
  readonly node?: NodeId | undefined;
  readonly atMs: number;
  readonly position?: number | undefined;
  readonly epoch?: number | undefined;
  /** A prefix of the digest of the proposal at `position`. */
  readonly digest?: string | undefined;
  /** What the step has done. By default, it has made progress. */
  readonly outcomes?: readonly RuleOutcome[];
  /** How far from `atMs` the step may be. */
  readonly withinMs?: number;
};

/** How long a node may take to report the state that a step has left, in cluster ms. */
const maxReportDelayMs = 1_000;
/** The number of events to search on either side of a line. It covers several commands on nine nodes. */
const searchRadius = 2_000;

/** Returns the steps behind a line of Events. */
export function listEventSteps(stores: Source, item: EventLogItem): readonly TracedStep[] {
  const { code, data, steps, lastMs } = item;
  const { sequence, nodes = item.node } = data;
  if (steps !== undefined || typeof sequence !== 'number') return steps ?? [];
  // The null request's line has a word in place of its digest.
  const digest = /^[\da-f]+$/.exec(String(data['digest']))?.[0];
  return String(nodes)
    .split(' ')
    .flatMap((node) => findStep(stores, { code, node, atMs: lastMs, position: sequence, digest }));
}

/** Returns the code by which the table of rules knows a line of So far, or null if no rule explains it. */
export function getOutcomeCode({ cluster }: Source, event: TimelineEvent): string | null {
  if (event.kind === 'retried' || event.kind === 'deduplicated') return event.kind;
  if (event.kind === 'restarted' && event.isDiskLost) return 'disk-lost';
  if (event.kind === 'restarted') return event.isReconnection ? null : event.kind;
  return getRunProtocol(cluster).outcomeCodes?.[event.kind] ?? null;
}

/** Returns the step behind a line of So far, unless the page no longer stores it. */
export function listOutcomeSteps(stores: Source, event: TimelineEvent, code: string): readonly TracedStep[] {
  const { atMs } = event;
  switch (event.kind) {
    case 'committed': {
      const { proposals } = stores.viewStore.timelineView.peek().narration;
      if (proposals.size === 0) return findStep(stores, { code, atMs, position: event.entry.index });
      // Such a protocol numbers its batches. A lying leader may have proposed the command under several numbers.
      return [...proposals.values()]
        .filter(({ commands }) => commands.some((each) => isSameRequest(each, event.entry)))
        .flatMap(({ sequence, digest }) => findStep(stores, { code, atMs, position: sequence, digest }))
        .slice(0, 1);
    }
    case 'equivocation':
      return findStep(stores, { code, atMs, outcomes: ['rejected'], withinMs: maxReportDelayMs });
    case 'chosen':
      return findStep(stores, { code, atMs, epoch: event.epoch });
    case 'elected':
    case 'prepare':
    case 'proposes':
      return findStep(stores, { code, atMs, node: event.node, epoch: event.epoch });
    case 'overwritten':
    case 'truncated':
      return findStep(stores, { code, atMs, node: event.node, withinMs: maxReportDelayMs });
    default:
      return [];
  }
}

/** Returns the matching step that is nearest in time, if there is one. */
function findStep({ cluster, viewStore }: Source, query: Query): readonly TracedStep[] {
  const { table = {} } = getRunProtocol(cluster).rules ?? {};
  const { clock } = viewStore.timelineView.peek();
  const { outcomes = ['accepted', 'acted'] } = query;
  const isCause = ({ code }: Reason): boolean => {
    const found = findRuleOfReason(table, code);
    if (found === undefined || !outcomes.includes(found.spec.outcome)) return false;
    return table[found.rule]?.events?.includes(query.code) === true;
  };
  let [nearest, leastMs]: [readonly TracedStep[], number] = [[], query.withinMs ?? Number.POSITIVE_INFINITY];
  for (const { localMs, what } of listEventsAround(viewStore.past.receivedEvents, clock, query.atMs)) {
    if (!('event' in what) || !isStepEvent(what.event)) continue;
    const { node, from } = what.event;
    const reasons = node === (query.node ?? node) ? selectReasons(what.event, query).filter(isCause) : [];
    if (reasons.length === 0) continue;
    const distanceMs = Math.abs(localToClusterTime(clock, localMs) - query.atMs);
    if (distanceMs < leastMs) [nearest, leastMs] = [[{ node, from, reasons }], distanceMs];
  }
  return nearest;
}

/** Returns the stored events next to a time, so that a search takes no longer in a long run. */
function listEventsAround(
  items: readonly RecordedItem[],
  clock: DisplayClock,
  atMs: number,
): readonly RecordedItem[] {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (localToClusterTime(clock, items[middle]?.localMs ?? 0) <= atMs) low = middle + 1;
    else high = middle;
  }
  return items.slice(Math.max(0, low - searchRadius), low + searchRadius);
}

function isStepEvent(event: TraceEvent): event is StepEvent {
  return event.instance === serverInstanceName && 'reasons' in event && event.type !== 'sent';
}

/** Returns those reasons of an event that are about what the query names. */
function selectReasons(event: StepEvent, { code, position, epoch, digest = '' }: Query): readonly Reason[] {
  const { reasons = [] } = event;
  if (code.startsWith('role:')) return event.type === 'role' && event.epoch === epoch ? reasons : [];
  if (!code.startsWith('note:') && position === undefined) return reasons;
  if (!code.startsWith('note:'))
    return reasons.filter(
      ({ sequence, first = sequence, last = sequence, digest: own }) =>
        isInRange(position, first, last) && String(own).startsWith(digest),
    );
  if (event.type !== 'note') return [];
  const { first, last, ballot, epoch: notedEpoch = ballot } = event.data;
  return isInRange(position, first, last) && (epoch === undefined || notedEpoch === epoch) ? reasons : [];
}

function isInRange(position: number | undefined, first: unknown, last: unknown): boolean {
  return position === undefined || (Number(first) <= position && position <= Number(last));
}
