import { clientInstanceName, serverInstanceName } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { PbftPhaseChange } from './slot-progress.js';
import { type EventLogItem, maxEventLogItems, type ViewState } from './state.js';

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

/** The roles in which a node waits for a leader. */
const waitingRoles: ReadonlySet<string> = new Set(['follower', 'view-change']);

/**
 * The roles for which the event log shows no "role changed" line, because the role is permanent or another
 * event describes the change better.
 */
const unloggedRoles: ReadonlySet<string> = new Set([
  'member',
  'acceptor',
  'proposer',
  'learner',
  'preparing',
  'proposing',
  'looking',
  'prospective-leader',
  'leading',
  'following',
  'observing',
]);

/**
 * The codes of the trace notes that record a response to a vote request. All responses in one election are
 * merged into one event log item.
 */
const voteNoteCodes: ReadonlySet<string> = new Set([
  'vote-granted',
  'vote-refused',
  'pre-vote-granted',
  'pre-vote-refused',
]);
/**
 * The fields that must be equal for reports from several nodes to be merged into one line of the event log,
 * keyed by event code.
 */
const mergeKeysByCode: { readonly [code: string]: readonly string[] } = {
  'note:node-suspected': ['node', 'isReported'],
  'note:node-trusted': ['node'],
  'note:node-confirmed': ['node'],
  'note:relays-for-suspected': ['origin'],
  'note:view-change': ['view', 'reason'],
  'note:view-entered': ['view'],
  'note:checkpoint-stable': ['sequence'],
  'note:promised': ['to', 'ballot'],
  'note:ballot-refused': ['to', 'ballot'],
  'note:accepted': ['ballot', 'digest'],
  'note:chosen': ['by', 'digest'],
  'note:looking': ['reason'],
  'note:votes-for': ['to', 'zxid'],
  'note:epoch-promised': ['to', 'term'],
  'note:epoch-adopted': ['leader', 'epoch'],
  'slot:pre-prepared': ['sequence', 'digest'],
  'slot:prepared': ['sequence', 'digest'],
  'slot:executed': ['sequence', 'digest'],
};
const multiNodeMergeWindowMs = 3000;
const lifecycleCodes: ReadonlySet<string> = new Set(['crashed', 'started', 'restarted']);
/**
 * Events that a node repeats on every failed election attempt. They are merged into one item with a count.
 */
const retryCodes: ReadonlySet<string> = new Set(['role:pre-candidate', 'note:pre-vote-not-won']);

/** Converts a trace event to an item for the event log, or returns null if the event is not worth listing. */
export function toEventLogItem(event: TraceEvent, atMs: number): EventLogInput | null {
  // Client events are omitted, because users see their results as responses.
  if (event.instance === clientInstanceName) return null;
  // Auxiliary instances start and stop together with the server instance.
  if (lifecycleEventTypes.has(event.type) && event.instance !== serverInstanceName) return null;
  const base = { atMs, node: event.node, epoch: 0 };
  switch (event.type) {
    case 'role':
      if (unloggedRoles.has(event.role)) return null;
      // Skip a node that has no leader yet, because the preceding note has already explained why.
      if (waitingRoles.has(event.role) && event.leader === null) return null;
      return {
        ...base,
        epoch: event.epoch,
        code: `role:${event.role}`,
        data: { epoch: event.epoch, leader: event.leader, nodes: event.node },
      };
    case 'note':
      return {
        ...base,
        code: `note:${event.code}`,
        data: isMultiNode(`note:${event.code}`) ? { ...event.data, nodes: event.node } : event.data,
      };
    case 'crashed':
      return { ...base, code: 'crashed', data: { why: event.why } };
    case 'started':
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

/** Returns the event log item for a PBFT sequence number that has reached a new phase at `node`. */
export function createPbftPhaseLogItem(
  node: string,
  atMs: number,
  { phase, slot, quorum }: PbftPhaseChange,
): EventLogInput {
  const { sequence, digest, epoch, isNull } = slot;
  // Abbreviate the digest in the same way as the log's cells do.
  const data = { sequence, digest: isNull ? 'null' : digest.slice(0, 4), quorum, nodes: node };
  return { atMs, node, epoch, code: `slot:${phase}`, data };
}

/**
 * Inserts an item into the event log in time order, or merges it into a recent equivalent item, which keeps
 * its position.
 */
export function addEventLogItem(before: ViewState, incoming: EventLogInput): ViewState {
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
  const at = findMergeTarget(eventLog, incoming, mergeWindowMs * state.clock.timeScale);
  const like = at < 0 ? undefined : eventLog[at];
  if (like === undefined) {
    const key = Math.max(0, ...eventLog.map((item) => item.key)) + 1;
    const next = [...eventLog];
    next.splice(insertionIndex(eventLog, incoming), 0, { ...incoming, key, lastMs: incoming.atMs, count: 1 });
    return { ...state, eventLog: next.slice(-maxEventLogItems) };
  }
  const lastMs = Math.max(like.lastMs, incoming.atMs);
  const joined = { ...like, data: mergeData(like, incoming), lastMs, count: like.count + 1 };
  return { ...state, eventLog: [...eventLog.slice(0, at), joined, ...eventLog.slice(at + 1)] };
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

function hasNode(item: EventLogItem, node: string): boolean {
  return String(item.data['nodes']).split(' ').includes(node);
}

function findMergeTarget(
  eventLog: readonly EventLogItem[],
  incoming: EventLogInput,
  withinMs: number,
): number {
  for (let i = eventLog.length - 1; i >= Math.max(0, eventLog.length - mergeLookback); i--) {
    const item = eventLog[i];
    if (item === undefined || item.code !== incoming.code) continue;
    const lateMs = Object.hasOwn(mergeKeysByCode, incoming.code) ? multiNodeMergeWindowMs : withinMs;
    const isLate = incoming.atMs - item.lastMs > lateMs;
    if (isLate && !retryCodes.has(incoming.code) && !isVoteNote(incoming.code)) continue;
    // Extend a range only if it is the last item. Otherwise it would appear before events that preceded its
    // end.
    if (incoming.data['first'] !== undefined && i < eventLog.length - 1) continue;
    if (isSame(item, incoming)) return i;
  }
  return -1;
}

function isSame(item: EventLogItem, incoming: EventLogInput): boolean {
  if (item.epoch !== incoming.epoch) return false;
  const isAlike = (...keys: readonly string[]): boolean =>
    keys.every((key) => item.data[key] === incoming.data[key]);
  if (incoming.code === 'role:follower' || incoming.code === 'role:backup')
    return isAlike('leader') && !hasNode(item, incoming.node);
  if (isVoteNote(incoming.code)) return isAlike('to', 'term', 'reason');
  const about = mergeKeysByCode[incoming.code];
  if (about !== undefined) return isAlike(...about) && !hasNode(item, incoming.node);
  if (retryCodes.has(incoming.code)) return item.node === incoming.node && isAlike('epoch', 'term');
  const isOnce = incoming.code.startsWith('role:') || incoming.code === 'crashed';
  return !isOnce && item.node === incoming.node && isAlike('to', 'from');
}

/** Returns whether one log item with this code can list several nodes. */
function isMultiNode(code: string): boolean {
  return isVoteNote(code) || Object.hasOwn(mergeKeysByCode, code);
}

function isVoteNote(code: string): boolean {
  return code.startsWith('note:') && voteNoteCodes.has(code.slice('note:'.length));
}
