import { assert, type NodeId } from '../../core/index.js';
import { maxRequestedLinks } from '../limits.js';
import type { Network } from '../ports.js';

/** The links to peers that one protocol process has requested. They are released when the process stops. */
export class ConnectionRequests {
  private readonly network: Network;
  private readonly owner: string;
  private readonly onAnswer: (peer: NodeId, up: boolean) => void;
  /** The latest request for each peer. */
  private readonly requests = new Map<NodeId, { isAnswered: boolean }>();

  constructor(network: Network, owner: string, onAnswer: (peer: NodeId, up: boolean) => void) {
    this.network = network;
    this.owner = owner;
    this.onAnswer = onAnswer;
  }

  /** Whether the outcome of every connection request has been reported to the process. */
  get areAllAnswered(): boolean {
    return [...this.requests.values()].every(({ isAnswered }) => isAnswered);
  }

  checkpoint(): readonly NodeId[] {
    return [...this.requests.keys()];
  }

  /**
   * Requests the links to `peers` again after a checkpoint is restored. The process is not notified, because
   * it received the outcomes before the checkpoint.
   */
  restore(peers: readonly NodeId[]): void {
    for (const peer of peers) {
      this.requests.set(peer, { isAnswered: true });
      this.network.connect(peer, this.owner, () => undefined);
    }
  }

  connect(peer: NodeId): void {
    const isKnown = this.requests.has(peer);
    assert(isKnown || this.requests.size < maxRequestedLinks, 'an overlay asks for few links');
    const request = { isAnswered: false };
    this.requests.set(peer, request);
    this.network.connect(peer, this.owner, (up) => {
      request.isAnswered = true;
      if (this.requests.get(peer) === request) this.onAnswer(peer, up);
    });
  }

  disconnect(peer: NodeId): void {
    if (this.requests.delete(peer)) this.network.disconnect(peer, this.owner);
  }

  /** Withdraws all requests. */
  close(): void {
    for (const peer of [...this.requests.keys()]) this.disconnect(peer);
  }
}
