import { encodeBroadcastReply } from '../common/broadcast/reply.js';
import {
  addSequenceNumber,
  addSequenceNumbersUpTo,
  createSequenceSet,
} from '../common/broadcast/sequence-set.js';
import { readIncarnation, summariseDeliveries, writeIncarnation } from '../common/broadcast/server.js';
import {
  assert,
  type Effect,
  emptyLogObservation,
  type NodeId,
  type Observation,
  type Process,
  type ProcessEvent,
  type RequestId,
} from '../core/index.js';
import {
  type AcknowledgeMessage,
  type BestEffortMessage,
  type BroadcastMessage,
  maxTrackedNodes,
} from './messages.js';
import type { BestEffortOptions } from './options.js';
import {
  addDiscoveredPeers,
  buildReachablePeersField,
  evictPeerIfFull,
  onLinkFailed,
  releaseIdleLinks,
  releaseLinksTimerName,
  requestLinksToReceivers,
} from './receivers.js';
import type { BestEffortStepContext } from './state.js';
import {
  type BestEffortState,
  createPeer,
  createState,
  type PeerState,
  type PendingMessage,
  type ReceivedFromSender,
} from './state.js';

/**
 * Maximum number of broadcasts queued at start-up, while the node writes its incarnation number (restart
 * counter) to disk. Further ones are refused with `busy`.
 */
const maxWaitingBroadcasts = 256;
const retransmitTimer = 'retransmit';
const incarnationWrite = 1;

/**
 * Best-effort broadcast (Cachin, Guerraoui and Rodrigues, module 3.1 and algorithm 3.1, "Basic Broadcast").
 * It builds perfect links (module 2.3) from lossy ones by retransmission and deduplication (algorithms 2.1
 * and 2.2). Receivers do not relay, so some nodes may miss a message if its sender crashes.
 */
export const bestEffortServer: Process<BestEffortState, BestEffortMessage, BestEffortOptions> = {
  create: createState,
  step,
  observe,
};

function step(state: BestEffortState, event: ProcessEvent<BestEffortMessage>): Effect<BestEffortMessage>[] {
  const current: BestEffortStepContext = { state, now: event.now, effects: [] };
  handle(current, event);
  return current.effects;
}

function handle(step: BestEffortStepContext, event: ProcessEvent<BestEffortMessage>): void {
  const { state, effects } = step;
  switch (event.type) {
    case 'start':
      state.incarnation = readIncarnation(event.disk) + 1;
      effects.push(writeIncarnation(incarnationWrite, state.incarnation));
      for (const peer of Object.keys(state.peers)) effects.push({ type: 'connect', peer });
      return;
    case 'persisted':
      return onIncarnationDurable(step);
    case 'propose':
      return onPropose(step, event.request, event.operation);
    case 'read':
    case 'control':
      effects.push({ type: 'refuse', request: event.request, error: 'unsupported' });
      return;
    case 'deliver':
      if (event.message.type === 'broadcast') return onBroadcast(step, event.from, event.message);
      return onAcknowledge(step, event.from, event.message);
    case 'peerUp':
      return onPeerUp(step, event.peer);
    case 'peerDown':
      return onPeerDown(step, event.peer);
    case 'connectFailed':
      return onLinkFailed(step, event.peer);
    case 'timeout':
      if (event.timer === releaseLinksTimerName) return releaseIdleLinks(step);
      state.isTimerSet = false;
      for (const node of Object.keys(state.peers)) sendPending(step, node);
      return setTimer(step);
    default:
      // This protocol has no store or log and does not use a failure detector.
      return;
  }
}

function onIncarnationDurable(step: BestEffortStepContext): void {
  const { state } = step;
  state.isIncarnationDurable = true;
  for (const { request, payload } of state.waiting.splice(0)) broadcast(step, request, payload);
}

function onPropose(step: BestEffortStepContext, request: RequestId, payload: Uint8Array): void {
  const { state, effects } = step;
  const { waiting, options } = state;
  if (payload.length > options.payloadBytesMax) {
    effects.push({ type: 'refuse', request, error: 'too-large' });
  } else if (state.isIncarnationDurable) {
    broadcast(step, request, payload);
  } else if (waiting.length < maxWaitingBroadcasts) {
    waiting.push({ request, payload });
  } else {
    effects.push({ type: 'refuse', request, error: 'busy' });
  }
}

