import type { NodeId } from '@quorate/protocols/core';
import { LinkRequests, type Network } from '@quorate/runtime';
import { EarlyFrames } from './early-frames.js';
import type { OutgoingFrame } from './messages.js';
import type { WorkerPorts } from './ports.js';
import type { WorkerChannels } from './worker-channels.js';

/** Maximum number of outgoing frames that the worker queues for its page in one event loop turn. */
const maxOutboxFrames = 8_192;
/** How long after `awaitLinks` the frames for a peer without a link are discarded. */
const linkWaitMs = 10_000;

/**
 * The runtime's network inside the worker. It sends frames over the worker's own data channels where
 * possible, and otherwise posts them to the page in one batch per event loop turn.
 */
export class WorkerNetwork implements Network {
  readonly #ports: Pick<WorkerPorts, 'post' | 'clock'>;
  readonly #channels: WorkerChannels;
  readonly #peers = new Set<NodeId>();
  readonly #requests = new LinkRequests();
  #early = new EarlyFrames();
  #outbox: OutgoingFrame[] = [];

  constructor(ports: Pick<WorkerPorts, 'post' | 'clock'>, channels: WorkerChannels) {
    this.#ports = ports;
    this.#channels = channels;
  }

  /** The peers to which a link is up. */
  get peers(): ReadonlySet<NodeId> {
    return this.#peers;
  }

  peer(peer: NodeId, up: boolean): void {
    if (up) this.#peers.add(peer);
    else this.#peers.delete(peer);
    if (!up) return this.#channels.drop(peer);
    for (const frame of this.#early.release(peer)) this.send(peer, frame, 'protocol');
    this.#requests.settle(peer, true);
  }

  /** Holds the frames for those of these peers that have no link yet, and discards any that are already held. */
  awaitLinks(peers: readonly NodeId[]): void {
    const missing = peers.filter((peer) => !this.#peers.has(peer));
    const early = new EarlyFrames(missing);
    this.#early = early;
    for (const peer of missing) this.#ports.clock.schedule(linkWaitMs, () => early.release(peer));
  }

  send(to: NodeId, frame: Uint8Array, priority: 'protocol' | 'bulk'): boolean {
    if (!this.#peers.has(to)) return priority === 'protocol' && this.#early.hold(to, frame);
    const isTaken = priority === 'protocol' ? this.#channels.send(to, frame) : null;
    return isTaken ?? this.sendViaPage(to, frame, priority);
  }

  sendViaPage(to: NodeId, frame: Uint8Array, priority: 'protocol' | 'bulk'): boolean {
    if (this.#outbox.length >= maxOutboxFrames) return false;
    if (this.#outbox.length === 0) this.#ports.clock.soon(() => this.#flush());
    this.#outbox.push({ to, frame, priority });
    return true;
  }

  connect(peer: NodeId, owner: string, done: (up: boolean) => void): void {
    this.#requests.add(peer, owner, done);
    this.#ports.post({ type: 'wantLink', peer, owner, wanted: true });
    // The page reports only changes, so answer here for a link that is already up. Use a new task, so that a
    // caller that reconnects on every answer cannot starve the page's messages.
    if (this.#peers.has(peer))
      this.#ports.clock.schedule(0, () => this.#requests.settle(peer, this.#peers.has(peer)));
  }

  disconnect(peer: NodeId, owner: string): void {
    this.#requests.drop(peer, owner);
    this.#ports.post({ type: 'wantLink', peer, owner, wanted: false });
  }

  /** Handles the page's report that an attempt to establish a link failed. */
  linkFailed(peer: NodeId): void {
    this.#requests.settle(peer, false);
  }

  #flush(): void {
    const frames = this.#outbox;
    this.#outbox = [];
    // Copying a frame of a few KiB is cheaper than transferring it.
    this.#ports.post({ type: 'frames', frames });
  }
}
