import type { NodeId } from '@quorate/protocols/core';
import type { Mesh } from '../../../net/index.js';
import type { NodeHandle, NodeSettings } from '../../../node/index.js';
import type { Tunnels } from '../../transport/index.js';
import { type ChannelNegotiatorDependencies, DataChannelNegotiator } from './channel-negotiator.js';

type ConnectedNode = Pick<NodeHandle, 'linkFailed' | 'attachChannel' | 'dropChannel'> & {
  readonly settings: Pick<NodeSettings, 'setPeerUp'>;
};

export type NodePeersDependencies = Pick<
  ChannelNegotiatorDependencies,
  'self' | 'sendChannelId' | 'scheduler'
> & {
  readonly mesh: Pick<Mesh, 'want' | 'links' | 'openChannel'>;
  readonly tunnels: Pick<Tunnels, 'want' | 'release' | 'peers' | 'isOpening'>;
  /**
   * Returns whether traffic to this peer may be forwarded through other tabs instead of over a direct link.
   */
  readonly allowsTunnel: (peer: NodeId) => boolean;
  /** Returns this tab's node. Null if the page only observes or the room is still being set up. */
  readonly nodeHandle: () => ConnectedNode | null;
  /** The tabs to which this tab has an open link. */
  readonly linked: ReadonlySet<NodeId>;
  /** Returns whether a tab's node has crashed, or the tab only observes. */
  readonly hasNoRunningNode: (peer: NodeId) => boolean;
  readonly isRemoved: (peer: NodeId) => boolean;
  /** Returns whether a tab can be in the same run as this one, which a member of another group cannot. */
  readonly isInSameRun: (peer: NodeId) => boolean;
};

/**
 * Tracks which nodes this tab's node can reach, and the links that it requests. Even with an open link, a
 * peer counts as unreachable if it has no running node, it was removed from the room, or it belongs to another
 * group.
 */
export class NodePeerTracker {
  readonly channels: DataChannelNegotiator;
  readonly #context: NodePeersDependencies;
  readonly #up = new Set<NodeId>();
  /** The peers that are reachable over a direct link, as opposed to only through other tabs. */
  readonly #upOnLink = new Set<NodeId>();
  /** Peers for which the node has requested a link and not yet received a result. */
  readonly #pendingLinks = new Set<NodeId>();

  constructor(context: NodePeersDependencies) {
    this.#context = context;
    this.channels = new DataChannelNegotiator({ ...context, isUp: (peer) => this.#upOnLink.has(peer) });
  }

  /** Requests or releases a link to `peer` on behalf of `owner`, which names a run and protocol instance. */
  want(peer: NodeId, owner: string, wanted: boolean): void {
    const { mesh, tunnels, allowsTunnel } = this.#context;
    const name = `node/${owner}`;
    if (!wanted) return tunnels.release(peer, name);
    (allowsTunnel(peer) ? tunnels : mesh).want(peer, name);
    this.#pendingLinks.add(peer);
    this.checkLinkRequest(peer);
  }

  /** Re-evaluates whether a peer is reachable and notifies the node of any change. */
  updatePeer(peer: NodeId): void {
    const { nodeHandle, linked, tunnels, hasNoRunningNode, isRemoved, isInSameRun } = this.#context;
    const isConnected = linked.has(peer) || tunnels.peers.has(peer);
    const isUp = isConnected && !hasNoRunningNode(peer) && !isRemoved(peer) && isInSameRun(peer);
    if (isUp !== this.#up.has(peer)) {
      if (isUp) this.#up.add(peer);
      else this.#up.delete(peer);
      nodeHandle()?.settings.setPeerUp(peer, isUp);
    }
    const isUpOnLink = isUp && linked.has(peer);
    if (isUpOnLink && !this.#upOnLink.has(peer)) {
      this.#upOnLink.add(peer);
      this.channels.peerUp(peer);
    } else if (!isUpOnLink && this.#upOnLink.delete(peer)) {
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
    if (!this.#upOnLink.has(peer)) return;
    for (const isUp of [false, true]) this.#context.nodeHandle()?.settings.setPeerUp(peer, isUp);
    this.channels.restarted(peer);
  }

  /** Re-evaluates all peers, for example after the membership of runs has changed. */
  updateAll(): void {
    const { linked, tunnels } = this.#context;
    for (const peer of new Set([...this.#up, ...linked, ...tunnels.peers.keys()])) this.updatePeer(peer);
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

  /** Renegotiates channels after this tab's node has restarted in a new worker. */
  restarted(): void {
    for (const peer of this.#upOnLink) this.channels.restarted(peer);
  }

  #hasFailed(peer: NodeId): boolean {
    const state = this.#context.mesh.links().get(peer)?.state ?? 'closed';
    if (state === 'connecting' || this.#context.tunnels.isOpening(peer)) return false;
    // A crashed node is like a reachable machine on which nothing is listening.
    return state === 'backoff' || state === 'closed' || this.#context.hasNoRunningNode(peer);
  }
}
