import { addTraceNote, type NodeId } from '../../core/index.js';
import { maxNeighbourRefusals, maxNeighbourRequests } from '../limits.js';
import type { NeighborMessage } from '../messages.js';
import { isInActiveView, type NeighbourRequest } from '../state.js';
import { type OverlayStepContext, removeFirstOccurrence, send } from '../step.js';
import {
  addToActiveView,
  addToPassiveView,
  findPendingNeighbourRequest,
  releaseLinkToPeer,
  rememberFailedPeer,
  removeFromActiveView,
  requestLinkToPeer,
} from './views.js';

/**
 * Sends a JOIN or NEIGHBOR request to a peer as soon as there is a link. Returns false if the peer is already
 * a neighbour, already has a request, or too many requests are outstanding.
 */
export function requestNeighbour(
  step: OverlayStepContext,
  peer: NodeId,
  ask: NeighbourRequest['ask'],
): boolean {
  const { membership, options } = step.state;
  if (isInActiveView(membership, peer) || findPendingNeighbourRequest(step, peer) !== undefined) return false;
  if (membership.requests.length >= maxNeighbourRequests) return false;
  const deadlineAt = step.now + options.neighborTimeoutMs;
  const request: NeighbourRequest = { peer, ask, sent: false, deadlineAt };
  membership.requests.push(request);
  requestLinkToPeer(step, peer);
  if (membership.linked.includes(peer)) sendRequest(step, request);
  return true;
}

function sendRequest(step: OverlayStepContext, request: NeighbourRequest): void {
  request.sent = true;
  request.deadlineAt = step.now + step.state.options.neighborTimeoutMs;
  const { peer, ask } = request;
  send(step, peer, ask === 'join' ? { type: 'join' } : { type: 'neighbor', priority: ask });
}

/**
 * Handles JOIN (HyParView paper, Algorithm 1). It adds the new node to the active view, even if that is full,
 * and sends FORWARDJOIN to every other neighbour.
 */
export function onJoin(step: OverlayStepContext, from: NodeId): void {
  const { membership, options } = step.state;
  const isNew = !isInActiveView(membership, from);
  accept(step, from);
  // A repeated JOIN means that the reply was lost. The random walks have already started.
  if (!isNew) return;
  for (const { node } of membership.active) {
    if (node === from) continue;
    send(step, node, { type: 'forwardJoin', newNode: from, timeToLive: options.activeWalkLength });
  }
}

/**
 * Handles NEIGHBOR. A high-priority request is always accepted, and a low-priority one only if the active
 * view has space.
 */
export function onNeighborRequest(
  step: OverlayStepContext,
  from: NodeId,
  { priority }: NeighborMessage,
): void {
  const { membership, options } = step.state;
  const hasCapacity = isInActiveView(membership, from) || membership.active.length < options.activeViewMax;
  if (priority === 'high' || hasCapacity) return accept(step, from);
  addToPassiveView(step, from);
  send(step, from, { type: 'neighborReply', accepted: false });
}

function accept(step: OverlayStepContext, from: NodeId): void {
  const { membership } = step.state;
  const neighbour = membership.active.find(({ node }) => node === from);
  if (neighbour === undefined) {
    addToActiveView(step, from);
  } else {
    // The peer no longer has this node as a neighbour, after a restart or a lost message. The tree must treat
    // it as new.
    step.changes.push({ node: from, up: false }, { node: from, up: true });
  }
  send(step, from, { type: 'neighborReply', accepted: true });
}

/**
 * Handles the reply to a JOIN or NEIGHBOR request. Returns whether the caller should try to fill the active
 * view.
 */
export function onNeighborReply(step: OverlayStepContext, from: NodeId, accepted: boolean): boolean {
  const request = findPendingNeighbourRequest(step, from);
  if (request === undefined) {
    // The request has already been abandoned, so the peer must remove this node from its view.
    if (accepted && !isInActiveView(step.state.membership, from)) send(step, from, { type: 'disconnect' });
    return false;
  }
  if (accepted) onRequestAccepted(step, request);
  else onRequestRefused(step, request);
  return true;
}

