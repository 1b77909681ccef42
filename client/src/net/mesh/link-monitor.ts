import type { Scheduler } from '../types.js';
import type { Connection } from './connection.js';

const SILENT_AFTER_MS = 4_000;
/** A ping is sent after receiving nothing for this long. Any incoming message shows that the peer is alive. */
const PING_AFTER_MS = 1_000;
const RESPONSIVE_WITHIN_MS = 3_000;
/** Maximum interval between round-trip time measurements. */
const MEASURE_EVERY_MS = 10_000;
/** How long to wait for a pong before sending another ping. */
const PING_TIMEOUT_MS = 10_000;
const TURN_CHECK_EVERY_MS = 10_000;
/** The weight of a new measurement in the smoothed round-trip time. */
const SMOOTHING = 0.5;

export type LinkMonitorDependencies = {
  readonly scheduler: Pick<Scheduler, 'now'>;
  /** If set, a ping is sent only after receiving nothing for this long. */
  readonly pingIntervalMs: number | undefined;
  readonly sendPing: (token: number) => void;
  readonly checkTurn: Connection['usesTurn'];
  /** Called when `state` or `roundTripMs` changes. */
  readonly onChange: () => void;
};

/** Measures one link: whether its peer is responding, its round-trip time, and whether it goes through TURN. */
export class LinkMonitor {
  /** The smoothed round-trip time, or null until the first pong. */
  roundTripMs: number | null = null;
  readonly #context: LinkMonitorDependencies;
  #lastReceivedAtMs: number;
  #isSilent = false;
  #usesTurn = false;
  #turnCheckedAtMs = Number.NEGATIVE_INFINITY;
  #ping: { readonly token: number; readonly sentAtMs: number } | null = null;
  #lastToken = 0;
  #measuredAtMs = Number.NEGATIVE_INFINITY;

  constructor(context: LinkMonitorDependencies) {
    this.#context = context;
    this.#lastReceivedAtMs = context.scheduler.now();
  }

  get state(): 'direct' | 'turn' | 'silent' {
    if (this.#isSilent) return 'silent';
    return this.#usesTurn ? 'turn' : 'direct';
  }

  get isResponsive(): boolean {
    return !this.#isSilent && this.#context.scheduler.now() - this.#lastReceivedAtMs <= RESPONSIVE_WITHIN_MS;
  }

  recordMessage(): void {
    this.#lastReceivedAtMs = this.#context.scheduler.now();
    this.#setSilent(false);
  }

  recordPong(token: number): void {
    if (this.#ping?.token !== token) return;
    this.#measuredAtMs = this.#context.scheduler.now();
    const measured = this.#measuredAtMs - this.#ping.sentAtMs;
    this.#ping = null;
    const before = this.roundTripMs ?? measured;
    this.roundTripMs = before + SMOOTHING * (measured - before);
    this.#context.onChange();
  }

  /** Treats the peer as silent until its next message arrives. */
  markSilent(): void {
    this.#setSilent(true);
  }

  /**
   * Checks whether the peer has stopped responding, and starts any measurements that are due. Time during
   * which this tab was suspended does not count against the peer.
   */
  tick(wasSuspended: boolean): void {
    const { scheduler, sendPing, checkTurn, onChange, pingIntervalMs } = this.#context;
    const now = scheduler.now();
    if (wasSuspended) {
      this.#lastReceivedAtMs = now;
      this.#ping = null;
    }
    const idleMs = now - this.#lastReceivedAtMs;
    if (idleMs > SILENT_AFTER_MS) this.markSilent();
    const isDue =
      pingIntervalMs === undefined
        ? wasSuspended || idleMs >= PING_AFTER_MS || now - this.#measuredAtMs >= MEASURE_EVERY_MS
        : idleMs >= pingIntervalMs;
    if (isDue && (this.#ping === null || now - this.#ping.sentAtMs > PING_TIMEOUT_MS)) {
      this.#lastToken = (this.#lastToken + 1) >>> 0;
      this.#ping = { token: this.#lastToken, sentAtMs: now };
      sendPing(this.#lastToken);
    }
    if (now - this.#turnCheckedAtMs <= TURN_CHECK_EVERY_MS) return;
    this.#turnCheckedAtMs = now;
    checkTurn((usesTurn) => {
      if (usesTurn === null || usesTurn === this.#usesTurn) return;
      this.#usesTurn = usesTurn;
      onChange();
    });
  }

  #setSilent(isSilent: boolean): void {
    if (isSilent === this.#isSilent) return;
    this.#isSilent = isSilent;
    this.#context.onChange();
  }
}
