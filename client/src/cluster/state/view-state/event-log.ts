import { clientInstanceName, maxVoters, serverInstanceName } from '@quorate/protocols/core';
import { requestKnownNote } from '@quorate/runtime/faults';
import type { StepCause, TraceEvent } from '@quorate/runtime/trace';
import type { TimelineEvent } from '../timeline/timeline-events.js';
import { type EventLogItem, maxEventLogItems, type TracedStep, type ViewState } from './state.js';

/**
 * The trace event types that a node emits once for each of its processes, such as its server and its client.
 */
const lifecycleEventTypes: ReadonlySet<TraceEvent['type']> = new Set(['role', 'started', 'stopped']);

type EventLogInput = Omit<EventLogItem, 'key' | 'count' | 'lastMs'>;

/** Number of recent event log items that are searched for one to merge a repeated event into. */
const mergeLookback = 6;
const mergeWindowMs = 1500;
/**
 * How far a node's event times can move backwards when the estimate of its clock offset is revised, in ms of
 * cluster time.
 */
const clockErrorMs = 2_000;

/**
 * Defines when items with the same code are merged into one line. Their `keys` fields must be equal.
 *
 * - `followers`: several nodes follow the same leader. A node without a leader is not logged.
 * - `reports`: several nodes report the same fact within a few seconds.
 * - `responses`: several nodes respond to the same request, however late.
 * - `retries`: one node repeats a failed attempt.
 */
export type MergeRule = {
  readonly kind: 'followers' | 'reports' | 'responses' | 'retries';
  readonly keys: readonly string[];
};

/** Defines which of a protocol's events the event log lists, and how it merges them. */
export type EventLogRules = {
  /** The roles that get a line when a node assumes them. */
  readonly loggedRoles?: readonly string[];
  /** The rule for each item code, such as `note:promised`. By default, only one node's exact repeats are merged. */
  readonly mergeRules?: { readonly [code: string]: MergeRule };
  /** The codes of the reasons for which a delivered message gets a line. See `ReasonSpec.isListed`. */
  readonly listedReasons?: ReadonlySet<string>;
};

/** The code of a line about a delivered message. Its sentence is that of its deciding reason. */
export const deliveryCode = 'delivered';
/** The code of a line about a message whose signature was not valid. */
export const forgeryCode = 'forged';

const messageMergeRules: EventLogRules['mergeRules'] = {
  [deliveryCode]: { kind: 'retries', keys: ['from', 'reason'] },
  [forgeryCode]: { kind: 'responses', keys: [] },
};

const multiNodeMergeWindowMs = 3000;
/** How far apart the times of one step's events can be, in cluster ms. */
const sameStepMs = 1;
const lifecycleCodes: ReadonlySet<string> = new Set(['crashed', 'started', 'restarted', 'disk-lost']);

/** Converts a trace event to an item for the event log, or returns null if the event is not worth listing. */
export function toEventLogItem(rules: EventLogRules, event: TraceEvent, atMs: number): EventLogInput | null {
  // Client events are omitted, because users see their results as responses.
  if (event.instance === clientInstanceName) return null;
  // Auxiliary instances start and stop together with the server instance.
  if (lifecycleEventTypes.has(event.type) && event.instance !== serverInstanceName) return null;
  const base = { atMs, node: event.node, epoch: 0 };
  switch (event.type) {
    case 'role':
      if (rules.loggedRoles?.includes(event.role) !== true) return null;
      // Skip a node that has no leader yet, because the preceding note has already explained why.
      if (rules.mergeRules?.[`role:${event.role}`]?.kind === 'followers' && event.leader === null)
        return null;
      return {
        ...base,
        epoch: event.epoch,
        code: `role:${event.role}`,
        data: { epoch: event.epoch, leader: event.leader, nodes: event.node },
        ...toSteps(event),
      };
    case 'note': {
      // It only supplies the buttons of a person who chooses a node's messages.
      if (event.code === requestKnownNote) return null;
      const code = `note:${event.code}`;
      const kind = rules.mergeRules?.[code]?.kind;
      const listsNodes = kind === 'reports' || kind === 'responses';
      return {
        ...base,
        code,
        data: listsNodes ? { ...event.data, nodes: event.node } : event.data,
        ...toSteps(event),
      };
    }
    case 'crashed':
      return { ...base, code: 'crashed', data: { why: event.why } };
    case 'started':
      if (event.isDiskLost) return { ...base, code: 'disk-lost', data: {} };
      return { ...base, code: event.recovered ? 'restarted' : 'started', data: {} };
    case 'stopped':
      return { ...base, code: 'stopped', data: {} };
    case 'snapshot':
      // A protocol note explains why a snapshot is sent, and the message markers show its transfer.
      if (event.phase === 'sending' || event.phase === 'receiving') return null;
      return { ...base, code: `snapshot:${event.phase}`, data: { index: event.index, peer: event.peer } };
    default:
      return null;
  }
}

