import type { NodeId } from '@quorate/shared/core';

/** Maximum number of frames that are held for one peer, and their total size. */
const limits = { frames: 256, bytes: 256 * 1024 };

/**
 * Holds the frames from or to some peers while a run of a user's program starts. The voters become ready at different
 * times, and several assignments promise that no message is lost, so their solutions do not retransmit.
 */
export class EarlyFrames {
  readonly #byPeer: Map<NodeId, Uint8Array[]>;

  constructor(peers: readonly NodeId[] = []) {
    this.#byPeer = new Map(peers.map((peer) => [peer, []]));
  }

  /** Keeps a copy of a frame. Returns false if this peer's frames are not being held, or have reached a limit. */
  hold(peer: NodeId, frame: Uint8Array): boolean {
    const frames = this.#byPeer.get(peer);
    if (frames === undefined || frames.length >= limits.frames) return false;
    if (frames.reduce((sum, { length }) => sum + length, frame.length) > limits.bytes) return false;
    frames.push(frame.slice());
    return true;
  }

  /** Stops holding a peer's frames, and returns them in order. */
  release(peer: NodeId): Uint8Array[] {
    const frames = this.#byPeer.get(peer) ?? [];
    this.#byPeer.delete(peer);
    return frames;
  }
}
