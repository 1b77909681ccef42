import { assert, majority, type NodeId, note, type RequestId, type WriteId } from '../../core/index.js';
import { encodeBroadcastReply } from '../common/accepted.js';
import { windowLimit } from '../common/schemas.js';
import { addSequence, hasSequence } from '../common/sequence-set.js';
import { mergeSequences, scheduleAcknowledgement, sendAcknowledgements, sendMissingToAll } from './links.js';
import type { BroadcastRecord } from './messages.js';
import { getOwn, type LogEntry, type OriginState, type PeerState, type ReliableState } from './state.js';
import { appendEntry, entryAt, getOrCreateOrigin, type Step } from './step.js';
import { applyEntryToSummary, compactIfFull, storeMessage } from './store.js';

/**
 * The path of a broadcast from request to delivery: it is accepted, written to disk, acknowledged and
 * delivered.
 */

/** Accepts a local broadcast. It is written to disk before it is sent, delivered or confirmed to the user. */
export function startBroadcast(step: Step, request: RequestId, payload: Uint8Array): void {
  const { state } = step;
  const origin = getOrCreateOrigin(state, state.self);
  assert(origin !== null, 'a node must have an origin record for itself');
  state.lastSequence += 1;
  const { self, incarnation: originIncarnation, lastSequence: sequence } = state;
  const index = storeMessage(step, origin, { origin: self, originIncarnation, sequence, payload });
  state.requests.push({ request, index });
}

/** Accepts the messages that a peer has sent, and schedules an acknowledgement. */
export function receiveMessages(step: Step, from: PeerState, messages: readonly BroadcastRecord[]): void {
  for (const message of messages) {
    const origin = getOrCreateOrigin(step.state, message.origin);
    markHeldBySender(from, message);
    // A message that is not accepted is not acknowledged, so it will be retransmitted.
    if (origin !== null && acceptMessage(step, origin, message))
      scheduleAcknowledgement(from, message.origin);
  }
}

/** Records that the peer has this message, because nodes only send messages that are on their disk. */
function markHeldBySender(peer: PeerState, { origin, sequence }: BroadcastRecord): void {
  const upTo = getOwn(peer.has, origin)?.upTo ?? 0;
  if (sequence <= upTo + windowLimit) mergeSequences(peer.has, origin, { upTo, ahead: [sequence] });
}

/** Accepts a message if it is within the window. Returns whether this node has it or will have it. */
function acceptMessage(step: Step, origin: OriginState, message: BroadcastRecord): boolean {
  const { state } = step;
  const { sequence } = message;
  if (hasSequence(origin.have, sequence) || origin.writing.includes(sequence)) return true;
  // A node cannot be missing its own broadcasts: it has either stored or dropped them.
  if (message.origin === state.self || !isInWindow(state, origin, sequence)) return false;
  if (!state.options.fifo) {
    storeMessage(step, origin, message);
    return true;
  }
  origin.early[sequence] = message;
  acceptBufferedMessages(step, origin);
  return true;
}

/**
 * Returns whether a sequence number is within the receive window. The window bounds the messages beyond a gap
 * and the undelivered messages, of which an origin creates at most `pendingMax`.
 */
function isInWindow({ options }: ReliableState, { have, delivered }: OriginState, sequence: number): boolean {
  const { windowMax, pendingMax } = options;
  return sequence <= have.upTo + windowMax && sequence <= delivered.upTo + pendingMax + windowMax;
}

/** Writes the buffered out-of-order messages that are now next in FIFO order (algorithm 3.12). */
export function acceptBufferedMessages(step: Step, origin: OriginState): void {
  for (;;) {
    const sequence = nextSequenceToWrite(origin);
    const message = origin.early[sequence];
    if (message === undefined) break;
    delete origin.early[sequence];
    storeMessage(step, origin, message);
  }
}

/** Returns the next sequence number to write in FIFO order. */
export function nextSequenceToWrite({ have, writing }: OriginState): number {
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
  markDeliverable(step);
  sendMissingToAll(step);
  sendAcknowledgements(step, true);
  compactIfFull(step);
}

