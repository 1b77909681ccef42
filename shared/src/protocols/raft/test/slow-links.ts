import type { InFlightMessage, TestCluster } from './cluster.js';

/** Runs a `TestCluster` with message delays. Each message has its own delay, so messages can be reordered. */
export class SlowLinks {
  readonly #cluster: TestCluster;
  readonly #delayMs: (flight: InFlightMessage) => number;
  #pending: { readonly at: number; readonly flight: InFlightMessage }[] = [];

  constructor(cluster: TestCluster, delayMs: number | ((flight: InFlightMessage) => number)) {
    this.#cluster = cluster;
    this.#delayMs = typeof delayMs === 'number' ? () => delayMs : delayMs;
  }

  /**
   * Advances the clock by `ms`, but stops and returns true as soon as `until` is satisfied. Disk writes
   * complete instantly.
   */
  advance(ms: number, until: () => boolean = () => false): boolean {
    const cluster = this.#cluster;
    const end = cluster.nowMs + ms;
    for (;;) {
      cluster.flush();
      for (const flight of cluster.inFlight.splice(0)) {
        this.#pending.push({ at: cluster.nowMs + this.#delayMs(flight), flight });
      }
      if (until()) return true;
      const arrival = this.#pending.reduce((first, { at }) => Math.min(first, at), Number.POSITIVE_INFINITY);
      const timer = cluster.nextTimer();
      const next = Math.min(arrival, timer?.at ?? Number.POSITIVE_INFINITY);
      if (next > end) break;
      cluster.nowMs = Math.max(cluster.nowMs, next);
      if (timer !== null && timer.at < arrival) cluster.fire(timer.id, timer.timer);
      else this.#arrive(arrival);
    }
    cluster.nowMs = end;
    return until();
  }

  #arrive(at: number): void {
    const due = this.#pending.filter((each) => each.at === at);
    this.#pending = this.#pending.filter((each) => each.at !== at);
    for (const { flight } of due) this.#cluster.deliver(flight);
  }
}
