import type { NodeId } from '@quorate/protocols/core';

/** Maximum number of frames that are held for one peer, and their total size. */
const limits = { frames: 256, bytes: 256 * 1024 };

/**
 * Holds the frames from or to some peers while a run starts, because the voters become ready at different times.
 * Several assignments promise that no message is lost, and in slow motion a lost vote request costs many seconds.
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

/** Maximum number of frames that are held for the next run, and the size of each. */
const nextRunLimits = { frames: 64, frameBytes: 512 };

/** Holds the latest small frames from peers that have started a run of which this node does not know yet. */
export class NextRunFrames {
  readonly #frames: (readonly [from: NodeId, frame: Uint8Array])[] = [];

  /** Keeps a copy of a frame. Returns false if it is too large to be part of an election. */
  hold(from: NodeId, frame: Uint8Array): boolean {
    if (frame.length > nextRunLimits.frameBytes) return false;
    if (this.#frames.push([from, frame.slice()]) > nextRunLimits.frames) this.#frames.shift();
    return true;
  }

  /** Removes and returns all frames, in order. */
  release(): readonly (readonly [from: NodeId, frame: Uint8Array])[] {
    return this.#frames.splice(0);
  }
}
