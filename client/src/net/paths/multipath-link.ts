import { type FrameLane, MAX_FRAME_BYTES, PeerProtocolViolation } from '../framing/framing.js';
import { QUEUE_LIMITS } from '../framing/send-queue.js';
import type { LinkDownReason, Scheduler, SendOutcome } from '../types.js';
import {
  decodeTransportSwitchMessage,
  encodeTransportSwitchMessage,
  isTransportSwitchFrame,
  type TransportSwitchMessage,
} from './transport-switch.js';

/** The transports that a link can use, in order of preference. */
const pathNames = ['webrtc', 'relay'] as const;
export type TransportPathName = (typeof pathNames)[number];

const LANES: readonly FrameLane[] = ['control', 'protocol', 'bulk'];
/**
 * Number of frames or bytes received after which an acknowledgement is sent. Up to this much may be resent
 * needlessly when a link switches between WebRTC and the relay.
 */
const ACKNOWLEDGE_AFTER = { frames: 128, bytes: 32 * 1024 } as const;
/**
 * How long a link stays up without receiving anything after both WebRTC and the server relay have failed.
 * This lets a laptop switch Wi-Fi networks without appearing to crash.
 */
export const TRANSPORT_LOSS_GRACE_MS = 10_000;

export type MultipathLinkDependencies = {
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  /**
   * Returns whether the link should wait for another transport (WebRTC or the relay) after this one has gone
   * down.
   */
  mayBeReplaced(path: TransportPathName): boolean;
  send(path: TransportPathName, lane: FrameLane, frame: Uint8Array): SendOutcome;
  /**
   * Closes the link's connection over one transport (WebRTC or the relay) and sends the reason to the peer.
   */
  drop(path: TransportPathName, reason: LinkDownReason): void;
  isSilent(path: TransportPathName): boolean;
  newEpoch(): string;
  onUp(): void;
  onDown(reason: LinkDownReason): void;
  onPath(path: TransportPathName): void;
  onFrame(lane: FrameLane, frame: Uint8Array<ArrayBuffer>): void;
  onViolation(violation: PeerProtocolViolation): void;
};

type Counts = Record<FrameLane, number>;
/**
 * The state of a connected transport (WebRTC or the server relay). `next` is the sequence number of the next
 * frame expected in each priority class.
 */
type OpenPath = { peerEpoch: string | null; readonly next: Counts };

const zeros = (): Counts => ({ control: 0, protocol: 0, bulk: 0 });

/** The frames sent and received by this end since the link came up. */
class Exchange {
  readonly sent = {
    control: new ResendBuffer('control'),
    protocol: new ResendBuffer('protocol'),
    bulk: new ResendBuffer('bulk'),
  };
  readonly received = zeros();
  sinceAcknowledged = { frames: 0, bytes: 0 };
  readonly peerEpoch: string;
  /**
   * The transport (WebRTC or the relay) that this end sends on, or null while it waits for one. The peer
   * chooses its own independently.
   */
  path: TransportPathName | null;
  silentSinceMs: number | null = null;
  cancelWait: (() => void) | null = null;

  constructor(peerEpoch: string, path: TransportPathName) {
    this.peerEpoch = peerEpoch;
    this.path = path;
  }
}

/**
 * A link to one peer that switches between WebRTC and the server relay without losing data. It stays up while
 * either transport is up. Frames of the same priority arrive exactly once and in order, because
 * unacknowledged frames are resent after a switch.
 */
export class MultipathLink {
  readonly #context: MultipathLinkDependencies;
  readonly #open = new Map<TransportPathName, OpenPath>();
  #epoch: string;
  #exchange: Exchange | null = null;

  constructor(context: MultipathLinkDependencies) {
    this.#context = context;
    this.#epoch = context.newEpoch();
  }

  get isUp(): boolean {
    return this.#exchange !== null;
  }

  get isIdle(): boolean {
    return !this.isUp && this.#open.size === 0;
  }

  /** The path that frames are currently sent on, or null if there is none. */
  get path(): TransportPathName | null {
    return this.#exchange?.path ?? null;
  }

