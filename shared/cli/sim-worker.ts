// Simulator worker thread: receives one seed at a time and responds with its report.
import { parentPort, workerData } from 'node:worker_threads';
import { createSeedOptions, runSeedSimulation, type SimulationTask } from '../src/simulator/index.js';

const task = workerData as SimulationTask;
parentPort?.on('message', (seed: number) => {
  parentPort?.postMessage(runSeedSimulation(createSeedOptions(task, seed)));
});
