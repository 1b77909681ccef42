import { assert, type DiskOp, type Index, type NodeId, type WritingStepOf } from '../../core/index.js';
import { goneMax, nodesMax, type ReliableMessage } from './messages.js';
import {
  createOrigin,
  createPeer,
  type Entry,
  isSuspected,
  known,
  type Origin,
  type Peer,
  type ReliableState,
} from './state.js';

export type Step = WritingStepOf<ReliableState, ReliableMessage>;

export function send(step: Step, to: NodeId, message: ReliableMessage): void {
  step.effects.push({ type: 'send', to, message });
}

/** Adds an operation to this step's disk write. */
export function record(step: Step, op: DiskOp): void {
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
export function append(step: Step, entry: Entry): Index {
  const { state } = step;
  state.entries.push(entry);
  const index = lastIndex(state);
  record(step, { kind: 'append', index, value: entry });
  const write = state.writes.at(-1);
  assert(write !== undefined, 'a step that appends must have a write');
  state.writes[state.writes.length - 1] = { write: write.write, lastIndex: index };
  return index;
}

export function lastIndex({ offset, entries }: ReliableState): Index {
  return offset + entries.length;
}

export function entryAt({ offset, entries }: ReliableState, index: Index): Entry {
  const entry = entries[index - offset - 1];
  assert(entry !== undefined, 'the index is not in the log');
  return entry;
}

/**
 * Returns the state for an origin, creating it if necessary. Returns null if the origin table is full and no
 * origin can be evicted.
 */
export function originOf(state: ReliableState, node: NodeId): Origin | null {
  const { origins, gone } = state;
  const origin = known(origins, node);
  if (origin !== undefined) return origin;
  makeRoom(state);
  if (Object.keys(origins).length >= nodesMax) return null;
  const created = known(gone, node) ?? createOrigin();
  delete gone[node];
  origins[node] = created;
  return created;
}

/**
 * Evicts origins until there is space for one more. Only suspected origins with no stored messages are
 * evicted.
 */
export function makeRoom(state: ReliableState): void {
  const { origins, gone } = state;
  let beyond = Object.keys(origins).length + 1 - nodesMax;
  if (beyond <= 0) return;
  for (const [node, origin] of Object.entries(origins)) {
    if (beyond === 0) break;
    if (!isSuspected(state, node) || isInUse(origin)) continue;
    delete origins[node];
    gone[node] = origin;
    beyond -= 1;
  }
  for (const node of Object.keys(gone).slice(0, -goneMax)) delete gone[node];
}

function isInUse({ messages, writing, early }: Origin): boolean {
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
export function peerOf({ peers, voters }: ReliableState, node: NodeId): Peer | null {
  const peer = known(peers, node);
  if (peer !== undefined) return peer;
  if (Object.keys(peers).length >= nodesMax) {
    const away = Object.keys(peers).find((other) => peers[other]?.isUp === false && !voters.includes(other));
    if (away === undefined) return null;
    delete peers[away];
  }
  const created = createPeer();
  peers[node] = created;
  return created;
}