function onDurable(step: Step, entry: LogEntry, index: number): void {
  switch (entry.kind) {
    case 'message':
      return onMessageDurable(step, entry.message, index);
    case 'delivered': {
      const origin = getOrCreateOrigin(step.state, entry.origin);
      const message = origin?.messages[entry.sequence];
      assert(origin !== null && message !== undefined, 'a delivered message must be stored');
      origin.marking = origin.marking.filter((sequence) => sequence !== entry.sequence);
      return deliver(step, origin, message);
    }
    case 'missed':
      return onMissed(step, entry);
  }
}

function onMessageDurable(step: Step, message: BroadcastRecord, index: number): void {
  const { state, effects } = step;
  const { origin: name, sequence } = message;
  const origin = getOrCreateOrigin(state, name);
  assert(origin !== null, 'a stored message must have an origin record');
  origin.writing = origin.writing.filter((other) => other !== sequence);
  addSequence(origin.have, sequence);
  const [request] = state.requests;
  if (request?.index === index) {
    state.requests.shift();
    effects.push({ type: 'reply', request: request.request, result: encodeBroadcastReply(message) });
  }
  if (!state.options.uniform) return deliver(step, origin, message);
  // With uniform delivery, every peer counts the nodes that have the message.
  for (const peer of Object.values(state.peers)) if (peer.isUp) scheduleAcknowledgement(peer, name);
}

/** Delivers a message. The log already records the delivery, so a crash cannot repeat it. */
function deliver(step: Step, origin: OriginState, message: BroadcastRecord): void {
  addSequence(origin.delivered, message.sequence);
  step.effects.push({ type: 'indicate', output: { type: 'delivery', ...message } });
}

function onMissed(step: Step, entry: Extract<LogEntry, { kind: 'missed' }>): void {
  const { state } = step;
  const { origin: name, first, last } = entry;
  const origin = getOrCreateOrigin(state, name);
  assert(origin !== null, 'a missed range must have an origin record');
  origin.writing = origin.writing.filter((sequence) => sequence < first || sequence > last);
  applyEntryToSummary(entry, state.options.uniform, origin);
  note(step, 'broadcast-missed', { origin: name, first, last });
  if (state.options.fifo) acceptBufferedMessages(step, origin);
}

/**
 * Writes a `delivered` entry for each message that a majority has on disk. The message is delivered once that
 * entry is durable (algorithm 3.8).
 */
export function markDeliverable(step: Step): void {
  const { state } = step;
  if (!state.options.uniform) return;
  for (const [name, origin] of Object.entries(state.origins)) {
    for (const sequence of undeliveredSequences(origin)) {
      const isNext = sequence === Math.max(origin.delivered.upTo, ...origin.marking) + 1;
      if (state.options.fifo && !isNext) break;
      if (!isHeldByMajority(state, name, sequence)) continue;
      origin.marking.push(sequence);
      appendEntry(step, { kind: 'delivered', origin: name, sequence });
    }
  }
}

/** Returns the sequence numbers that are on disk but not marked as delivered, in ascending order. */
export function undeliveredSequences({ have, delivered, marking }: OriginState): number[] {
  const open: number[] = [];
  for (let sequence = delivered.upTo + 1; sequence <= have.upTo; sequence++) open.push(sequence);
  return [...open, ...have.ahead].filter(
    (sequence) => !hasSequence(delivered, sequence) && !marking.includes(sequence),
  );
}

function isHeldByMajority(
  { self, voters, peers, origins }: ReliableState,
  name: NodeId,
  sequence: number,
): boolean {
  const holders = voters.filter((voter) => {
    const has = voter === self ? getOwn(origins, name)?.have : getOwn(getOwn(peers, voter)?.has ?? {}, name);
    return has !== undefined && hasSequence(has, sequence);
  });
  return holders.length >= majority(voters.length);
}
