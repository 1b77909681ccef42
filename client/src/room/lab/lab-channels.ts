import { compareIds, type NodeId } from '@quorate/shared/core';
import type { Mesh } from '../../mesh/index.js';
import type { Lab } from '../../node/index.js';

/** Numbers of data channels; those below are the link's own. A number is free again long before its turn comes. */
const firstId = 65;
const idsMax = 100;

export type LabChannelsContext = {
  readonly self: NodeId;
  readonly mesh: Pick<Mesh, 'openChannel'>;
  /** Null where the page only watches. */
  readonly lab: () => Pick<Lab, 'takeChannel' | 'dropChannel'> | null;
  /** Whether this tab's lab may speak with that one's. */
  readonly isUp: (peer: NodeId) => boolean;
  /** Tells the peer's page to open its end. */
  readonly tell: (peer: NodeId, id: number) => void;
};

/**
 * Data channels from lab to lab, which each page opens and hands to its worker. The one with the smaller id says when: both ends need the
 * same number, and each start of a lab another one.
 */
export class LabChannels {
  readonly #context: LabChannelsContext;
  readonly #told = new Map<NodeId, number>();
  /** Channels that this tab has left for the relay, of which the peer, who decides, may have noticed nothing. */
  readonly #left = new Map<NodeId, number>();

  constructor(context: LabChannelsContext) {
    this.#context = context;
  }

  /** From now on the two labs may speak. */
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
    // A number that this tab has told stands: the next number must be another.
    if (!this.#decides(peer)) this.#told.delete(peer);
    this.#left.delete(peer);
  }

  /** The link has taken another path. A channel is WebRTC's: through the relay, frames go by the pages. */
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
   * The peer has opened its end; it may have done so before this tab knows that its lab runs. From a peer that does not decide, a number
   * says that it has left that channel.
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
