import { assert, majority, type NodeId, note, type RequestId, type WriteId } from '../../core/index.js';
import { encodeAccepted } from '../common/accepted.js';
import { add, includes } from '../common/received.js';
import { windowLimit } from '../common/schemas.js';
import { acknowledge, giveAll, join, owe } from './links.js';
import type { Message } from './messages.js';
import { type Entry, known, type Origin, type Peer, type ReliableState } from './state.js';
import { append, entryAt, originOf, type Step } from './step.js';
import { dropBeyond, hold, learn } from './store.js';

/**
 * The path of a broadcast from request to delivery: it is accepted, written to disk, acknowledged and
 * delivered.
 */

/** Accepts a local broadcast. It is written to disk before it is sent, delivered or confirmed to the user. */
export function broadcast(step: Step, request: RequestId, payload: Uint8Array): void {
  const { state } = step;
  const origin = originOf(state, state.self);
  assert(origin !== null, 'a node must have an origin record for itself');
  state.lastSequence += 1;
  const { self, incarnation, lastSequence: sequence } = state;
  const index = hold(step, origin, { origin: self, incarnation, sequence, payload });
  state.requests.push({ request, index });
}

/** Accepts the messages that a peer has sent, and schedules an acknowledgement. */
export function receive(step: Step, from: Peer, messages: readonly Message[]): void {
  for (const message of messages) {
    const origin = originOf(step.state, message.origin);
    noteSender(from, message);
    // A message that is not accepted is not acknowledged, so it will be retransmitted.
    if (origin !== null && take(step, origin, message)) owe(from, message.origin);
  }
}

/** Records that the peer has this message, because nodes only send messages that are on their disk. */
function noteSender(peer: Peer, { origin, sequence }: Message): void {
  const upTo = known(peer.has, origin)?.upTo ?? 0;
  if (sequence <= upTo + windowLimit) join(peer.has, origin, { upTo, ahead: [sequence] });
}

/** Accepts a message if it is within the window. Returns whether this node has it or will have it. */
function take(step: Step, origin: Origin, message: Message): boolean {
  const { state } = step;
  const { sequence } = message;
  if (includes(origin.have, sequence) || origin.writing.includes(sequence)) return true;
  // A node cannot be missing its own broadcasts: it has either stored or dropped them.
  if (message.origin === state.self || !isInWindow(state, origin, sequence)) return false;
  if (!state.options.fifo) {
    hold(step, origin, message);
    return true;
  }
  origin.early[sequence] = message;
  takeEarly(step, origin);
  return true;
}

/**
 * Returns whether a sequence number is within the receive window. The window bounds the messages beyond a gap
 * and the undelivered messages, of which an origin creates at most `pendingMax`.
 */
function isInWindow({ options }: ReliableState, { have, delivered }: Origin, sequence: number): boolean {
  const { windowMax, pendingMax } = options;
  return sequence <= have.upTo + windowMax && sequence <= delivered.upTo + pendingMax + windowMax;
}

/** Writes the buffered out-of-order messages that are now next in FIFO order (algorithm 3.12). */
export function takeEarly(step: Step, origin: Origin): void {
  for (;;) {
    const sequence = nextOf(origin);
    const message = origin.early[sequence];
    if (message === undefined) break;
    delete origin.early[sequence];
    hold(step, origin, message);
  }
}

/** Returns the next sequence number to write in FIFO order. */
export function nextOf({ have, writing }: Origin): number {
  return Math.max(have.upTo, ...writing) + 1;
}

/** Handles a completed write by acknowledging, forwarding and delivering the entries that are now durable. */
export function onPersisted(step: Step, write: WriteId): void {
  const { state } = step;
  const from = state.durableIndex;
  while (state.writes[0] !== undefined && state.writes[0].write <= write) {
    state.durableIndex = Math.max(state.durableIndex, state.writes.shift()?.lastIndex ?? 0);
  }
  for (let index = from + 1; index <= state.durableIndex; index++)
    onDurable(step, entryAt(state, index), index);
  markAll(step);
  giveAll(step);
  acknowledge(step, true);
  dropBeyond(step);
}

function onDurable(step: Step, entry: Entry, index: number): void {
  switch (entry.kind) {
    case 'message':
      return onHeld(step, entry.message, index);
    case 'delivered': {
      const origin = originOf(step.state, entry.origin);
      const message = origin?.messages[entry.sequence];
      assert(origin !== null && message !== undefined, 'a delivered message must be stored');
      origin.marking = origin.marking.filter((sequence) => sequence !== entry.sequence);
      return deliver(step, origin, message);
    }
    case 'missed':
      return onMissed(step, entry);
  }
}

function onHeld(step: Step, message: Message, index: number): void {
  const { state, effects } = step;
  const { origin: name, sequence } = message;
  const origin = originOf(state, name);
  assert(origin !== null, 'a stored message must have an origin record');
  origin.writing = origin.writing.filter((other) => other !== sequence);
  add(origin.have, sequence);
  const [request] = state.requests;
  if (request?.index === index) {
    state.requests.shift();
    effects.push({ type: 'reply', request: request.request, result: encodeAccepted(message) });
  }
  if (!state.options.uniform) return deliver(step, origin, message);
  // With uniform delivery, every peer counts the nodes that have the message.
  for (const peer of Object.values(state.peers)) if (peer.isUp) owe(peer, name);
}

/** Delivers a message. The log already records the delivery, so a crash cannot repeat it. */
function deliver(step: Step, origin: Origin, message: Message): void {
  add(origin.delivered, message.sequence);
  step.effects.push({ type: 'indicate', output: { type: 'delivery', ...message } });
}

function onMissed(step: Step, entry: Extract<Entry, { kind: 'missed' }>): void {
  const { state } = step;
  const { origin: name, first, last } = entry;
  const origin = originOf(state, name);
  assert(origin !== null, 'a missed range must have an origin record');
  origin.writing = origin.writing.filter((sequence) => sequence < first || sequence > last);
  learn(entry, state.options.uniform, origin);
  note(step, 'broadcast-missed', { origin: name, first, last });
  if (state.options.fifo) takeEarly(step, origin);
}

/**
 * Writes a `delivered` entry for each message that a majority has on disk. The message is delivered once that
 * entry is durable (algorithm 3.8).
 */
export function markAll(step: Step): void {
  const { state } = step;
  if (!state.options.uniform) return;
  for (const [name, origin] of Object.entries(state.origins)) {
    for (const sequence of undelivered(origin)) {
      const isNext = sequence === Math.max(origin.delivered.upTo, ...origin.marking) + 1;
      if (state.options.fifo && !isNext) break;
      if (!isHeldByMajority(state, name, sequence)) continue;
      origin.marking.push(sequence);
      append(step, { kind: 'delivered', origin: name, sequence });
    }
  }
}

/** Returns the sequence numbers that are on disk but not marked as delivered, in ascending order. */
export function undelivered({ have, delivered, marking }: Origin): number[] {
  const open: number[] = [];
  for (let sequence = delivered.upTo + 1; sequence <= have.upTo; sequence++) open.push(sequence);
  return [...open, ...have.ahead].filter(
    (sequence) => !includes(delivered, sequence) && !marking.includes(sequence),
  );
}

function isHeldByMajority(
  { self, voters, peers, origins }: ReliableState,
  name: NodeId,
  sequence: number,
): boolean {
  const holders = voters.filter((voter) => {
    const has = voter === self ? known(origins, name)?.have : known(known(peers, voter)?.has ?? {}, name);
    return has !== undefined && includes(has, sequence);
  });
  return holders.length >= majority(voters.length);
}