/** Returns the item for a message whose fate no note reports, or null for any other event. */
export function toMessageLogItem(
  rules: EventLogRules,
  event: TraceEvent,
  atMs: number,
): EventLogInput | null {
  const { node } = event;
  // The sender may be a secret Byzantine node. The line omits the receivers too, because only the sender is not one.
  if (event.type === 'lost' && event.reason === 'forged')
    return { atMs, node, epoch: 0, code: forgeryCode, data: {} };
  if (event.type !== 'delivered') return null;
  const reason = event.reasons?.[0]?.code;
  if (reason === undefined || rules.listedReasons?.has(reason) !== true) return null;
  return { atMs, node, epoch: 0, code: deliveryCode, data: { from: event.from, reason }, ...toSteps(event) };
}

function toSteps({ node, from, reasons }: TraceEvent & StepCause): Pick<EventLogItem, 'steps'> {
  return reasons === undefined ? {} : { steps: [{ node, from, reasons }] };
}

/** Returns an item for each retry and deduplication that is on the timeline `after` but not `before`. */
export function toRetryLogItems(
  before: readonly TimelineEvent[],
  after: readonly TimelineEvent[],
): readonly EventLogInput[] {
  if (after === before) return [];
  return after.flatMap((event) => {
    if ((event.kind !== 'retried' && event.kind !== 'deduplicated') || before.includes(event)) return [];
    const { author, text, index } = event.entry;
    return { atMs: event.atMs, node: author, epoch: 0, code: event.kind, data: { value: text, index } };
  });
}

/**
 * Inserts an item into the event log in time order, or merges it into a recent equivalent item, which keeps
 * its position.
 */
export function addEventLogItem(rules: EventLogRules, before: ViewState, incoming: EventLogInput): ViewState {
  // Remove items that say a node follows the crashed leader, in case they were reported before the crash.
  const state =
    incoming.code === 'crashed'
      ? { ...before, eventLog: before.eventLog.filter((item) => !followsCrashedLeader(item, incoming)) }
      : before;
  const { eventLog } = state;
  const last = eventLog.findLast(
    (item) => item.node === incoming.data['leader'] && lifecycleCodes.has(item.code),
  );
  if (last?.code === 'crashed' && followsCrashedLeader(incoming, last)) return state;
  const at = findMergeTarget(
    state,
    incoming,
    messageMergeRules?.[incoming.code] ?? rules.mergeRules?.[incoming.code],
  );
  const like = eventLog[at];
  if (like === undefined) {
    const key = Math.max(0, ...eventLog.map((item) => item.key)) + 1;
    const item = { ...incoming, key, lastMs: incoming.atMs, count: 1 };
    const next = eventLog.toSpliced(insertionIndex(eventLog, incoming), 0, item);
    return { ...state, eventLog: next.slice(-maxEventLogItems) };
  }
  const lastMs = Math.max(like.lastMs, incoming.atMs);
  const joined = {
    ...like,
    data: mergeData(like, incoming),
    lastMs,
    count: like.count + 1,
    ...(incoming.steps && { steps: mergeSteps(like.steps ?? [], incoming.steps) }),
  };
  return { ...state, eventLog: eventLog.with(at, joined) };
}

/** Returns whether an item says that a node follows a leader that had already crashed by then. */
function followsCrashedLeader(incoming: EventLogInput, { node, atMs }: EventLogInput): boolean {
  return (
    incoming.code.startsWith('role:') &&
    incoming.node !== node &&
    incoming.data['leader'] === node &&
    incoming.atMs >= atMs
  );
}

