import { assert, type NodeId } from '@quorate/protocols/core';
import { maxRequestedLinks } from '../limits.js';
import type { ProcessLoop } from '../process-loop.js';
import type { RunServices } from '../run-services.js';

/** The links to peers that one protocol process has requested. They are released when the process stops. */
export class ConnectionRequests {
  private readonly run: RunServices;
  private readonly loop: ProcessLoop;
  private readonly owner: string;
  /** A token that identifies the latest request for each peer. */
  private readonly requests = new Map<NodeId, symbol>();

  constructor(run: RunServices, loop: ProcessLoop, owner: string) {
    this.run = run;
    this.loop = loop;
    this.owner = owner;
  }

  connect(peer: NodeId): void {
    const isKnown = this.requests.has(peer);
    assert(isKnown || this.requests.size < maxRequestedLinks, 'an overlay asks for few links');
    const request = Symbol(peer);
    this.requests.set(peer, request);
    this.run.node.options.ports.network.connect(peer, this.owner, (up) => {
      if (this.requests.get(peer) !== request) return;
      // The `Process` sees a link that is partitioned in both directions as down.
      if (!up || this.run.links.isPartitionedFrom(peer)) this.loop.dispatch({ type: 'connectFailed', peer });
    });
  }

  disconnect(peer: NodeId): void {
    if (this.requests.delete(peer)) this.run.node.options.ports.network.disconnect(peer, this.owner);
  }

  /** Withdraws all requests. */
  close(): void {
    for (const peer of [...this.requests.keys()]) this.disconnect(peer);
  }
}
