import { assert, type NodeId } from '../../core/index.js';
import { maxRequestedLinks } from '../limits.js';
import type { Network } from '../ports.js';

/** The links to peers that one protocol process has requested. They are released when the process stops. */
export class ConnectionRequests {
  private readonly network: Network;
  private readonly owner: string;
  private readonly onAnswer: (peer: NodeId, up: boolean) => void;
  /** A token that identifies the latest request for each peer. */
  private readonly requests = new Map<NodeId, symbol>();

  constructor(network: Network, owner: string, onAnswer: (peer: NodeId, up: boolean) => void) {
    this.network = network;
    this.owner = owner;
    this.onAnswer = onAnswer;
  }

  connect(peer: NodeId): void {
    const isKnown = this.requests.has(peer);
    assert(isKnown || this.requests.size < maxRequestedLinks, 'an overlay asks for few links');
    const request = Symbol(peer);
    this.requests.set(peer, request);
    this.network.connect(peer, this.owner, (up) => {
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
