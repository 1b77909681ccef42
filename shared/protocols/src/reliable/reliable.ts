import {
  addTraceNote,
  type Effect,
  type NodeId,
  type Process,
  type ProcessEvent,
  type RequestId,
} from '../core/index.js';
import {
  antiEntropyTimerName,
  onAntiEntropyTimeout,
  onDigest,
  onEvictedMessagesNotice,
  peerLacksEvictedMessages,
  sendDigest,
  sendEvictedMessagesNotice,
  setAntiEntropyTimer,
} from './anti-entropy.js';
import {
  getUndeliveredSequenceNumbers,
  onPersisted,
  persistUniformDeliveries,
  receiveMessages,
  startBroadcast,
} from './delivery.js';
import {
  maxBackoffFactor,
  recordMessagesHeldByPeer,
  retransmit,
  retransmitTimerName,
  scheduleLogRescanForPeer,
  sendAcknowledgements,
  sendMissingMessages,
  sendMissingMessagesToAll,
} from './links.js';
import type { ReliableMessage } from './messages.js';
import { summariseStateForDisplay } from './observe.js';
import type { ReliableBroadcastOptions } from './options.js';
import { getRecoveredDeliveries, recoverFromDisk, retainAfterDiskLoss } from './recovery.js';
import { createState, getOwnProperty, isSuspected, type ReliableBroadcastState } from './state.js';
import { getOrCreatePeerState, type ReliableBroadcastStepContext, recordDiskOp } from './step.js';

/**
 * The state machine for reliable broadcast, optionally with uniform delivery. Every node runs one instance.
 */
export const reliableBroadcastServer: Process<
  ReliableBroadcastState,
  ReliableMessage,
  ReliableBroadcastOptions
> = {
  create: createState,
  step,
  observe: summariseStateForDisplay,
  retainAfterDiskLoss,
};

function step(
  state: ReliableBroadcastState,
  event: ProcessEvent<ReliableMessage>,
): Effect<ReliableMessage>[] {
  const current: ReliableBroadcastStepContext = { state, now: event.now, effects: [], ops: null };
  handle(current, event);
  setRetransmitTimer(current);
  return current.effects;
}

function handle(step: ReliableBroadcastStepContext, event: ProcessEvent<ReliableMessage>): void {
  const { state, effects } = step;
  switch (event.type) {
    case 'start':
      recoverFromDisk(state, event.disk);
      return onStart(step);
    case 'propose':
      return onPropose(step, event.request, event.operation);
    case 'read':
    case 'control':
      effects.push({ type: 'refuse', request: event.request, error: 'unsupported' });
      return;
    case 'deliver':
      return onDeliver(step, event.from, event.message);
    case 'persisted':
      return onPersisted(step, event.write);
    case 'peerUp':
    case 'peerDown':
      return onLink(step, event.peer, event.type === 'peerUp');
    case 'suspect':
    case 'trust':
      return onSuspicion(step, event.node, event.type === 'suspect');
    case 'timeout':
      if (event.timer === antiEntropyTimerName) return onAntiEntropyTimeout(step);
      if (event.timer === retransmitTimerName) onRetransmitTimeout(step);
      return;
    default:
      // This protocol has no replicated store, and its timers catch up after a pause.
      return;
  }
}

/** Starts a new incarnation and reports the deliveries recovered from disk. */
function onStart(step: ReliableBroadcastStepContext): void {
  const { state, effects } = step;
  state.incarnation += 1;
  state.changedAtMs = step.now;
  recordDiskOp(step, { kind: 'set', key: 'incarnation', value: state.incarnation });
  const deliveries = getRecoveredDeliveries(state);
  if (deliveries.length > 0) effects.push({ type: 'indicate', output: { type: 'recovery', deliveries } });
  for (const peer of Object.keys(state.peers)) effects.push({ type: 'connect', peer });
  setAntiEntropyTimer(step);
}

function onPropose(step: ReliableBroadcastStepContext, request: RequestId, payload: Uint8Array): void {
  const { state, effects } = step;
  if (payload.length > state.options.payloadBytesMax) {
    effects.push({ type: 'refuse', request, error: 'too-large' });
  } else if (countPendingBroadcasts(state) >= state.options.pendingMax) {
    effects.push({ type: 'refuse', request, error: 'busy' });
  } else {
    startBroadcast(step, request, payload);
  }
}

/**
 * Counts this node's unfinished broadcasts. A broadcast is finished once it is on disk, delivered locally and
 * acknowledged by every reachable peer. Peers that have been silent for a long time are ignored.
 */
