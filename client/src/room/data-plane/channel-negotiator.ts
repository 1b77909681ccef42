import { compareIds, type NodeId } from '@quorate/shared/core';
import type { Mesh } from '../../mesh/index.js';
import type { NodeHandle } from '../../node/index.js';

/**
 * The range of data channel ids for workers; lower ids belong to the link. An id is free again long before it
 * is reused.
 */
const firstChannelId = 65;
const channelIdCount = 100;

export type ChannelNegotiatorContext = {
  readonly self: NodeId;
  readonly mesh: Pick<Mesh, 'openChannel'>;
  /** Returns this tab's node, or null if the page only observes. */
  readonly nodeHandle: () => Pick<NodeHandle, 'attachChannel' | 'dropChannel'> | null;
  /** Returns whether this tab's node may exchange messages with the peer's node. */
  readonly isUp: (peer: NodeId) => boolean;
  /** Asks the peer's page to open its end of the channel with this id. */
  readonly sendChannelId: (peer: NodeId, id: number) => void;
};

/**
 * Negotiates direct data channels between node workers. Each page opens its end and transfers it to its
 * worker. The tab with the smaller id initiates, because both ends need the same channel id and each worker
 * restart needs a new one.
 */
export class ChannelNegotiator {
  readonly #context: ChannelNegotiatorContext;
  readonly #channelIds = new Map<NodeId, number>();
  /**
   * Channels that this tab abandoned when it switched to the relay. The initiating peer may not have noticed.
   */
  readonly #abandonedIds = new Map<NodeId, number>();

  constructor(context: ChannelNegotiatorContext) {
    this.#context = context;
  }

  /** Opens a channel now that the two nodes may exchange messages. */
  peerUp(peer: NodeId): void {
    const { sendChannelId } = this.#context;
    const currentId = this.#channelIds.get(peer);
    if (!this.#isInitiator(peer)) {
      if (currentId !== undefined) this.#open(peer, currentId);
      return;
    }
    const id =
      currentId === undefined
        ? firstChannelId
        : firstChannelId + ((currentId + 1 - firstChannelId) % channelIdCount);
    if (!this.#open(peer, id)) return;
    this.#channelIds.set(peer, id);
    sendChannelId(peer, id);
  }

  /** Replaces the channel that ended with this tab's previous worker. The peer may have missed the crash and still be using it. */
  restarted(peer: NodeId): void {
    const id = this.#channelIds.get(peer);
    if (this.#isInitiator(peer)) this.peerUp(peer);
    else if (id !== undefined) this.#context.sendChannelId(peer, id);
  }

  peerDown(peer: NodeId): void {
    // The initiator remembers its last id, because the next one must be different.
    if (!this.#isInitiator(peer)) this.#channelIds.delete(peer);
    this.#abandonedIds.delete(peer);
  }

  /**
   * Handles a change of the link's path. Channels need WebRTC, so on the relay frames go through the pages
   * instead.
   */
  onPathChanged(peer: NodeId, isRelayed: boolean): void {
    const { nodeHandle, isUp, sendChannelId } = this.#context;
    const [currentId, abandonedId] = [this.#channelIds.get(peer), this.#abandonedIds.get(peer)];
    if (isRelayed) nodeHandle()?.dropChannel(peer);
    if (this.#isInitiator(peer)) {
      if (!isRelayed && isUp(peer)) this.peerUp(peer);
    } else if (isRelayed && currentId !== undefined) {
      this.#channelIds.delete(peer);
      this.#abandonedIds.set(peer, currentId);
    } else if (!isRelayed && abandonedId !== undefined) {
      sendChannelId(peer, abandonedId);
    }
  }

  /**
   * Handles a channel id from the peer. From the initiator, it means that the peer has opened its end,
   * possibly before this tab knows that its node is running. From the other side, it means that the peer has
   * abandoned that channel.
   */
  receive(from: NodeId, id: number): void {
    const isUp = this.#context.isUp(from);
    if (this.#isInitiator(from)) {
      if (isUp && id === this.#channelIds.get(from)) this.peerUp(from);
    } else if (id >= firstChannelId && id < firstChannelId + channelIdCount) {
      this.#channelIds.set(from, id);
      this.#abandonedIds.delete(from);
      if (isUp) this.#open(from, id);
    }
  }

  #isInitiator(peer: NodeId): boolean {
    return compareIds(this.#context.self, peer) < 0;
  }

  #open(peer: NodeId, id: number): boolean {
    const { mesh, nodeHandle } = this.#context;
    const channel = mesh.openChannel(peer, id);
    return channel !== null && nodeHandle()?.attachChannel(peer, channel) === true;
  }
}
