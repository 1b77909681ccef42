import { clientInstance, serverInstance } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { SlotNews } from './slot-news.js';
import { type Happening, happenedMax, type ViewState } from './state.js';

/** The event types that every process instance of a node emits separately. */
const lifeEvents: ReadonlySet<TraceEvent['type']> = new Set(['role', 'started', 'stopped']);

type Said = Omit<Happening, 'key' | 'count' | 'lastMs'>;

/**
 * A repeated event is merged only with one of the last few log items, and only within this much real time.
 */
const repeatsWithin = 6;
const repeatsWithinMs = 1500;
/** The largest amount by which a revised clock offset can move a node's events backwards, in cluster ms. */
const clockErrorMs = 2_000;

/** The roles of nodes that wait for a leader. The protocol explains the reason in a separate note. */
const waiting: ReadonlySet<string> = new Set(['follower', 'view-change']);

/**
 * Roles that get no log item. A broadcast node is a member from its start, and the notes of Paxos and ZAB are
 * more informative than their roles.
 */
const toldOtherwise: ReadonlySet<string> = new Set([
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

/** The notes that answer a vote request. All responses in one election are merged into one log item. */
const ballots: ReadonlySet<string> = new Set([
  'vote-granted',
  'vote-refused',
  'pre-vote-granted',
  'pre-vote-refused',
]);
/**
 * Events that several nodes report one after another, each with the data fields that identify its subject.
 * Reports about the same subject within `multiNodeMergeWindowMs` of cluster time are merged into one log
 * item.
 */
const gathered: { readonly [code: string]: readonly string[] } = {
  'note:node-suspected': ['node', 'hearsay'],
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
  'note:epoch-taken': ['leader', 'epoch'],
  'slot:pre-prepared': ['sequence', 'digest'],
  'slot:prepared': ['sequence', 'digest'],
  'slot:executed': ['sequence', 'digest'],
};
const gatheredWithinMs = 3000;
const lives: ReadonlySet<string> = new Set(['crashed', 'started', 'restarted']);
/**
 * Events that a node repeats on every failed election attempt. They are merged into one item with a count.
 */
const tries: ReadonlySet<string> = new Set(['role:pre-candidate', 'note:pre-vote-not-won']);

/** Converts a trace event to an item for the event log, or returns null if the event is not worth listing. */
export function happening(event: TraceEvent, atMs: number): Said | null {
  // Client events are omitted, because users see their results as responses.
  if (event.instance === clientInstance) return null;
  // Auxiliary instances start and stop together with the server instance.
  if (lifeEvents.has(event.type) && event.instance !== serverInstance) return null;
  const base = { atMs, node: event.node, reign: 0 };
  switch (event.type) {
    case 'role':
      if (toldOtherwise.has(event.role)) return null;
      // Skip a node that has no leader yet, because the preceding note has already explained why.
      if (waiting.has(event.role) && event.leader === null) return null;
      return {
        ...base,
        reign: event.reign,
        code: `role:${event.role}`,
        data: { reign: event.reign, leader: event.leader, nodes: event.node },
      };
    case 'note':
      return {
        ...base,
        code: `note:${event.code}`,
        data: hasSayers(`note:${event.code}`) ? { ...event.data, nodes: event.node } : event.data,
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
export function slotHappening(node: string, atMs: number, { phase, slot, quorum }: SlotNews): Said {
  const { sequence, digest, reign, isNull } = slot;
  // Abbreviate the digest in the same way as the log's cells do.
  const data = { sequence, digest: isNull ? 'null' : digest.slice(0, 4), quorum, nodes: node };
  return { atMs, node, reign, code: `slot:${phase}`, data };
}

/**
 * Inserts an item into the event log in time order, or merges it into a recent equivalent item, which keeps
 * its position.
 */
export function withHappening(before: ViewState, said: Said): ViewState {
  // Remove items that say a node follows the crashed leader, in case they were reported before the crash.
  const state =
    said.code === 'crashed'
      ? { ...before, happened: before.happened.filter((item) => !followsAfter(item, said)) }
      : before;
  const { happened } = state;
  const last = happened.findLast((item) => item.node === said.data['leader'] && lives.has(item.code));
  if (last?.code === 'crashed' && followsAfter(said, last)) return state;
  const at = lastIndexLike(happened, said, repeatsWithinMs * state.clock.pace);
  const like = at < 0 ? undefined : happened[at];
  if (like === undefined) {
    const key = Math.max(0, ...happened.map((item) => item.key)) + 1;
    const next = [...happened];
    next.splice(placeOf(happened, said), 0, { ...said, key, lastMs: said.atMs, count: 1 });
    return { ...state, happened: next.slice(-happenedMax) };
  }
  const lastMs = Math.max(like.lastMs, said.atMs);
  const joined = { ...like, data: joinedData(like, said), lastMs, count: like.count + 1 };
  return { ...state, happened: [...happened.slice(0, at), joined, ...happened.slice(at + 1)] };
}

/** Returns whether an item says that a node follows a leader that had already crashed by then. */
function followsAfter(said: Said, { node, atMs }: Said): boolean {
  return (
    said.code.startsWith('role:') && said.node !== node && said.data['leader'] === node && said.atMs >= atMs
  );
}

/**
 * Returns the index at which to insert an item. Items are ordered by time, but one node's items keep their
 * reported order even if its clock offset changes.
 */
function placeOf(happened: readonly Happening[], { node, atMs }: Said): number {
  const isBefore = (item: Happening): boolean =>
    item.atMs <= atMs || (item.node === node && item.atMs - atMs < clockErrorMs);
  return happened.findLastIndex(isBefore) + 1;
}

/**
 * Merges the data of two items. The newer data wins, except that a range keeps its start and the node lists
 * are combined.
 */
function joinedData(like: Happening, said: Said): Happening['data'] {
  const first = like.data['first'];
  const nodes = like.data['nodes'];
  return {
    ...said.data,
    ...(first === undefined ? {} : { first }),
    ...(nodes === undefined ? {} : { nodes: hasNode(like, said.node) ? nodes : `${nodes} ${said.node}` }),
  };
}

function hasNode(item: Happening, node: string): boolean {
  return String(item.data['nodes']).split(' ').includes(node);
}

function lastIndexLike(happened: readonly Happening[], said: Said, withinMs: number): number {
  for (let i = happened.length - 1; i >= Math.max(0, happened.length - repeatsWithin); i--) {
    const item = happened[i];
    if (item === undefined || item.code !== said.code) continue;
    const lateMs = Object.hasOwn(gathered, said.code) ? gatheredWithinMs : withinMs;
    const isLate = said.atMs - item.lastMs > lateMs;
    if (isLate && !tries.has(said.code) && !isBallot(said.code)) continue;
    // Extend a range only if it is the last item. Otherwise it would appear before events that preceded its
    // end.
    if (said.data['first'] !== undefined && i < happened.length - 1) continue;
    if (isSame(item, said)) return i;
  }
  return -1;
}

function isSame(item: Happening, said: Said): boolean {
  if (item.reign !== said.reign) return false;
  const isAlike = (...keys: readonly string[]): boolean =>
    keys.every((key) => item.data[key] === said.data[key]);
  if (said.code === 'role:follower' || said.code === 'role:backup')
    return isAlike('leader') && !hasNode(item, said.node);
  if (isBallot(said.code)) return isAlike('to', 'term', 'reason');
  const about = gathered[said.code];
  if (about !== undefined) return isAlike(...about) && !hasNode(item, said.node);
  if (tries.has(said.code)) return item.node === said.node && isAlike('reign', 'term');
  const isOnce = said.code.startsWith('role:') || said.code === 'crashed';
  return !isOnce && item.node === said.node && isAlike('to', 'from');
}

/** Returns whether one log item with this code can list several nodes. */
function hasSayers(code: string): boolean {
  return isBallot(code) || Object.hasOwn(gathered, code);
}

function isBallot(code: string): boolean {
  return code.startsWith('note:') && ballots.has(code.slice('note:'.length));
}
