import { summariseDeliveries } from '../common/broadcast/server.js';
import {
  type Effect,
  emptyLogObservation,
  formatNodeList,
  type Observation,
  type Process,
  type ProcessEvent,
} from '../core/index.js';
import { onFanOutGossip, onFanOutPeerChange, spreadToRandomPeers } from './fan-out.js';
import {
  onMembershipMessage,
  onMembershipTimeout,
  onPeerDown,
  onPeerUnreachable,
  onPeerUp,
  startMembership,
} from './hyparview/hyparview.js';
import { markNeighbourAlive } from './hyparview/keepalives.js';
import type { BroadcastMessage, GossipMessage, MembershipMessage, PlumtreeMessage } from './messages.js';
import type { GossipOptions } from './options.js';
import { setAntiEntropyTimer } from './plumtree/anti-entropy.js';
import { applyMembershipChanges, onPlumtreeMessage, onPlumtreeTimeout } from './plumtree/plumtree.js';
import { broadcast } from './plumtree/push.js';
import { acceptLocalBroadcast, onIncarnationDurable, persistNextIncarnation } from './receipt/origin.js';
import { onFifoGapTimeout } from './receipt/receive.js';
import { createState, type FanOutNodeState, type GossipState, type OverlayNodeState } from './state.js';
import {
  type FanOutStepContext,
  type GossipStepContext,
  gossipTimerNames,
  type OverlayStepContext,
} from './step.js';

/** The state machine for gossip broadcast. Every node runs one instance. */
export const gossipServer: Process<GossipState, GossipMessage, GossipOptions> = {
  create: createState,
  step,
  observe: summariseStateForDisplay,
};

function step(state: GossipState, event: ProcessEvent<GossipMessage>): Effect<GossipMessage>[] {
  const effects: Effect<GossipMessage>[] = [];
  if (state.kind === 'fan-out') handleFanOut({ state, now: event.now, effects, changes: [] }, event);
  else handleOverlay({ state, now: event.now, effects, changes: [] }, event);
  return effects;
}

function handleOverlay(step: OverlayStepContext, event: ProcessEvent<GossipMessage>): void {
  for (const message of handleCommonEvent(step, event)) broadcast(step, message);
  switch (event.type) {
    case 'start':
      startMembership(step);
      setAntiEntropyTimer(step);
      break;
    case 'deliver':
      onDeliver(step, event.from, event.message);
      break;
    case 'timeout':
      onMembershipTimeout(step, event.timer);
      onPlumtreeTimeout(step, event.timer);
      break;
    case 'peerUp':
      onPeerUp(step, event.peer);
      break;
    case 'peerDown':
      onPeerDown(step, event.peer);
      break;
    case 'connectFailed':
      onPeerUnreachable(step, event.peer);
      break;
    default:
      break;
  }
  applyMembershipChanges(step);
}

function onDeliver(step: OverlayStepContext, from: string, message: GossipMessage): void {
  if (from === step.state.self) return;
  markNeighbourAlive(step, from);
  if (isMembershipMessage(message)) onMembershipMessage(step, from, message);
  else onPlumtreeMessage(step, from, message);
}

function isMembershipMessage(message: GossipMessage): message is Exclude<GossipMessage, PlumtreeMessage> {
  return membershipTypes.has(message.type);
}

const membershipTypes: ReadonlySet<string> = new Set<MembershipMessage['type']>([
  'join',
  'forwardJoin',
  'neighbor',
  'neighborReply',
  'disconnect',
  'keepalive',
  'shuffle',
  'shuffleReply',
]);

function handleFanOut(step: FanOutStepContext, event: ProcessEvent<GossipMessage>): void {
  for (const message of handleCommonEvent(step, event)) spreadToRandomPeers(step, message, 0);
  switch (event.type) {
    case 'deliver':
      if (event.message.type === 'gossip') onFanOutGossip(step, event.message);
      return;
    case 'peerUp':
    case 'peerDown':
      return onFanOutPeerChange(step, event.peer, event.type === 'peerUp');
    default:
      return;
  }
}

/**
 * Handles the events that all gossip variants treat alike: disk writes, user requests and timeouts for
 * in-order delivery. Returns this node's own broadcasts that are now ready to send.
 */
function handleCommonEvent(
  step: GossipStepContext<OverlayNodeState> | GossipStepContext<FanOutNodeState>,
  event: ProcessEvent<GossipMessage>,
): readonly BroadcastMessage[] {
  switch (event.type) {
    case 'start':
      persistNextIncarnation(step, event.disk);
      return [];
    case 'persisted':
      return onIncarnationDurable(step, event.write);
    case 'propose': {
      const message = acceptLocalBroadcast(step, event.request, event.operation);
      return message === null ? [] : [message];
    }
    case 'read':
    case 'control':
      step.effects.push({ type: 'refuse', request: event.request, error: 'unsupported' });
      return [];
    case 'timeout':
      if (event.timer === gossipTimerNames.gaps) onFifoGapTimeout(step);
      return [];
    default:
      return [];
  }
}

/**
 * Returns the summary of a node that the UI displays: its views, its tree links and its message counts per
 * origin.
 */
function summariseStateForDisplay(state: GossipState): Observation {
  const { origin, store } = state;
  const counts = new Map<string, number>();
  for (const { origin: from, ranges } of Object.values(store.streams)) {
    const received = ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);
    counts.set(from, (counts.get(from) ?? 0) + received);
  }
  const common = {
    incarnation: origin.incarnation,
    broadcast: origin.nextSequence - 1,
    stored: store.order.length,
    held: store.heldCount,
    ...summariseDeliveries([...counts]),
  };
  if (state.kind === 'fan-out') {
    return { ...emptyLogObservation, role: 'member', detail: { linked: state.linked.length, ...common } };
  }
  const { membership, tree } = state;
  return {
    ...emptyLogObservation,
    role: 'member',
    detail: {
      eager: tree.eager.join(' '),
      lazy: tree.lazy.join(' '),
      passive: formatNodeList(membership.passive),
      lost: membership.lost.join(' '),
      missing: tree.missingCount,
      ...common,
    },
  };
}
