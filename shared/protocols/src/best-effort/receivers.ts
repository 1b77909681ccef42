import type { NodeId } from '../core/index.js';
import { maxTrackedNodes } from './messages.js';
import type { BestEffortStepContext } from './state.js';
import { createPeer, type PendingMessage } from './state.js';

/*
 * Tracks the receivers of a broadcast. In a large room, nodes are not all linked to each other, but every
 * node is linked to the voters. Voters list their peers for a sender, which then requests the links that it
 * lacks.
 */

export const releaseLinksTimerName = 'release-links';
/**
 * How long links that were opened on demand stay open after the last broadcast, in milliseconds of cluster
 * time.
 */
const linkIdleTimeoutMs = 60_000;

/**
 * Maximum number of links that a node requests at a time. Each one takes a WebRTC connection, even if the
 * peer has already left.
 */
const maxRequestedLinks = 64;

/**
 * Builds the list of connected peers that a core node (`voters`) adds to an acknowledgement, so that a
 * non-core sender can discover more receivers.
 * Returns it as the `reaches` field, which is omitted if the list is empty.
 */
export function buildReachablePeersField(
  { state }: BestEffortStepContext,
  sender: NodeId,
): { readonly reaches?: readonly NodeId[] } {
  const { self, voters, peers } = state;
  if (!voters.includes(self) || voters.includes(sender)) return {};
  const reaches = Object.keys(peers).filter((node) => node !== sender && peers[node]?.isUp === true);
  return reaches.length === 0 ? {} : { reaches };
}

/**
 * Adds the peers that another node listed when it acknowledged a message. Each new peer is sent that message
 * and all later ones.
 */
export function addDiscoveredPeers(
  step: BestEffortStepContext,
  nodes: readonly NodeId[],
  owed: readonly PendingMessage[],
): void {
  const { self, peers } = step.state;
  for (const node of nodes) {
    const known = Object.hasOwn(peers, node) ? peers[node] : undefined;
    // A voter reaches it, so it is worth requesting the link again.
    if (known?.isLinkRequested === false) known.isUnreachable = false;
    if (node === self || known !== undefined) continue;
    if (Object.keys(peers).length >= maxTrackedNodes) {
      const unreachable = Object.keys(peers).find((other) => peers[other]?.isUnreachable);
      if (unreachable === undefined) continue;
      forgetPeer(step, unreachable);
    }
    peers[node] = createPeer(owed.map((message) => ({ ...message, sentAtMs: null })));
  }
}

/**
 * Requests links to the peers that have messages waiting, at most `maxRequestedLinks` at a time.
 * At that limit, it frees a link whose peer is unreachable or has acknowledged everything. Core nodes
 * (`voters`) are skipped, because they are linked at start-up.
 */
export function requestLinksToReceivers(step: BestEffortStepContext): void {
  const { state, effects } = step;
  const holders = Object.entries(state.peers).filter(([, { isLinkRequested }]) => isLinkRequested);
  const done = holders.filter(([, { pending }]) => pending.length === 0);
  const unreachable = holders.filter(([, { pending, isUnreachable }]) => pending.length > 0 && isUnreachable);
  let requested = holders.length;
  for (const [node, peer] of Object.entries(state.peers)) {
    if (peer.isUp || peer.isLinkRequested || peer.pending.length === 0 || state.voters.includes(node))
      continue;
    if (requested >= maxRequestedLinks) {
      // Unreachable nodes must not evict each other: every failed attempt would start another.
      const evicted = (peer.isUnreachable ? undefined : unreachable.shift()) ?? done.shift();
      if (evicted === undefined) continue;
      const [other, holder] = evicted;
      holder.isLinkRequested = false;
      effects.push({ type: 'disconnect', peer: other });
      requested -= 1;
    }
    requested += 1;
    peer.isLinkRequested = true;
    effects.push({ type: 'connect', peer: node });
  }
  restartIdleTimer(step);
}

/** Marks a node as unreachable if the link that was requested for it has failed or ended. */
export function onLinkFailed(step: BestEffortStepContext, node: NodeId): void {
  const peer = step.state.peers[node];
  if (peer?.isLinkRequested === true && !peer.isUp) peer.isUnreachable = true;
  requestLinksToReceivers(step);
}

/** Closes the requested links that have no pending messages. */
export function releaseIdleLinks(step: BestEffortStepContext): void {
  const { state, effects } = step;
  for (const [node, peer] of Object.entries(state.peers)) {
    if (!peer.isLinkRequested || peer.pending.length > 0) continue;
    peer.isLinkRequested = false;
    effects.push({ type: 'disconnect', peer: node });
  }
  requestLinksToReceivers(step);
}

/**
 * Evicts one peer if the peer table is full. It prefers disconnected peers, and then those that are not core
 * nodes (`voters`).
 */
export function evictPeerIfFull(step: BestEffortStepContext): void {
  const { peers, voters } = step.state;
  const nodes = Object.keys(peers);
  if (nodes.length < maxTrackedNodes) return;
  const isDown = (node: NodeId): boolean => peers[node]?.isUp !== true;
  const isGuest = (node: NodeId): boolean => !voters.includes(node);
  const oldest =
    nodes.find((node) => isDown(node) && isGuest(node)) ?? nodes.find(isDown) ?? nodes.find(isGuest);
  if (oldest !== undefined) forgetPeer(step, oldest);
}

function forgetPeer({ state: { peers }, effects }: BestEffortStepContext, node: NodeId): void {
  if (peers[node]?.isLinkRequested === true) effects.push({ type: 'disconnect', peer: node });
  delete peers[node];
}

function restartIdleTimer({ state, effects }: BestEffortStepContext): void {
  if (Object.values(state.peers).some(({ isLinkRequested }) => isLinkRequested))
    effects.push({ type: 'setTimer', timer: releaseLinksTimerName, afterMs: linkIdleTimeoutMs });
}
