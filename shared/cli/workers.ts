import { Worker } from 'node:worker_threads';
import { runSeed, type SeedOptions, type SeedReport, type SeedTask } from '../src/sim/index.js';
import type { SeedRunner } from './seed-pool.js';

/** Returns a seed runner that runs on the calling thread. */
export function createInlineRunner(options: (seed: number) => SeedOptions): SeedRunner<SeedReport> {
  return async (seed) => runSeed(options(seed));
}

/** A pool of worker threads, each of which provides one seed runner until `close` is called. */
export class SeedWorkerPool {
  readonly runners: readonly SeedRunner<SeedReport>[];
  readonly #workers: readonly Worker[];

  constructor(task: SeedTask, count: number) {
    const script = new URL('./sim-worker.js', import.meta.url);
    this.#workers = Array.from({ length: count }, () => new Worker(script, { workerData: task }));
    this.runners = this.#workers.map((worker) => (seed) => runOnWorker(worker, seed));
  }

  async close(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.terminate()));
  }
}

function runOnWorker(worker: Worker, seed: number): Promise<SeedReport> {
  return new Promise((resolve, reject) => {
    const answered = (report: SeedReport): void => {
      worker.off('error', reject);
      resolve(report);
    };
    worker.once('message', answered);
    worker.once('error', reject);
    worker.postMessage(seed);
  });
}
