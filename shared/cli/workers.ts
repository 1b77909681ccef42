import { Worker } from 'node:worker_threads';
import {
  runSeedSimulation,
  type SeedSimulationOptions,
  type SeedSimulationReport,
  type SimulationTask,
} from '../src/simulator/index.js';
import type { SeedRunner } from './seed-pool.js';

/** Returns a seed runner that runs on the calling thread. */
export function createSameThreadSeedRunner(
  options: (seed: number) => SeedSimulationOptions,
): SeedRunner<SeedSimulationReport> {
  return async (seed) => runSeedSimulation(options(seed));
}

/** A pool of worker threads, each of which provides one seed runner until `close` is called. */
export class SeedWorkerPool {
  readonly runners: readonly SeedRunner<SeedSimulationReport>[];
  readonly #workers: readonly Worker[];

  constructor(task: SimulationTask, count: number) {
    const script = new URL('./sim-worker.js', import.meta.url);
    this.#workers = Array.from({ length: count }, () => new Worker(script, { workerData: task }));
    this.runners = this.#workers.map((worker) => (seed) => runOnWorker(worker, seed));
  }

  async close(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.terminate()));
  }
}

function runOnWorker(worker: Worker, seed: number): Promise<SeedSimulationReport> {
  return new Promise((resolve, reject) => {
    const answered = (report: SeedSimulationReport): void => {
      worker.off('error', reject);
      resolve(report);
    };
    worker.once('message', answered);
    worker.once('error', reject);
    worker.postMessage(seed);
  });
}
