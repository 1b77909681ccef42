import { assert, type DiskOp, type Index, type NodeId, type WritingStepContext } from '../../core/index.js';
import { maxNodes, maxRetiredOrigins, type ReliableMessage } from './messages.js';
import {
  createOrigin,
  createPeer,
  getOwn,
  isSuspected,
  type LogEntry,
  type OriginState,
  type PeerState,
  type ReliableState,
} from './state.js';

export type Step = WritingStepContext<ReliableState, ReliableMessage>;

export function send(step: Step, to: NodeId, message: ReliableMessage): void {
  step.effects.push({ type: 'send', to, message });
}

/** Adds an operation to this step's disk write. */
export function recordDiskOp(step: Step, op: DiskOp): void {
  const { state } = step;
  if (step.ops === null) {
    step.ops = [];
    state.lastWrite += 1;
    state.writes.push({ write: state.lastWrite, lastIndex: lastIndex(state) });
    step.effects.push({ type: 'persist', write: state.lastWrite, ops: step.ops });
  }
  step.ops.push(op);
}

/** Appends an entry to the in-memory log and to this step's disk write. Returns its index. */
export function appendEntry(step: Step, entry: LogEntry): Index {
  const { state } = step;
  state.entries.push(entry);
  const index = lastIndex(state);
  recordDiskOp(step, { kind: 'append', index, value: entry });
  const write = state.writes.at(-1);
  assert(write !== undefined, 'a step that appends must have a write');
  state.writes[state.writes.length - 1] = { write: write.write, lastIndex: index };
  return index;
}

export function lastIndex({ offset, entries }: ReliableState): Index {
  return offset + entries.length;
}

export function entryAt({ offset, entries }: ReliableState, index: Index): LogEntry {
  const entry = entries[index - offset - 1];
  assert(entry !== undefined, 'the index is not in the log');
  return entry;
}

/**
 * Returns the state for an origin, creating it if necessary. Returns null if the origin table is full and no
 * origin can be evicted.
 */
export function getOrCreateOrigin(state: ReliableState, node: NodeId): OriginState | null {
  const { origins, retiredOrigins } = state;
  const origin = getOwn(origins, node);
  if (origin !== undefined) return origin;
  retireOriginsIfFull(state);
  if (Object.keys(origins).length >= maxNodes) return null;
  const created = getOwn(retiredOrigins, node) ?? createOrigin();
  delete retiredOrigins[node];
  origins[node] = created;
  return created;
}

/**
 * Evicts origins until there is space for one more. Only suspected origins with no stored messages are
 * evicted.
 */
export function retireOriginsIfFull(state: ReliableState): void {
  const { origins, retiredOrigins } = state;
  let beyond = Object.keys(origins).length + 1 - maxNodes;
  if (beyond <= 0) return;
  for (const [node, origin] of Object.entries(origins)) {
    if (beyond === 0) break;
    if (!isSuspected(state, node) || isInUse(origin)) continue;
    delete origins[node];
    retiredOrigins[node] = origin;
    beyond -= 1;
  }
  for (const node of Object.keys(retiredOrigins).slice(0, -maxRetiredOrigins)) delete retiredOrigins[node];
}

function isInUse({ messages, writing, early }: OriginState): boolean {
  return writing.length > 0 || !isEmpty(messages) || !isEmpty(early);
}

export function isEmpty(record: object): boolean {
  for (const _ in record) return false;
  return true;
}

/**
 * Returns the state for a peer, creating it if necessary. Returns null if the peer table is full and no
 * disconnected non-voter can be evicted.
 */
export function getOrCreatePeer({ peers, voters }: ReliableState, node: NodeId): PeerState | null {
  const peer = getOwn(peers, node);
  if (peer !== undefined) return peer;
  if (Object.keys(peers).length >= maxNodes) {
    const away = Object.keys(peers).find((other) => peers[other]?.isUp === false && !voters.includes(other));
    if (away === undefined) return null;
    delete peers[away];
  }
  const created = createPeer();
  peers[node] = created;
  return created;
}
