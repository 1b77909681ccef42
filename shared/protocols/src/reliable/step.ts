import { assert, type DiskOp, type DiskWritingStepContext, type Index, type NodeId } from '../core/index.js';
import { maxRememberedEvictedOrigins, maxTrackedNodes, type ReliableMessage } from './messages.js';
import {
  createOriginState,
  createPeerState,
  getOwnProperty,
  isSuspected,
  type LogEntry,
  type OriginState,
  type PeerState,
  type ReliableBroadcastState,
} from './state.js';

export type ReliableBroadcastStepContext = DiskWritingStepContext<ReliableBroadcastState, ReliableMessage>;

export function send(step: ReliableBroadcastStepContext, to: NodeId, message: ReliableMessage): void {
  step.effects.push({ type: 'send', to, message });
}

/** Queues a disk operation. All operations queued while handling one event are written together. */
export function recordDiskOp(step: ReliableBroadcastStepContext, op: DiskOp): void {
  const { state } = step;
  if (step.ops === null) {
    step.ops = [];
    state.lastWrite += 1;
    state.writes.push({ write: state.lastWrite, lastIndex: lastIndex(state) });
    step.effects.push({ type: 'persist', write: state.lastWrite, ops: step.ops });
  }
  step.ops.push(op);
}

/** Appends an entry to the in-memory log and queues it for writing to disk. Returns its index. */
export function appendEntry(step: ReliableBroadcastStepContext, entry: LogEntry): Index {
  const { state } = step;
  state.entries.push(entry);
  const index = lastIndex(state);
  recordDiskOp(step, { kind: 'append', index, value: entry });
  const write = state.writes.at(-1);
  assert(write !== undefined, 'a step that appends must have a write');
  state.writes[state.writes.length - 1] = { write: write.write, lastIndex: index };
  return index;
}

export function lastIndex({ offset, entries }: ReliableBroadcastState): Index {
  return offset + entries.length;
}

export function getLogEntry({ offset, entries }: ReliableBroadcastState, index: Index): LogEntry {
  const entry = entries[index - offset - 1];
  assert(entry !== undefined, 'the index is not in the log');
  return entry;
}

/**
 * Returns the state for an origin, creating it if necessary. Returns null if the origin table is full and no
 * origin can be evicted.
 */
export function getOrCreateOriginState(state: ReliableBroadcastState, node: NodeId): OriginState | null {
  const { origins, retiredOrigins } = state;
  const origin = getOwnProperty(origins, node);
  if (origin !== undefined) return origin;
  evictOriginsIfFull(state);
  if (Object.keys(origins).length >= maxTrackedNodes) return null;
  const created = getOwnProperty(retiredOrigins, node) ?? createOriginState();
  delete retiredOrigins[node];
  origins[node] = created;
  return created;
}

/**
 * Makes space in a full table of broadcast senders (origins). It evicts only senders that may have crashed
 * and have no stored messages.
 */
export function evictOriginsIfFull(state: ReliableBroadcastState): void {
  const { origins, retiredOrigins } = state;
  let beyond = Object.keys(origins).length + 1 - maxTrackedNodes;
  if (beyond <= 0) return;
  for (const [node, origin] of Object.entries(origins)) {
    if (beyond === 0) break;
    if (!isSuspected(state, node) || isInUse(origin)) continue;
    delete origins[node];
    retiredOrigins[node] = origin;
    beyond -= 1;
  }
  for (const node of Object.keys(retiredOrigins).slice(0, -maxRememberedEvictedOrigins))
    delete retiredOrigins[node];
}

function isInUse({ messages, writing, early }: OriginState): boolean {
  return writing.length > 0 || !isEmptyRecord(messages) || !isEmptyRecord(early);
}

export function isEmptyRecord(record: object): boolean {
  for (const _ in record) return false;
  return true;
}

/**
 * Returns the state for a peer, creating it if necessary. Returns null if the peer table is full and no
 * disconnected non-voter can be evicted.
 */
export function getOrCreatePeerState(
  { peers, voters }: ReliableBroadcastState,
  node: NodeId,
): PeerState | null {
  const peer = getOwnProperty(peers, node);
  if (peer !== undefined) return peer;
  if (Object.keys(peers).length >= maxTrackedNodes) {
    const away = Object.keys(peers).find((other) => peers[other]?.isUp === false && !voters.includes(other));
    if (away === undefined) return null;
    delete peers[away];
  }
  const created = createPeerState();
  peers[node] = created;
  return created;
}