/** Delivers a message locally and sends it to all peers (algorithm 3.1). */
function broadcast(step: BestEffortStepContext, request: RequestId, payload: Uint8Array): void {
  const { state, effects } = step;
  state.lastSequence += 1;
  const id = { origin: state.self, originIncarnation: state.incarnation, sequence: state.lastSequence };
  effects.push({ type: 'indicate', output: { type: 'delivery', ...id, payload } });
  effects.push({ type: 'reply', request, result: encodeBroadcastReply(id) });
  for (const [node, peer] of Object.entries(state.peers)) {
    if (state.options.retransmitMs === 0) {
      sendOnce(step, node, peer, id.sequence, payload);
      continue;
    }
    peer.pending.push({ sequence: id.sequence, payload, sentAtMs: null });
    dropExcessPending(step, node, peer);
    sendPending(step, node);
  }
  requestLinksToReceivers(step);
  setTimer(step);
}

/** Sends a message without retransmission, so that it is lost if the network drops it. */
function sendOnce(
  step: BestEffortStepContext,
  to: NodeId,
  { isUp }: PeerState,
  sequence: number,
  payload: Uint8Array,
): void {
  const { incarnation: originIncarnation } = step.state;
  const message: BroadcastMessage = { type: 'broadcast', originIncarnation, sequence, base: 1, payload };
  if (isUp) step.effects.push({ type: 'send', to, message });
}

function dropExcessPending(step: BestEffortStepContext, node: NodeId, { pending }: PeerState): void {
  const { options } = step.state;
  while (pending.length > options.pendingMax) {
    const oldest = pending.shift();
    assert(oldest !== undefined, 'the pending queue must not be empty');
    step.state.givenUp += 1;
    const data = { to: node, incarnation: step.state.incarnation, sequence: oldest.sequence };
    step.effects.push({ type: 'note', code: 'broadcast-dropped', data });
  }
}

/**
 * Sends new messages within the window and retransmits those not acknowledged in time (algorithm 2.1, with a
 * window).
 */
function sendPending(step: BestEffortStepContext, to: NodeId): void {
  const { peers, options } = step.state;
  const peer = peers[to];
  if (peer?.isUp !== true) return;
  for (const message of peer.pending.slice(0, options.windowMax)) {
    const { sentAtMs } = message;
    if (sentAtMs === null || step.now - sentAtMs >= options.retransmitMs) transmit(step, to, peer, message);
  }
}

function transmit(
  step: BestEffortStepContext,
  to: NodeId,
  { pending }: PeerState,
  message: PendingMessage,
): void {
  const { incarnation: originIncarnation } = step.state;
  const { sequence, payload } = message;
  const base = pending[0]?.sequence ?? sequence;
  message.sentAtMs = step.now;
  step.effects.push({
    type: 'send',
    to,
    message: { type: 'broadcast', originIncarnation, sequence, base, payload },
  });
}

/** Sets the retransmission timer if any connected peer has unacknowledged messages. */
function setTimer(step: BestEffortStepContext): void {
  const { state } = step;
  if (state.isTimerSet || !Object.values(state.peers).some(({ isUp, pending }) => isUp && pending.length > 0))
    return;
  state.isTimerSet = true;
  step.effects.push({ type: 'setTimer', timer: retransmitTimer, afterMs: state.options.retransmitMs });
}

function onBroadcast(step: BestEffortStepContext, from: NodeId, message: BroadcastMessage): void {
  const { state, effects } = step;
  const { originIncarnation, sequence, base, payload } = message;
  const origin = getOrCreateOriginState(state, from, originIncarnation);
  // The message is from an earlier incarnation, which needs no acknowledgement and whose state has been
  // discarded.
  if (origin === null) return;
  const isOnce = state.options.retransmitMs === 0;
  if (isOnce) addSequenceNumbersUpTo(origin.received, sequence - reorderWindow);
  else addSequenceNumbersUpTo(origin.received, base - 1);
  if (sequence > origin.received.upTo + windowLimit) return;
  if (!isOnce) {
    const acknowledge: AcknowledgeMessage = {
      type: 'acknowledge',
      originIncarnation,
      sequence,
      ...buildReachablePeersField(step, from),
    };
    effects.push({ type: 'send', to: from, message: acknowledge });
  }
  if (!addSequenceNumber(origin.received, sequence)) return;
  origin.delivered += 1;
  effects.push({
    type: 'indicate',
    output: { type: 'delivery', origin: from, originIncarnation, sequence, payload },
  });
}

