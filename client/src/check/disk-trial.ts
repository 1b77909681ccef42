import { inTime } from '../browser/index.js';
import { reloadIfOutdated } from '../outdated.js';

/** The worker's script comes over the network that is being checked. */
const withinMs = 30_000;

/** Whether a worker can write to a node's disk in this browser, and read it again. */
export async function tryDisk(): Promise<'ok' | 'failed'> {
  let worker: Worker | undefined;
  const answer = new Promise<void>((resolve, reject) => {
    worker = new Worker(new URL('../node/disk/trial-worker.ts', import.meta.url), { type: 'module' });
    worker.onmessage = ({ data }) => (data === null ? resolve() : reject(data));
    worker.onerror = reject;
  });
  try {
    await inTime(answer, withinMs);
    return 'ok';
  } catch (cause) {
    // After an upgrade the worker's script is gone, which says nothing about the disk.
    await reloadIfOutdated();
    console.warn('The disk does not work:', cause);
    return 'failed';
  } finally {
    worker?.terminate();
  }
}
