import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';

/**
 * @typedef {{ readonly invariant: string, readonly reason: string }} Violation
 * @typedef {{ readonly seed: number, readonly violation: Violation | null, readonly virtualMs: number, readonly transcript: readonly string[] }} Report
 * @typedef {{ readonly from: number, readonly seeds: number, readonly tabs: number | null, readonly steps: number }} Rooms
 */

/**
 * Memory settings for the worker threads. Room simulations allocate many short-lived objects, and with V8's
 * default young generation size, garbage collection takes a third of the time.
 */
const resourceLimits = { maxYoungGenerationSizeMb: 64 };

/**
 * Limits how many simulations may start ahead of the oldest unfinished one. Results are reported in seed
 * order, so later ones have to wait in memory.
 */
const maxLookahead = 64;

/** Simulates rooms on several threads and yields their reports in seed order. */
export class RoomSimulationPool {
  /** @type {Worker[]} */
  #workers;

  /**
   * @param {string} bundle
   * @param {number} [threads]
   */
  constructor(bundle, threads = availableParallelism()) {
    const script = new URL('worker.mjs', import.meta.url);
    this.#workers = Array.from(
      { length: threads },
      () => new Worker(script, { workerData: bundle, resourceLimits }),
    );
  }

  /**
   * @param {Rooms} rooms
   * @returns {AsyncGenerator<Report>}
   */
  async *run({ from, seeds, tabs, steps }) {
    /**
     * Reports that have not been yielded yet, by index.
     * @type {Map<number, Promise<Report>>}
     */
    const reports = new Map();
    const idle = [...this.#workers];
    /** @type {(() => void)[]} */
    const waiting = [];
    /** @param {number} at */
    const play = async (at) => {
      while (idle.length === 0) await new Promise((resolve) => waiting.push(() => resolve(null)));
      const worker = /** @type {Worker} */ (idle.pop());
      const seed = from + at;
      const report = await playOn(worker, { seed, tabs: tabs ?? 3 + (seed % 4), steps });
      idle.push(worker);
      waiting.shift()?.();
      return report;
    };
    let next = 0;
    for (let yielded = 0; yielded < seeds; yielded += 1) {
      // Some rooms take a hundred times as long as others, so keep the other threads busy with later seeds.
      for (; next < Math.min(seeds, yielded + maxLookahead); next += 1) reports.set(next, play(next));
      const report = /** @type {Promise<Report>} */ (reports.get(yielded));
      reports.delete(yielded);
      yield await report;
    }
  }

  async close() {
    await Promise.all(this.#workers.map((worker) => worker.terminate()));
  }
}

/**
 * @param {Worker} worker
 * @param {unknown} room
 * @returns {Promise<Report>}
 */
async function playOn(worker, room) {
  const answer = once(worker, 'message');
  worker.postMessage(room);
  const [report] = await answer;
  return report;
}
