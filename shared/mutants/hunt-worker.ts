// Worker thread entry point: runs the mutant in `workerData` and posts the result.
import { parentPort, workerData } from 'node:worker_threads';
import { hunt } from './hunt.js';
import type { HuntTask } from './hunts.js';

const { protocol, mutant } = workerData as HuntTask;
parentPort?.postMessage(await hunt(protocol, mutant));
