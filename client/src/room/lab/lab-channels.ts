import { compareIds, type NodeId } from '@quorate/shared/core';
import type { Mesh } from '../../mesh/index.js';
import type { Lab } from '../../node/index.js';

/**
 * The range of data channel ids for workers; lower ids belong to the link. An id is free again long before it
 * is reused.
 */
const firstId = 65;
const idsMax = 100;

export type LabChannelsContext = {
  readonly self: NodeId;
  readonly mesh: Pick<Mesh, 'openChannel'>;
  /** Returns this tab's node, or null if the page only observes. */
  readonly lab: () => Pick<Lab, 'takeChannel' | 'dropChannel'> | null;
  /** Returns whether this tab's node may exchange messages with the peer's node. */
  readonly isUp: (peer: NodeId) => boolean;
  /** Asks the peer's page to open its end of the channel with this id. */
  readonly tell: (peer: NodeId, id: number) => void;
};

/**
 * Negotiates direct data channels between node workers. Each page opens its end and transfers it to its
 * worker. The tab with the smaller id initiates, because both ends need the same channel id and each worker
 * restart needs a new one.
 */
export class LabChannels {
  readonly #context: LabChannelsContext;
  readonly #told = new Map<NodeId, number>();
  /**
   * Channels that this tab abandoned when it switched to the relay. The initiating peer may not have noticed.
   */
  readonly #left = new Map<NodeId, number>();

  constructor(context: LabChannelsContext) {
    this.#context = context;
  }

  /** Opens a channel now that the two nodes may exchange messages. */
  peerUp(peer: NodeId): void {
    const { tell } = this.#context;
    const told = this.#told.get(peer);
    if (!this.#decides(peer)) {
      if (told !== undefined) this.#open(peer, told);
      return;
    }
    const id = told === undefined ? firstId : firstId + ((told + 1 - firstId) % idsMax);
    if (!this.#open(peer, id)) return;
    this.#told.set(peer, id);
    tell(peer, id);
  }

  /** Replaces the channel that ended with this tab's previous worker. The peer may have missed the crash and still be using it. */
  restarted(peer: NodeId): void {
    const id = this.#told.get(peer);
    if (this.#decides(peer)) this.peerUp(peer);
    else if (id !== undefined) this.#context.tell(peer, id);
  }

  peerDown(peer: NodeId): void {
    // The initiator remembers its last id, because the next one must be different.
    if (!this.#decides(peer)) this.#told.delete(peer);
    this.#left.delete(peer);
  }

  /**
   * Handles a change of the link's path. Channels need WebRTC, so on the relay frames go through the pages
   * instead.
   */
  followPath(peer: NodeId, isRelayed: boolean): void {
    const { lab, isUp, tell } = this.#context;
    const [told, left] = [this.#told.get(peer), this.#left.get(peer)];
    if (isRelayed) lab()?.dropChannel(peer);
    if (this.#decides(peer)) {
      if (!isRelayed && isUp(peer)) this.peerUp(peer);
    } else if (isRelayed && told !== undefined) {
      this.#told.delete(peer);
      this.#left.set(peer, told);
    } else if (!isRelayed && left !== undefined) {
      tell(peer, left);
    }
  }

  /**
   * Handles a channel id from the peer. From the initiator, it means that the peer has opened its end,
   * possibly before this tab knows that its node is running. From the other side, it means that the peer has
   * abandoned that channel.
   */
  receive(from: NodeId, id: number): void {
    const isUp = this.#context.isUp(from);
    if (this.#decides(from)) {
      if (isUp && id === this.#told.get(from)) this.peerUp(from);
    } else if (id >= firstId && id < firstId + idsMax) {
      this.#told.set(from, id);
      this.#left.delete(from);
      if (isUp) this.#open(from, id);
    }
  }

  #decides(peer: NodeId): boolean {
    return compareIds(this.#context.self, peer) < 0;
  }

  #open(peer: NodeId, id: number): boolean {
    const { mesh, lab } = this.#context;
    const channel = mesh.openChannel(peer, id);
    return channel !== null && lab()?.takeChannel(peer, channel) === true;
  }
}