/**
 * Returns the index at which to insert an item. Items are ordered by time, but one node's items keep their
 * reported order even if its clock offset changes.
 */
function insertionIndex(eventLog: readonly EventLogItem[], { node, atMs }: EventLogInput): number {
  const isBefore = (item: EventLogItem): boolean =>
    item.atMs <= atMs || (item.node === node && item.atMs - atMs < clockErrorMs);
  return eventLog.findLastIndex(isBefore) + 1;
}

/**
 * Merges the data of two items. The newer data wins, except that a range keeps its start and the node lists
 * are combined.
 */
function mergeData(like: EventLogItem, incoming: EventLogInput): EventLogItem['data'] {
  const first = like.data['first'];
  const nodes = like.data['nodes'];
  return {
    ...incoming.data,
    ...(first === undefined ? {} : { first }),
    ...(nodes === undefined
      ? {}
      : { nodes: hasNode(like, incoming.node) ? nodes : `${nodes} ${incoming.node}` }),
  };
}

/** Puts the newer steps first, and drops the older ones that they repeat. */
function mergeSteps(older: readonly TracedStep[], newer: readonly TracedStep[]): readonly TracedStep[] {
  const repeated = new Set(newer.map((step) => JSON.stringify(step)));
  return [...newer, ...older.filter((step) => !repeated.has(JSON.stringify(step)))].slice(0, maxVoters);
}

function hasNode(item: EventLogItem, node: string): boolean {
  return String(item.data['nodes']).split(' ').includes(node);
}

function findMergeTarget(
  { eventLog, clock, narration }: ViewState,
  incoming: EventLogInput,
  rule: MergeRule | undefined,
): number {
  const change = narration.events.findLast(
    ({ kind, atMs }) => (kind === 'cut' || kind === 'restarted') && atMs <= incoming.atMs,
  );
  // A report must not move before what its node did earlier, such as a promise before an acceptance that it forbids.
  const isEarlierStep = (item: EventLogItem): boolean =>
    (item.node === incoming.node || hasNode(item, incoming.node)) && item.atMs < incoming.atMs - sameStepMs;
  for (let i = eventLog.length - 1; i >= Math.max(0, eventLog.length - mergeLookback); i--) {
    const item = eventLog[i];
    if (item === undefined || item.code !== incoming.code) continue;
    if (incoming.atMs - item.lastMs > mergeWindowOf(rule, clock.speed)) continue;
    // A merged line keeps its time, at which this node may still have been partitioned or down.
    if (change !== undefined && item.atMs < change.atMs && item.node !== incoming.node) continue;
    // Extend a range only if it is the last item. Otherwise it would appear before events that preceded its
    // end.
    if (incoming.data['first'] !== undefined && i < eventLog.length - 1) continue;
    if (rule?.kind === 'reports' && eventLog.slice(i + 1).some(isEarlierStep)) return -1;
    if (isSame(item, incoming, rule)) return i;
  }
  return -1;
}

/** Returns how long after an item's last occurrence a repeat is still merged into it, in cluster ms. */
function mergeWindowOf(rule: MergeRule | undefined, speed: number): number {
  if (rule === undefined || rule.kind === 'followers') return mergeWindowMs * speed;
  return rule.kind === 'reports' ? multiNodeMergeWindowMs : Number.POSITIVE_INFINITY;
}

function isSame(item: EventLogItem, incoming: EventLogInput, rule: MergeRule | undefined): boolean {
  const fields = Object.keys({ ...item.data, ...incoming.data });
  // A line states one set of values, and only a range can grow.
  const keys =
    rule?.keys ?? fields.filter((key) => !('first' in item.data && ['first', 'last'].includes(key)));
  if (item.epoch !== incoming.epoch || keys.some((key) => item.data[key] !== incoming.data[key]))
    return false;
  switch (rule?.kind) {
    case 'followers':
    case 'reports':
      return !hasNode(item, incoming.node);
    case 'responses':
      return true;
    case 'retries':
      return item.node === incoming.node;
    case undefined:
      return item.node === incoming.node && !incoming.code.startsWith('role:') && incoming.code !== 'crashed';
  }
}
