// Simulator worker thread: receives one seed at a time and responds with its report.
import { parentPort, workerData } from 'node:worker_threads';
import { runSeed, type SeedTask, seedOptions } from '../src/sim/index.js';

const task = workerData as SeedTask;
parentPort?.on('message', (seed: number) => {
  parentPort?.postMessage(runSeed(seedOptions(task, seed)));
});
