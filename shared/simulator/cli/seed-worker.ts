// A thread of the seed pool: receives one seed at a time and responds with its report.
import { parentPort, workerData } from 'node:worker_threads';
import type { SeedJob } from './seed-pool.js';

const { moduleUrl, task }: SeedJob = workerData;
const { runSeed }: { runSeed(task: unknown, seed: number): unknown } = await import(moduleUrl);
parentPort?.on('message', async (seed: number) => parentPort?.postMessage(await runSeed(task, seed)));
