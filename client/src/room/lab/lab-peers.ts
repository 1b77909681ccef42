import type { NodeId } from '@quorate/shared/core';
import type { Mesh } from '../../mesh/index.js';
import type { Lab } from '../../node/index.js';
import { LabChannels, type LabChannelsContext } from './lab-channels.js';

export type LabPeersContext = Pick<LabChannelsContext, 'self' | 'tell'> & {
  readonly mesh: Pick<Mesh, 'want' | 'release' | 'links' | 'openChannel'>;
  /** Null where the page only watches, and while the room is being set up. */
  readonly lab: () => Pick<Lab, 'peer' | 'linkFailed' | 'takeChannel' | 'dropChannel'> | null;
  /** Tabs to which this one has an open link. */
  readonly linked: ReadonlySet<NodeId>;
  readonly isLabCrashed: (peer: NodeId) => boolean;
  readonly isRemoved: (peer: NodeId) => boolean;
  /** Whether a tab takes part in the run that this one takes part in; true where this one takes part in none. */
  readonly isWithUs: (peer: NodeId) => boolean;
};

/**
 * The labs that this tab's lab can reach, and the links that it asks for. A crashed one is gone to them like a closed tab, though its
 * page keeps the link. So is a removed one, and one of another group.
 */
export class LabPeers {
  readonly channels: LabChannels;
  readonly #context: LabPeersContext;
  readonly #up = new Set<NodeId>();
  /** Peers whose link the lab has asked for, and not heard of yet. */
  readonly #asked = new Set<NodeId>();

  constructor(context: LabPeersContext) {
    this.#context = context;
    this.channels = new LabChannels({ ...context, isUp: (peer) => this.#up.has(peer) });
  }

  /** The run and instance `owner` asks for a link to `peer`, or lets it go. */
  want(peer: NodeId, owner: string, wanted: boolean): void {
    const { mesh } = this.#context;
    const name = `lab/${owner}`;
    if (!wanted) return mesh.release(peer, name);
    mesh.want(peer, name);
    this.#asked.add(peer);
    this.lookAtLink(peer);
  }

  /** Looks at a tab of which something may have changed. */
  lookAtPeer(peer: NodeId): void {
    const { lab, linked, isLabCrashed, isRemoved, isWithUs } = this.#context;
    const isUp = linked.has(peer) && !isLabCrashed(peer) && !isRemoved(peer) && isWithUs(peer);
    if (isUp !== this.#up.has(peer)) {
      if (isUp) this.#up.add(peer);
      else this.#up.delete(peer);
      lab()?.peer(peer, isUp);
      if (isUp) this.channels.peerUp(peer);
      else this.channels.peerDown(peer);
    }
    this.lookAtLink(peer);
  }

  /** Looks at all: who takes part in which run may be another. */
  lookAtAll(): void {
    for (const peer of new Set([...this.#up, ...this.#context.linked])) this.lookAtPeer(peer);
  }

  /** Looks at a link of which something may have changed. The lab hears by itself of one that is up. */
  lookAtLink(peer: NodeId): void {
    if (!this.#asked.has(peer)) return;
    const isUp = this.#up.has(peer);
    if (!isUp && !this.#hasFailed(peer)) return;
    this.#asked.delete(peer);
    if (!isUp) this.#context.lab()?.linkFailed(peer);
  }

  /** This tab's lab runs again, in a new worker. */
  restarted(): void {
    for (const peer of this.#up) this.channels.restarted(peer);
  }

  #hasFailed(peer: NodeId): boolean {
    const state = this.#context.mesh.links().get(peer)?.state ?? 'closed';
    if (state === 'connecting') return false;
    // A crashed lab is like a machine that can be reached, and on which nothing listens.
    return state === 'backoff' || state === 'closed' || this.#context.isLabCrashed(peer);
  }
}
