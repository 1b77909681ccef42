import type { Flight, TestCluster } from './cluster.js';

/** Runs a `TestCluster` with message delays. Each message has its own delay, so messages can be reordered. */
export class SlowLinks {
  readonly #cluster: TestCluster;
  readonly #delayMs: (flight: Flight) => number;
  #underWay: { readonly at: number; readonly flight: Flight }[] = [];

  constructor(cluster: TestCluster, delayMs: number | ((flight: Flight) => number)) {
    this.#cluster = cluster;
    this.#delayMs = typeof delayMs === 'number' ? () => delayMs : delayMs;
  }

  /**
   * Advances the clock by `ms`, but stops and returns true as soon as `until` is satisfied. Disk writes
   * complete instantly.
   */
  pass(ms: number, until: () => boolean = () => false): boolean {
    const cluster = this.#cluster;
    const end = cluster.nowMs + ms;
    for (;;) {
      cluster.flush();
      for (const flight of cluster.flights.splice(0)) {
        this.#underWay.push({ at: cluster.nowMs + this.#delayMs(flight), flight });
      }
      if (until()) return true;
      const arrival = this.#underWay.reduce((first, { at }) => Math.min(first, at), Number.POSITIVE_INFINITY);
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
    const due = this.#underWay.filter((each) => each.at === at);
    this.#underWay = this.#underWay.filter((each) => each.at !== at);
    for (const { flight } of due) this.#cluster.deliver(flight);
  }
}
