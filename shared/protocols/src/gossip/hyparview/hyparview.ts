import { assert, type NodeId, nextInt } from '../../core/index.js';
import type { MembershipMessage } from '../messages.js';
import { gossipTimerNames, type OverlayStepContext, sampleWithoutReplacement, setTimer } from '../step.js';
import { onKeepaliveTimeout, setKeepaliveTimer } from './keepalives.js';
import {
  onConnectFailed,
  onDisconnect,
  onJoin,
  onKeepalive,
  onLinkDown,
  onLinkUp,
  onNeighborReply,
  onNeighborRequest,
} from './neighbours.js';
import { fillActiveView, onRepairTimeout } from './repair.js';
import { addToPassiveView } from './views.js';
import { onForwardJoin, onShuffle, onShuffleReply, onShuffleTimeout, setShuffleTimer } from './walks.js';

/**
 * Starts the HyParView membership protocol. The node tries to join the overlay when its first link opens or
 * its periodic repair timer first fires.
 */
export function startMembership(step: OverlayStepContext): void {
  const { membership, options } = step.state;
  // Seed the passive view with the run's initial nodes. Otherwise nodes that start together would form many
  // small overlays.
  for (const node of sampleWithoutReplacement(membership.random, membership.contacts, options.passiveViewMax))
    addToPassiveView(step, node);
  setKeepaliveTimer(step);
  setShuffleTimer(step);
  // Run the first repair soon, so that the initial nodes find each other before the first broadcast.
  setTimer(step, gossipTimerNames.repair, nextInt(membership.random, 0, Math.min(50, options.repairMs)));
}

export function onMembershipMessage(
  step: OverlayStepContext,
  from: NodeId,
  message: MembershipMessage,
): void {
  assert(from !== step.state.self, 'a node must not send to itself');
  switch (message.type) {
    case 'join':
      return onJoin(step, from);
    case 'forwardJoin':
      return onForwardJoin(step, from, message);
    case 'neighbor':
      return onNeighborRequest(step, from, message);
    case 'neighborReply':
      if (onNeighborReply(step, from, message.accepted)) fillActiveView(step);
      return;
    case 'disconnect':
      if (onDisconnect(step, from)) fillActiveView(step);
      return;
    case 'keepalive':
      return onKeepalive(step, from);
    case 'shuffle':
      return onShuffle(step, from, message);
    case 'shuffleReply':
      return onShuffleReply(step, message);
  }
}

export function onMembershipTimeout(step: OverlayStepContext, timer: string): void {
  switch (timer) {
    case gossipTimerNames.keepalive:
      if (onKeepaliveTimeout(step)) fillActiveView(step);
      return;
    case gossipTimerNames.repair:
      return onRepairTimeout(step);
    case gossipTimerNames.shuffle:
      return onShuffleTimeout(step);
    default:
      return;
  }
}

export function onPeerUp(step: OverlayStepContext, peer: NodeId): void {
  onLinkUp(step, peer);
  // A connected peer is a good candidate, because it is running and needs no new link.
  addToPassiveView(step, peer);
  const { active, requests } = step.state.membership;
  if (active.length === 0 && requests.length === 0) fillActiveView(step);
}

export function onPeerDown(step: OverlayStepContext, peer: NodeId): void {
  onLinkDown(step, peer);
  fillActiveView(step);
}

export function onPeerUnreachable(step: OverlayStepContext, peer: NodeId): void {
  onConnectFailed(step, peer);
  fillActiveView(step);
}