/** Completes a request that the peer has accepted, either with a reply or with a keepalive. */
function onRequestAccepted(step: OverlayStepContext, request: NeighbourRequest): void {
  const { membership, options } = step.state;
  if (request.ask === 'low' && membership.active.length >= options.activeViewMax) {
    // The active view has filled up meanwhile, and a low-priority request does not justify an eviction.
    onRequestRefused(step, request);
    send(step, request.peer, { type: 'disconnect' });
    return;
  }
  addToActiveView(step, request.peer);
}

function onRequestRefused(step: OverlayStepContext, request: NeighbourRequest): void {
  removeRequest(step, request);
  removeFirstOccurrence(step.state.membership.lost, request.peer);
  addToPassiveView(step, request.peer);
  markRefused(step, request.peer);
}

/**
 * Records that a peer has refused to become a neighbour, so that the current attempt to fill the active view
 * does not ask it again.
 */
function markRefused(step: OverlayStepContext, peer: NodeId): void {
  const { refused } = step.state.membership;
  if (refused.length < maxNeighbourRefusals) refused.push(peer);
}

/** Removes a finished or failed request and releases its link. */
function removeRequest(step: OverlayStepContext, request: NeighbourRequest): void {
  removeFirstOccurrence(step.state.membership.requests, request);
  releaseLinkToPeer(step, request.peer);
}

/**
 * Gives up a JOIN or NEIGHBOR request whose target is unreachable or does not reply. Moves that peer from the
 * passive view to the list of failed peers, which are retried later.
 */
export function failNeighbourRequest(step: OverlayStepContext, request: NeighbourRequest): void {
  removeRequest(step, request);
  rememberFailedPeer(step, request.peer);
  addTraceNote(step, 'candidate-failed', { node: request.peer });
}

/** Handles DISCONNECT (Algorithm 1). Returns whether a neighbour was removed or a request was refused. */
export function onDisconnect(step: OverlayStepContext, from: NodeId): boolean {
  if (isInActiveView(step.state.membership, from)) {
    removeFromActiveView(step, from, 'disconnected');
    markRefused(step, from);
    return true;
  }
  const request = findPendingNeighbourRequest(step, from);
  // A DISCONNECT cannot be the answer to a request that has not been sent yet.
  if (request?.sent !== true) return false;
  onRequestRefused(step, request);
  return true;
}

/**
 * Handles a keepalive. If this node neither has nor wants the sender as a neighbour, it replies with
 * DISCONNECT, so that the sender drops it too.
 */
export function onKeepalive(step: OverlayStepContext, from: NodeId): void {
  if (isInActiveView(step.state.membership, from)) return;
  const request = findPendingNeighbourRequest(step, from);
  if (request?.sent === true) onRequestAccepted(step, request);
  else send(step, from, { type: 'disconnect' });
}

/** Handles a new link by sending the request that was waiting for it. */
export function onLinkUp(step: OverlayStepContext, peer: NodeId): void {
  const { membership } = step.state;
  if (!membership.linked.includes(peer)) membership.linked.push(peer);
  // An earlier attempt that failed for lack of a link no longer counts.
  removeFirstOccurrence(membership.tried, peer);
  const request = findPendingNeighbourRequest(step, peer);
  if (request?.sent === false) sendRequest(step, request);
  if (!membership.lost.includes(peer)) return;
  // Probe this lost peer next, and soon.
  removeFirstOccurrence(membership.lost, peer);
  membership.lost.unshift(peer);
  membership.probeIn = 1;
  membership.probeEvery = 1;
}

/**
 * Handles a peer that cannot be reached, and remembers it for periodic retries. The peer may be behind a
 * partition that will heal. The runtime also reports unreachable peers that this node never tried to contact.
 */
export function onConnectFailed(step: OverlayStepContext, peer: NodeId): void {
  onLinkDown(step, peer);
  rememberFailedPeer(step, peer);
}

/** Handles a link that has closed or could not be opened. */
export function onLinkDown(step: OverlayStepContext, peer: NodeId): void {
  const { membership } = step.state;
  removeFirstOccurrence(membership.linked, peer);
  const request = findPendingNeighbourRequest(step, peer);
  if (isInActiveView(membership, peer)) removeFromActiveView(step, peer, 'failed');
  else if (request !== undefined) failNeighbourRequest(step, request);
}