/**
 * The largest send window, in messages, that the options allow. A correct sender never has more
 * unacknowledged messages in flight.
 */
const windowLimit = 1_024;
/**
 * Maximum reordering that a receiver allows for when retransmission is off. It ignores a message that arrives
 * this many sequence numbers late.
 */
const reorderWindow = 256;

/**
 * Returns the record of messages received from this incarnation of a sender, creating it if necessary.
 * Returns null if a later incarnation of the sender has been seen.
 */
function getOrCreateOriginState(
  state: BestEffortState,
  node: NodeId,
  incarnation: number,
): ReceivedFromSender | null {
  const { origins } = state;
  const known = Object.hasOwn(origins, node) ? origins[node] : undefined;
  if (known !== undefined && known.incarnation > incarnation) return null;
  if (known?.incarnation === incarnation) return known;
  if (known === undefined) evictOriginIfFull(state);
  const origin: ReceivedFromSender = {
    incarnation,
    received: createSequenceSet(),
    delivered: known?.delivered ?? 0,
  };
  origins[node] = origin;
  return origin;
}

function onAcknowledge(
  step: BestEffortStepContext,
  from: NodeId,
  { originIncarnation, sequence, reaches }: AcknowledgeMessage,
): void {
  const { state } = step;
  const peer = Object.hasOwn(state.peers, from) ? state.peers[from] : undefined;
  if (peer === undefined || originIncarnation !== state.incarnation) return;
  const at = peer.pending.findIndex((message) => message.sequence === sequence);
  if (at < 0) return;
  if (reaches !== undefined && state.voters.includes(from)) {
    addDiscoveredPeers(step, reaches, peer.pending.slice(at));
    requestLinksToReceivers(step);
  }
  peer.pending.splice(at, 1);
  if (peer.isLinkRequested && peer.pending.length === 0) requestLinksToReceivers(step);
  sendPending(step, from);
}

function onPeerUp(step: BestEffortStepContext, node: NodeId): void {
  const { peers } = step.state;
  if (!Object.hasOwn(peers, node)) evictPeerIfFull(step);
  const peer = peers[node] ?? createPeer();
  peers[node] = peer;
  peer.isUp = true;
  peer.isUnreachable = false;
  // Messages that were under way when the link ended may be lost.
  for (const message of peer.pending) message.sentAtMs = null;
  sendPending(step, node);
  setTimer(step);
}

function onPeerDown(step: BestEffortStepContext, node: NodeId): void {
  const { peers } = step.state;
  const peer = Object.hasOwn(peers, node) ? peers[node] : undefined;
  if (peer !== undefined) peer.isUp = false;
  onLinkFailed(step, node);
}

/** Forgets one sender if the table of tracked senders is full, preferring a disconnected one. */
function evictOriginIfFull({ origins, peers }: BestEffortState): void {
  const nodes = Object.keys(origins);
  if (nodes.length < maxTrackedNodes) return;
  const oldest = nodes.find((node) => peers[node]?.isUp !== true) ?? nodes[0];
  if (oldest !== undefined) delete origins[oldest];
}

function observe(state: BestEffortState): Observation {
  const { self, lastSequence, origins, peers, givenUp, incarnation } = state;
  const counts = Object.entries(origins).map(([node, { delivered }]): [NodeId, number] => [node, delivered]);
  const pending = Object.values(peers).reduce((sum, peer) => sum + peer.pending.length, 0);
  return {
    ...emptyLogObservation,
    role: 'member',
    detail: {
      incarnation,
      broadcast: lastSequence,
      pending,
      givenUp,
      ...summariseDeliveries([[self, lastSequence], ...counts]),
    },
  };
}
