import { encodeBroadcastReply } from '../common/broadcast/reply.js';
import { maxWindowSize } from '../common/broadcast/schemas.js';
import { addSequenceNumber, hasSequenceNumber } from '../common/broadcast/sequence-set.js';
import { addTraceNote, assert, majority, type NodeId, type RequestId, type WriteId } from '../core/index.js';
import {
  mergeSequenceNumbers,
  scheduleAcknowledgement,
  sendAcknowledgements,
  sendMissingMessagesToAll,
} from './links.js';
import type { BroadcastRecord } from './messages.js';
import {
  getOwnProperty,
  type LogEntry,
  type OriginState,
  type PeerState,
  type ReliableBroadcastState,
} from './state.js';
import {
  appendEntry,
  getLogEntry,
  getOrCreateOriginState,
  type ReliableBroadcastStepContext,
} from './step.js';
import { applyEntryToSummary, compactLogIfFull, storeMessage } from './store.js';

/*
 * The path of a broadcast from request to delivery: it is accepted, written to disk, acknowledged and
 * delivered.
 */

/** Accepts a local broadcast. It is written to disk before it is sent, delivered or confirmed to the user. */
export function startBroadcast(
  step: ReliableBroadcastStepContext,
  request: RequestId,
  payload: Uint8Array,
): void {
  const { state } = step;
  const origin = getOrCreateOriginState(state, state.self);
  assert(origin !== null, 'a node must have an origin record for itself');
  state.lastSequence += 1;
  const { self, incarnation: originIncarnation, lastSequence: sequence } = state;
  const index = storeMessage(step, origin, { origin: self, originIncarnation, sequence, payload });
  state.requests.push({ request, index });
}

/** Accepts the messages that a peer has sent, and schedules an acknowledgement. */
export function receiveMessages(
  step: ReliableBroadcastStepContext,
  from: PeerState,
  messages: readonly BroadcastRecord[],
): void {
  for (const message of messages) {
    const origin = getOrCreateOriginState(step.state, message.origin);
    markHeldBySender(from, message);
    // A message that is not accepted is not acknowledged, so it will be retransmitted.
    if (origin !== null && acceptMessage(step, origin, message))
      scheduleAcknowledgement(from, message.origin);
  }
}

/** Records that the peer has this message, because nodes only send messages that are on their disk. */
function markHeldBySender(peer: PeerState, { origin, sequence }: BroadcastRecord): void {
  const upTo = getOwnProperty(peer.has, origin)?.upTo ?? 0;
  if (sequence <= upTo + maxWindowSize) mergeSequenceNumbers(peer.has, origin, { upTo, ahead: [sequence] });
}

/**
 * Accepts a received message if its sequence number is within the receive window. Returns whether this node
 * now stores the message or is about to.
 */
