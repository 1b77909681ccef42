import { type Lane, MAX_FRAME_BYTES, MeshViolation } from '../../framing/index.js';
import type { DownReason, Scheduler, SendOutcome } from '../types.js';
import { decodeMarker, encodeMarker, isMarker, type PathMarker } from './markers.js';
import { ResendBuffer } from './resend-buffer.js';

/** The available paths, in order of preference. */
const pathNames = ['webrtc', 'relay'] as const;
export type PathName = (typeof pathNames)[number];

const LANES: readonly Lane[] = ['control', 'protocol', 'bulk'];
/**
 * An acknowledgement is sent after receiving this much. Up to this much may be resent needlessly when the
 * path changes.
 */
const ACKNOWLEDGE_AFTER = { frames: 128, bytes: 32 * 1024 } as const;
/**
 * After its last path fails, a link waits for a new one until it has been silent for this long. That lets a
 * laptop switch Wi-Fi networks without appearing to crash.
 */
export const PATH_LOSS_GRACE_MS = 10_000;

export type MultipathLinkContext = {
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  /** Returns whether another path may replace this one, which has just gone down. */
  mayBeReplaced(path: PathName): boolean;
  send(path: PathName, lane: Lane, frame: Uint8Array): SendOutcome;
  /** Closes the link on that path and sends the reason to the peer. */
  drop(path: PathName, reason: DownReason): void;
  isSilent(path: PathName): boolean;
  newEpoch(): string;
  onUp(): void;
  onDown(reason: DownReason): void;
  onPath(path: PathName): void;
  onFrame(lane: Lane, frame: Uint8Array<ArrayBuffer>): void;
  onViolation(violation: MeshViolation): void;
};

type Counts = Record<Lane, number>;
/** A path that is up. `next` is the sequence number of the next frame expected on each lane. */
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
   * The path that this end sends on, or null while it waits for one. The peer chooses its own path
   * independently.
   */
  path: PathName | null;
  silentSinceMs: number | null = null;
  cancelWait: (() => void) | null = null;

  constructor(peerEpoch: string, path: PathName) {
    this.peerEpoch = peerEpoch;
    this.path = path;
  }
}

/**
 * A link to one peer that survives changes of path. It stays up while any path is up and sends on the best
 * one. Unacknowledged frames are resent on a new path and duplicates are dropped, so each lane's frames
 * arrive exactly once and in order.
 */
export class MultipathLink {
  readonly #context: MultipathLinkContext;
  readonly #open = new Map<PathName, OpenPath>();
  #epoch: string;
  #exchange: Exchange | null = null;

  constructor(context: MultipathLinkContext) {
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
  get path(): PathName | null {
    return this.#exchange?.path ?? null;
  }

  send(lane: Lane, frame: Uint8Array): SendOutcome {
    if (this.#exchange === null) return 'no-link';
    if (frame.length > MAX_FRAME_BYTES) return 'too-large';
    const { sent, path } = this.#exchange;
    if (!sent[lane].hasCapacityFor(frame)) return 'overflow';
    const outcome = path === null ? 'queued' : this.#context.send(path, lane, frame);
    if (outcome === 'sent' || outcome === 'queued') sent[lane].add(frame);
    return outcome;
  }

  pathUp(path: PathName): void {
    this.#open.set(path, { peerEpoch: null, next: zeros() });
    this.#acknowledge(path);
  }

  pathDown(path: PathName, reason: DownReason): void {
    const exchange = this.#isUsable(path) ? this.#exchange : null;
    this.#open.delete(path);
    if (exchange === null) return;
    // The peer's page has gone, which the other path would only detect later.
    if (reason === 'crashed' || reason === 'left') return this.end(reason);
    if (exchange.path === path) exchange.path = null;
    if (pathNames.some((other) => this.#isUsable(other))) return this.choosePath();
    const { scheduler, mayBeReplaced } = this.#context;
    exchange.silentSinceMs ??= scheduler.now();
    const waitMs = exchange.silentSinceMs + PATH_LOSS_GRACE_MS - scheduler.now();
    if (reason === 'released' || waitMs <= 0 || !mayBeReplaced(path)) return this.end(reason);
    exchange.cancelWait = scheduler.after(waitMs, () => this.end('lost'));
  }

  /** Ends the link if it is up. */
  end(reason: DownReason): void {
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

  receive(path: PathName, lane: Lane, frame: Uint8Array<ArrayBuffer>): void {
    const open = this.#open.get(path);
    if (open === undefined) return;
    if (isMarker(frame)) return this.#onMarker(path, open, lane, decodeMarker(frame));
    const exchange = this.#exchange;
    if (exchange === null || !this.#isUsable(path))
      return this.#context.onViolation(
        new MeshViolation('out-of-sequence', 'received a frame before the first marker'),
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

  #onMarker(path: PathName, open: OpenPath, lane: Lane, mark: PathMarker | MeshViolation): void {
    if (mark instanceof MeshViolation) return this.#context.onViolation(mark);
    if (open.peerEpoch !== null && open.peerEpoch !== mark.epoch)
      return this.#context.onViolation(
        new MeshViolation('out-of-sequence', 'received a second epoch on one path'),
      );
    if (mark.kind === 'next') open.next[lane] = mark.number;
    else if (mark.yours === this.#epoch && mark.epoch === this.#exchange?.peerEpoch)
      for (const each of LANES) this.#exchange.sent[each].acknowledge(mark.counts[each]);
    if (open.peerEpoch === null) this.#onFirstMarker(path, open, mark.epoch);
  }

  /**
   * Handles the first marker on a path. Its epoch shows whether the peer is continuing this link or starting
   * a new one.
   */
  #onFirstMarker(path: PathName, open: OpenPath, peerEpoch: string): void {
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

  #isUsable(path: PathName): boolean {
    return this.#exchange !== null && this.#open.get(path)?.peerEpoch === this.#exchange.peerEpoch;
  }

  #endExchange(paths: readonly PathName[], reason: DownReason): void {
    this.#exchange?.cancelWait?.();
    this.#exchange = null;
    for (const path of paths) {
      this.#open.delete(path);
      this.#context.drop(path, reason);
    }
    this.#context.onDown(reason);
  }

  #acknowledge(path: PathName): SendOutcome {
    const { peerEpoch = null, received = zeros() } = this.#exchange ?? {};
    const mark = encodeMarker({ kind: 'received', epoch: this.#epoch, yours: peerEpoch, counts: received });
    return this.#context.send(path, 'control', mark);
  }

  /** Resends all unacknowledged frames on `path`. Returns false if the path's queue overflowed. */
  #resend({ sent }: Exchange, path: PathName): boolean {
    return LANES.every((lane) => {
      const { firstSequence, frames } = sent[lane];
      const mark = encodeMarker({ kind: 'next', epoch: this.#epoch, number: firstSequence });
      return [mark, ...frames].every((frame) => this.#context.send(path, lane, frame) !== 'overflow');
    });
  }
}
