// Worker thread that simulates the rooms that it receives, one at a time.
import { parentPort, workerData } from 'node:worker_threads';

const { fuzzRoom } = await import(workerData);
// Tabs log each other's misbehaviour, which the simulation causes on purpose.
console.warn = () => undefined;
console.error = () => undefined;

parentPort?.on('message', async (room) => parentPort?.postMessage(await fuzzRoom(room)));
