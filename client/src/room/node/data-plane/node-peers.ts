import type { NodeId } from '@quorate/protocols/core';
import { isUnusedSpare } from '../../state/index.js';
import type { Tunnels } from '../../transport/index.js';
import { DataChannelNegotiator, type NodeServices } from './channel-negotiator.js';

/**
 * Maximum room size at which a protocol gets a direct link to every peer that it requests. Larger rooms
 * forward some traffic through other tabs, which makes heartbeats and retransmissions several times as
 * costly.
 */
const maxTabsWithRequestedLinks = 32;

type Dependencies = NodeServices & { readonly tunnels: Tunnels };

/**
 * Tracks which nodes this tab's node can reach, and the links that it requests. Even with an open link, a
 * peer counts as unreachable if it has no running node, it was removed from the room, or it belongs to another
 * group.
 */
export class NodePeerTracker {
  readonly channels: DataChannelNegotiator;
  readonly #context: Dependencies;
  readonly #up = new Set<NodeId>();
  /** Peers for which the node has requested a link and not yet received a result. */
  readonly #pendingLinks = new Set<NodeId>();

  constructor(context: Dependencies) {
    this.#context = context;
    this.channels = new DataChannelNegotiator(context);
  }

  /** Requests or releases a link to `peer` on behalf of `owner`, which names a run and protocol instance. */
  want(peer: NodeId, owner: string, wanted: boolean): void {
    const { self, mesh, tunnels, document, reachability } = this.#context;
    const name = `node/${owner}`;
    if (!wanted) return tunnels.release(peer, name);
    const run = reachability.tabCount > maxTabsWithRequestedLinks ? document.ownRun : null;
    const allowsTunnel = run !== null && !(run.servers.includes(self) && run.servers.includes(peer));
    (allowsTunnel ? tunnels : mesh).want(peer, name);
    this.#pendingLinks.add(peer);
    this.checkLinkRequest(peer);
  }

  /** Re-evaluates whether a peer is reachable and notifies the node of any change. */
  updatePeer(peer: NodeId): void {
    const { nodeHandle, reachability, tunnels } = this.#context;
    const isConnected = reachability.peers.has(peer) || tunnels.peers.has(peer);
    const isUp = isConnected && !this.#hasNoRunningNode(peer) && this.#mayShareRun(peer);
    if (isUp !== this.#up.has(peer)) {
      if (isUp) this.#up.add(peer);
      else this.#up.delete(peer);
      nodeHandle()?.settings.setPeerUp(peer, isUp);
    }
    const isUpOnLink = isUp && reachability.peers.has(peer);
    if (isUpOnLink && !this.channels.peers.has(peer)) this.channels.peerUp(peer);
    else if (!isUpOnLink && this.channels.peers.has(peer)) {
      this.channels.peerDown(peer);
      if (isUp) nodeHandle()?.dropChannel(peer);
    }
    this.checkLinkRequest(peer);
  }

  /**
   * Notifies the node of an outage that it has missed, because a link to the peer's new page opened before the
   * old page's tunnel was known to be dead. The node can then resend what it sent into that tunnel.
   */
  reportReload(peer: NodeId): void {
    if (!this.channels.peers.has(peer)) return;
    for (const isUp of [false, true]) this.#context.nodeHandle()?.settings.setPeerUp(peer, isUp);
    this.channels.restarted(peer);
  }

  /** Re-evaluates all peers, for example after the membership of runs has changed. */
  updateAll(): void {
    const { reachability, tunnels } = this.#context;
    for (const peer of new Set([...this.#up, ...reachability.peers, ...tunnels.peers.keys()]))
      this.updatePeer(peer);
  }

  /**
   * Notifies the node if its pending link request has failed. Success is reported separately by `updatePeer`.
   */
  checkLinkRequest(peer: NodeId): void {
    if (!this.#pendingLinks.has(peer)) return;
    const isUp = this.#up.has(peer);
    if (!isUp && !this.#hasFailed(peer)) return;
    this.#pendingLinks.delete(peer);
    if (!isUp) this.#context.nodeHandle()?.linkFailed(peer);
  }

  #hasFailed(peer: NodeId): boolean {
    const state = this.#context.mesh.links().get(peer)?.state ?? 'closed';
    if (state === 'connecting' || this.#context.tunnels.isOpening(peer)) return false;
    // A crashed node is like a reachable machine on which nothing is listening.
    return state === 'backoff' || state === 'closed' || this.#hasNoRunningNode(peer);
  }

  #hasNoRunningNode(peer: NodeId): boolean {
    const tab = this.#context.roster.get(peer);
    return tab?.ticket.watch === true || tab?.nodeState === 'crashed';
  }

  #mayShareRun(peer: NodeId): boolean {
    const { document, reachability } = this.#context;
    if (document.isRemoved(peer) || !reachability.isInScope(peer)) return false;
    return !isUnusedSpare(document.version?.document ?? null, document.ownRun, peer);
  }
}