function countPendingBroadcasts(state: ReliableBroadcastState): number {
  const { self, peers, options, lastSequence, origins } = state;
  let slowest = lastSequence;
  for (const [node, { has, tries }] of Object.entries(peers)) {
    if (!isSuspected(state, node) && 2 ** tries < maxBackoffFactor)
      slowest = Math.min(slowest, getOwnProperty(has, self)?.upTo ?? 0);
  }
  const delivered = getOwnProperty(origins, self)?.delivered.upTo ?? 0;
  const written = getOwnProperty(origins, self)?.have.upTo ?? 0;
  return lastSequence - Math.min(slowest, options.uniform ? delivered : written);
}

function onDeliver(step: ReliableBroadcastStepContext, from: NodeId, message: ReliableMessage): void {
  const { state } = step;
  const peer = getOrCreatePeerState(state, from);
  if (peer === null) return;
  switch (message.type) {
    case 'broadcast':
    case 'relay':
      receiveMessages(step, peer, message.messages);
      return sendAcknowledgements(step, false);
    case 'acknowledge':
      recordMessagesHeldByPeer(state, peer, message.holdings);
      sendMissingMessages(step, from, peer);
      return persistUniformDeliveries(step);
    case 'digest':
      onDigest(step, from, peer, message);
      return persistUniformDeliveries(step);
    case 'dropped':
      onEvictedMessagesNotice(step, peer, message);
      return sendAcknowledgements(step, false);
  }
}

/**
 * Handles a link change. A peer that connects is asked for its digest, and one that disconnects is treated as
 * suspected.
 */
function onLink(step: ReliableBroadcastStepContext, node: NodeId, isUp: boolean): void {
  const peer = getOrCreatePeerState(step.state, node);
  if (peer === null) return;
  step.state.changedAtMs = step.now;
  peer.isUp = isUp;
  peer.isSynced = false;
  peer.unacknowledged = [];
  peer.tries = 0;
  scheduleLogRescanForPeer(peer);
  if (isUp) sendDigest(step, node, true);
  else if (!Object.hasOwn(step.state.suspected, node)) onSuspected(step, node);
}

function onSuspicion(step: ReliableBroadcastStepContext, node: NodeId, isSuspect: boolean): void {
  const { state, now } = step;
  if (Object.hasOwn(state.suspected, node) === isSuspect) return;
  state.changedAtMs = now;
  if (!isSuspect) delete state.suspected[node];
  else {
    state.suspected[node] = true;
    if (getOwnProperty(state.peers, node)?.isUp === true) onSuspected(step, node);
  }
}

/** Relays the messages of a suspected node to the peers that lack them (algorithm 3.2). */
function onSuspected(step: ReliableBroadcastStepContext, node: NodeId): void {
  const { state } = step;
  const messages = Object.keys(getOwnProperty(state.origins, node)?.messages ?? {}).length;
  if (messages > 0) addTraceNote(step, 'relays-for-suspected', { origin: node, messages });
  for (const peer of Object.values(state.peers)) scheduleLogRescanForPeer(peer);
  sendMissingMessagesToAll(step);
}

function onRetransmitTimeout(step: ReliableBroadcastStepContext): void {
  const { state } = step;
  state.isTimerSet = false;
  const waits = isWaitingForMajority(state);
  for (const [node, peer] of Object.entries(state.peers)) {
    retransmit(step, node, peer);
    // Dropping messages from the store frees window slots, and no acknowledgement will trigger a send for
    // them.
    sendMissingMessages(step, node, peer);
    // The peer's digest may have been lost, or an acknowledgement that a uniform delivery needs.
    const isAsked = !peer.isSynced || (waits && state.voters.includes(node));
    if (peer.isUp && isAsked) sendDigest(step, node, true);
    if (peer.isUp && peerLacksEvictedMessages(state, peer)) sendEvictedMessagesNotice(step, node, peer);
  }
}

/** Returns whether any stored message is waiting for a majority. This happens only with uniform delivery. */
function isWaitingForMajority({ origins }: ReliableBroadcastState): boolean {
  return Object.values(origins).some((origin) => getUndeliveredSequenceNumbers(origin).length > 0);
}

/**
 * Sets the retransmission timer if a connected peer has not answered, or if a message is still waiting for a
 * majority to acknowledge it.
 */
function setRetransmitTimer(step: ReliableBroadcastStepContext): void {
  const { state } = step;
  if (state.isTimerSet) return;
  const isOwed = Object.values(state.peers).some(
    (peer) =>
      peer.isUp &&
      (!peer.isSynced || peer.unacknowledged.length > 0 || peerLacksEvictedMessages(state, peer)),
  );
  if (!isOwed && !isWaitingForMajority(state)) return;
  state.isTimerSet = true;
  step.effects.push({ type: 'setTimer', timer: retransmitTimerName, afterMs: state.options.retransmitMs });
}
