import { assert, type NodeId } from '../../core/index.js';
import { linksWantedMax } from '../limits.js';
import type { Network } from '../ports.js';

/**
 * The links that one instance has requested. They are released when the instance stops, without affecting
 * other instances' requests.
 */
export class LinkWishes {
  readonly #network: Network;
  readonly #owner: string;
  readonly #onAnswer: (peer: NodeId, up: boolean) => void;
  /** The latest request for each peer. */
  readonly #wishes = new Map<NodeId, { isAnswered: boolean }>();

  constructor(network: Network, owner: string, onAnswer: (peer: NodeId, up: boolean) => void) {
    this.#network = network;
    this.#owner = owner;
    this.#onAnswer = onAnswer;
  }

  /** Whether every request has been answered. */
  get areAnswered(): boolean {
    return [...this.#wishes.values()].every(({ isAnswered }) => isAnswered);
  }

  image(): readonly NodeId[] {
    return [...this.#wishes.keys()];
  }

  /** Requests the same links again without notifying the instance, which has already had the results. */
  restore(peers: readonly NodeId[]): void {
    for (const peer of peers) {
      this.#wishes.set(peer, { isAnswered: true });
      this.#network.connect(peer, this.#owner, () => undefined);
    }
  }

  connect(peer: NodeId): void {
    const isKnown = this.#wishes.has(peer);
    assert(isKnown || this.#wishes.size < linksWantedMax, 'an overlay asks for few links');
    const request = { isAnswered: false };
    this.#wishes.set(peer, request);
    this.#network.connect(peer, this.#owner, (up) => {
      request.isAnswered = true;
      if (this.#wishes.get(peer) === request) this.#onAnswer(peer, up);
    });
  }

  disconnect(peer: NodeId): void {
    if (this.#wishes.delete(peer)) this.#network.disconnect(peer, this.#owner);
  }

  /** Withdraws all requests. */
  close(): void {
    for (const peer of [...this.#wishes.keys()]) this.disconnect(peer);
  }
}