function acceptMessage(
  step: ReliableBroadcastStepContext,
  origin: OriginState,
  message: BroadcastRecord,
): boolean {
  const { state } = step;
  const { sequence } = message;
  if (hasSequenceNumber(origin.have, sequence) || origin.writing.includes(sequence)) return true;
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
 * Returns whether a message is within the receive window, that is, not too far ahead of its sender's first
 * missing or undelivered message. The window bounds the memory that one sender can use.
 */
function isInWindow(
  { options }: ReliableBroadcastState,
  { have, delivered }: OriginState,
  sequence: number,
): boolean {
  const { windowMax, pendingMax } = options;
  return sequence <= have.upTo + windowMax && sequence <= delivered.upTo + pendingMax + windowMax;
}

/**
 * Writes to disk the buffered messages whose predecessors have now all arrived, which preserves FIFO order
 * (Cachin et al., algorithm 3.12).
 */
export function acceptBufferedMessages(step: ReliableBroadcastStepContext, origin: OriginState): void {
  for (;;) {
    const sequence = getNextSequenceToWrite(origin);
    const message = origin.early[sequence];
    if (message === undefined) break;
    delete origin.early[sequence];
    storeMessage(step, origin, message);
  }
}

/** Returns the next sequence number to write in FIFO order. */
export function getNextSequenceToWrite({ have, writing }: OriginState): number {
  return Math.max(have.upTo, ...writing) + 1;
}

/** Handles a completed write by acknowledging, forwarding and delivering the entries that are now durable. */
export function onPersisted(step: ReliableBroadcastStepContext, write: WriteId): void {
  const { state } = step;
  const from = state.durableIndex;
  while (state.writes[0] !== undefined && state.writes[0].write <= write) {
    state.durableIndex = Math.max(state.durableIndex, state.writes.shift()?.lastIndex ?? 0);
  }
  for (let index = from + 1; index <= state.durableIndex; index++)
    onDurable(step, getLogEntry(state, index), index);
  persistUniformDeliveries(step);
  sendMissingMessagesToAll(step);
  sendAcknowledgements(step, true);
  compactLogIfFull(step);
}

function onDurable(step: ReliableBroadcastStepContext, entry: LogEntry, index: number): void {
  switch (entry.kind) {
    case 'message':
      return onMessageDurable(step, entry.message, index);
    case 'delivered': {
      const origin = getOrCreateOriginState(step.state, entry.origin);
      const message = origin?.messages[entry.sequence];
      assert(origin !== null && message !== undefined, 'a delivered message must be stored');
      origin.marking = origin.marking.filter((sequence) => sequence !== entry.sequence);
      return deliver(step, origin, message);
    }
    case 'missed':
      return onMissed(step, entry);
  }
}

function onMessageDurable(step: ReliableBroadcastStepContext, message: BroadcastRecord, index: number): void {
  const { state, effects } = step;
  const { origin: name, sequence } = message;
  const origin = getOrCreateOriginState(state, name);
  assert(origin !== null, 'a stored message must have an origin record');
  origin.writing = origin.writing.filter((other) => other !== sequence);
  addSequenceNumber(origin.have, sequence);
  const [request] = state.requests;
  if (request?.index === index) {
    state.requests.shift();
    effects.push({ type: 'reply', request: request.request, result: encodeBroadcastReply(message) });
  }
  if (!state.options.uniform) return deliver(step, origin, message);
  // With uniform delivery, every peer counts the nodes that have the message.
  for (const peer of Object.values(state.peers)) if (peer.isUp) scheduleAcknowledgement(peer, name);
}

/**
 * Delivers a message to the application. The delivery is already recorded on disk, so it is not repeated
 * after a crash.
 */
function deliver(step: ReliableBroadcastStepContext, origin: OriginState, message: BroadcastRecord): void {
  addSequenceNumber(origin.delivered, message.sequence);
  step.effects.push({ type: 'indicate', output: { type: 'delivery', ...message } });
}

function onMissed(step: ReliableBroadcastStepContext, entry: Extract<LogEntry, { kind: 'missed' }>): void {
  const { state } = step;
  const { origin: name, first, last } = entry;
  const origin = getOrCreateOriginState(state, name);
  assert(origin !== null, 'a missed range must have an origin record');
  origin.writing = origin.writing.filter((sequence) => sequence < first || sequence > last);
  applyEntryToSummary(entry, state.options.uniform, origin);
  addTraceNote(step, 'broadcast-missed', { origin: name, first, last });
  if (state.options.fifo) acceptBufferedMessages(step, origin);
}

/**
 * Implements uniform delivery: once a majority has a message on disk, it logs a `delivered` entry for it. The
 * application gets the message when that entry is durable (Cachin et al., algorithm 3.8).
 */
export function persistUniformDeliveries(step: ReliableBroadcastStepContext): void {
  const { state } = step;
  if (!state.options.uniform) return;
  for (const [name, origin] of Object.entries(state.origins)) {
    for (const sequence of getUndeliveredSequenceNumbers(origin)) {
      const isNext = sequence === Math.max(origin.delivered.upTo, ...origin.marking) + 1;
      if (state.options.fifo && !isNext) break;
      if (!isHeldByMajority(state, name, sequence)) continue;
      origin.marking.push(sequence);
      appendEntry(step, { kind: 'delivered', origin: name, sequence });
    }
  }
}

/** Returns the sequence numbers that are on disk but not marked as delivered, in ascending order. */
export function getUndeliveredSequenceNumbers({ have, delivered, marking }: OriginState): number[] {
  const open: number[] = [];
  for (let sequence = delivered.upTo + 1; sequence <= have.upTo; sequence++) open.push(sequence);
  return [...open, ...have.ahead].filter(
    (sequence) => !hasSequenceNumber(delivered, sequence) && !marking.includes(sequence),
  );
}

function isHeldByMajority(
  { self, voters, peers, origins }: ReliableBroadcastState,
  name: NodeId,
  sequence: number,
): boolean {
  const holders = voters.filter((voter) => {
    const has =
      voter === self
        ? getOwnProperty(origins, name)?.have
        : getOwnProperty(getOwnProperty(peers, voter)?.has ?? {}, name);
    return has !== undefined && hasSequenceNumber(has, sequence);
  });
  return holders.length >= majority(voters.length);
}