  send(lane: FrameLane, frame: Uint8Array): SendOutcome {
    if (this.#exchange === null) return 'no-link';
    if (frame.length > MAX_FRAME_BYTES) return 'too-large';
    const { sent, path } = this.#exchange;
    if (!sent[lane].hasCapacityFor(frame)) return 'overflow';
    const outcome = path === null ? 'queued' : this.#context.send(path, lane, frame);
    if (outcome === 'sent' || outcome === 'queued') sent[lane].add(frame);
    return outcome;
  }

  pathUp(path: TransportPathName): void {
    this.#open.set(path, { peerEpoch: null, next: zeros() });
    this.#acknowledge(path);
  }

  pathDown(path: TransportPathName, reason: LinkDownReason): void {
    const exchange = this.#isUsable(path) ? this.#exchange : null;
    this.#open.delete(path);
    if (exchange === null) return;
    // The peer's page has gone, which the other path would only detect later.
    if (reason === 'crashed' || reason === 'left') return this.end(reason);
    if (exchange.path === path) exchange.path = null;
    if (pathNames.some((other) => this.#isUsable(other))) return this.choosePath();
    const { scheduler, mayBeReplaced } = this.#context;
    exchange.silentSinceMs ??= scheduler.now();
    const waitMs = exchange.silentSinceMs + TRANSPORT_LOSS_GRACE_MS - scheduler.now();
    if (reason === 'released' || waitMs <= 0 || !mayBeReplaced(path)) return this.end(reason);
    exchange.cancelWait = scheduler.after(waitMs, () => this.end('lost'));
  }

  /** Ends the link if it is up. */
  end(reason: LinkDownReason): void {
    if (this.#exchange === null) return;
    this.#epoch = this.#context.newEpoch();
    // The open paths belong to the epoch that has just ended.
    this.#endExchange([...this.#open.keys()], reason);
  }

  /** Switches to the best path on which the peer is responsive. Keeps the current path if all are silent. */
  choosePath(): void {
    const exchange = this.#exchange;
    if (exchange === null) return;
    const usable = pathNames.filter((path) => this.#isUsable(path));
    const responsive = usable.find((path) => !this.#context.isSilent(path));
    if (responsive !== undefined) exchange.silentSinceMs = null;
    else exchange.silentSinceMs ??= this.#context.scheduler.now();
    const best = responsive ?? exchange.path ?? usable[0];
    if (best === undefined || best === exchange.path) return;
    exchange.cancelWait?.();
    exchange.path = best;
    if (this.#resend(exchange, best)) return this.#context.onPath(best);
    // The path's queue is still full of earlier frames.
    this.#context.drop(best, 'lost');
  }

  receive(path: TransportPathName, lane: FrameLane, frame: Uint8Array<ArrayBuffer>): void {
    const open = this.#open.get(path);
    if (open === undefined) return;
    if (isTransportSwitchFrame(frame))
      return this.#onMarker(path, open, lane, decodeTransportSwitchMessage(frame));
    const exchange = this.#exchange;
    if (exchange === null || !this.#isUsable(path))
      return this.#context.onViolation(
        new PeerProtocolViolation('out-of-sequence', 'received a frame before the first marker'),
      );
    const number = open.next[lane];
    open.next[lane] += 1;
    if (number !== exchange.received[lane]) return;
    exchange.received[lane] += 1;
    const since = exchange.sinceAcknowledged;
    since.frames += 1;
    since.bytes += frame.length;
    const isDue = since.frames >= ACKNOWLEDGE_AFTER.frames || since.bytes >= ACKNOWLEDGE_AFTER.bytes;
    // If the path is full, the acknowledgement stays due, because the peer may be unable to send on a lane
    // without it.
    if (isDue && this.#acknowledge(path) !== 'overflow') exchange.sinceAcknowledged = { frames: 0, bytes: 0 };
    this.#context.onFrame(lane, frame);
  }

  #onMarker(
    path: TransportPathName,
    open: OpenPath,
    lane: FrameLane,
    mark: TransportSwitchMessage | PeerProtocolViolation,
  ): void {
    if (mark instanceof PeerProtocolViolation) return this.#context.onViolation(mark);
    if (open.peerEpoch !== null && open.peerEpoch !== mark.epoch)
      return this.#context.onViolation(
        new PeerProtocolViolation('out-of-sequence', 'received a second epoch on one path'),
      );
    if (mark.kind === 'next') open.next[lane] = mark.number;
    else if (mark.yours === this.#epoch && mark.epoch === this.#exchange?.peerEpoch)
      for (const each of LANES) this.#exchange.sent[each].acknowledge(mark.counts[each]);
    if (open.peerEpoch === null) this.#onFirstMarker(path, open, mark.epoch);
  }

  /**
   * Handles the peer's first message on a newly connected transport (WebRTC or the relay). If `peerEpoch` has
   * changed, the peer has restarted its end, and the old link cannot be continued.
   */
  #onFirstMarker(path: TransportPathName, open: OpenPath, peerEpoch: string): void {
    if (this.#exchange !== null && this.#exchange.peerEpoch !== peerEpoch) {
      // Keep the local epoch: the peer has only just learned it and has received no frames under it.
      this.#endExchange(
        pathNames.filter((name) => this.#isUsable(name)),
        'replaced',
      );
    }
    open.peerEpoch = peerEpoch;
    if (this.#exchange !== null) return this.choosePath();
    this.#exchange = new Exchange(peerEpoch, path);
    this.#resend(this.#exchange, path);
    this.#context.onUp();
  }

  #isUsable(path: TransportPathName): boolean {
    return this.#exchange !== null && this.#open.get(path)?.peerEpoch === this.#exchange.peerEpoch;
  }

  #endExchange(paths: readonly TransportPathName[], reason: LinkDownReason): void {
    this.#exchange?.cancelWait?.();
    this.#exchange = null;
    for (const path of paths) {
      this.#open.delete(path);
      this.#context.drop(path, reason);
    }
    this.#context.onDown(reason);
  }

  #acknowledge(path: TransportPathName): SendOutcome {
    const { peerEpoch = null, received = zeros() } = this.#exchange ?? {};
    const mark = encodeTransportSwitchMessage({
      kind: 'received',
      epoch: this.#epoch,
      yours: peerEpoch,
      counts: received,
    });
    return this.#context.send(path, 'control', mark);
  }

  /** Resends all unacknowledged frames on `path`. Returns false if the path's queue overflowed. */
  #resend({ sent }: Exchange, path: TransportPathName): boolean {
    return LANES.every((lane) => {
      const { firstSequence, frames } = sent[lane];
      const mark = encodeTransportSwitchMessage({ kind: 'next', epoch: this.#epoch, number: firstSequence });
      return [mark, ...frames].every((frame) => this.#context.send(path, lane, frame) !== 'overflow');
    });
  }
}

/**
 * Holds the unacknowledged frames of one priority lane, so that they can be resent when a link switches
 * between WebRTC and the relay.
 */
class ResendBuffer {
  readonly #lane: FrameLane;
  readonly frames: Uint8Array[] = [];
  /** The sequence number of the first buffered frame. */
  firstSequence = 0;
  #bytes = 0;

  constructor(lane: FrameLane) {
    this.#lane = lane;
  }

  /**
   * Returns true if the frame fits in the buffer. The limit ensures that the whole buffer, plus a few control
   * messages, fits in a new connection's send queue when it is resent.
   */
  hasCapacityFor(frame: Uint8Array): boolean {
    const { maxFrames, maxBytes } = QUEUE_LIMITS[this.#lane];
    return this.frames.length < maxFrames - 16 && this.#bytes + frame.length <= maxBytes - 4096;
  }

  add(frame: Uint8Array): void {
    this.frames.push(frame);
    this.#bytes += frame.length;
  }

  /**
   * Discards the frames that the peer has received. `count` is cumulative: the total number of this buffer's
   * frames that have arrived.
   */
  acknowledge(count: number): void {
    if (count <= this.firstSequence) return;
    for (const frame of this.frames.splice(0, count - this.firstSequence)) this.#bytes -= frame.length;
    this.firstSequence = count;
  }
}
