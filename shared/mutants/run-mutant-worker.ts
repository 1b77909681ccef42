// Worker thread entry point: runs the mutant in `workerData` and posts the result.
import { parentPort, workerData } from 'node:worker_threads';
import { runMutant } from './run-mutant.js';
import type { MutantTask } from './run-on-thread.js';

const { protocol, mutant } = workerData as MutantTask;
parentPort?.postMessage(await runMutant(protocol, mutant));
