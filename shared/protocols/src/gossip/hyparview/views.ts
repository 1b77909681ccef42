import { addTraceNote, assert, type NodeId, nextInt } from '../../core/index.js';
import { maxRememberedFailedPeers } from '../limits.js';
import { isInActiveView, type NeighbourRequest } from '../state.js';
import { type OverlayStepContext, pickRandomOrNull, removeFirstOccurrence, send } from '../step.js';

/** Why a node left the active view: it failed, it sent DISCONNECT, or this node evicted it. */
export type NeighbourRemovalReason = 'failed' | 'disconnected' | 'dropped';

/** Asks the runtime for a link to the peer, unless one has already been requested. */
export function requestLinkToPeer(step: OverlayStepContext, peer: NodeId): void {
  const { wanted } = step.state.membership;
  if (wanted.includes(peer)) return;
  wanted.push(peer);
  step.effects.push({ type: 'connect', peer });
}

/** Releases the link to a peer that is no longer a neighbour and has no outstanding request. */
export function releaseLinkToPeer(step: OverlayStepContext, peer: NodeId): void {
  if (removeFirstOccurrence(step.state.membership.wanted, peer))
    step.effects.push({ type: 'disconnect', peer });
}

/** Returns the outstanding request to this peer, if there is one. */
export function findPendingNeighbourRequest(
  { state }: OverlayStepContext,
  peer: NodeId,
): NeighbourRequest | undefined {
  return state.membership.requests.find((request) => request.peer === peer);
}

/**
 * Adds a node to the active view, evicting a random neighbour if the view is full (addNodeActiveView in
 * the paper).
 */
export function addToActiveView(step: OverlayStepContext, node: NodeId): void {
  const { self, membership, options } = step.state;
  assert(node !== self, 'a node cannot be its own neighbour');
  assert(!isInActiveView(membership, node), 'the node is already in the active view');
  if (membership.active.length >= options.activeViewMax) dropRandom(step);
  removeFirstOccurrence(membership.passive, node);
  // A lost peer has returned, so others may have returned too.
  if (removeFirstOccurrence(membership.lost, node)) membership.probeEvery = 1;
  const request = findPendingNeighbourRequest(step, node);
  if (request !== undefined) removeFirstOccurrence(membership.requests, request);
  membership.active.push({ node, silentRounds: 0 });
  membership.fillEvery = 1;
  membership.hasJoined = true;
  requestLinkToPeer(step, node);
  step.changes.push({ node, up: true });
}

/** Evicts a random neighbour (dropRandomElementFromActiveView in the paper). */
function dropRandom(step: OverlayStepContext): void {
  const { random, active } = step.state.membership;
  const chosen = pickRandomOrNull(random, active);
  assert(chosen !== null, 'a full view must not be empty');
  send(step, chosen.node, { type: 'disconnect' });
  removeFromActiveView(step, chosen.node, 'dropped');
}

/**
 * Removes a neighbour from the active view. A failed neighbour is remembered so that it can be retried later,
 * and any other moves to the passive view.
 */
export function removeFromActiveView(
  step: OverlayStepContext,
  node: NodeId,
  why: NeighbourRemovalReason,
): void {
  const { membership } = step.state;
  const at = membership.active.findIndex((neighbour) => neighbour.node === node);
  assert(at >= 0, 'the node is not in the active view');
  membership.active.splice(at, 1);
  step.changes.push({ node, up: false });
  membership.fillIn = 1;
  membership.fillEvery = 1;
  if (why === 'failed') {
    rememberFailedPeer(step, node);
    membership.probeEvery = 1;
  } else {
    addToPassiveView(step, node);
  }
  addTraceNote(step, 'neighbour-down', { node, why });
  releaseLinkToPeer(step, node);
}

/**
 * Adds a node to the passive view (addNodePassiveView in the paper). If the view is full, it first evicts
 * from `expendable`, the nodes just sent in a shuffle.
 */
export function addToPassiveView(
  step: OverlayStepContext,
  node: NodeId,
  expendable: readonly NodeId[] = [],
): void {
  const { self, membership, options } = step.state;
  const { passive, random, lost } = membership;
  // Skip lost peers: other nodes keep advertising them for a while, and they are probed separately.
  if (node === self || isInActiveView(membership, node) || passive.includes(node) || lost.includes(node))
    return;
  if (passive.length >= options.passiveViewMax) {
    const sent = passive.findIndex((candidate) => expendable.includes(candidate));
    passive.splice(sent >= 0 ? sent : nextInt(random, 0, passive.length - 1), 1);
  }
  passive.push(node);
}

/**
 * Remembers a failed peer so that it is retried later. After a partition heals, these retries are the only
 * way for the two sides to find each other.
 */
export function rememberFailedPeer(step: OverlayStepContext, node: NodeId): void {
  const { lost, passive } = step.state.membership;
  removeFirstOccurrence(passive, node);
  removeFirstOccurrence(lost, node);
  lost.push(node);
  if (lost.length > maxRememberedFailedPeers) lost.shift();
}
