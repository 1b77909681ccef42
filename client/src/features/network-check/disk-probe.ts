import { withTimeout } from '../../browser/index.js';
import { reloadIfOutdated } from '../../net/browser/outdated.js';

/**
 * Timeout of the browser storage test. It is long because the test must first download a worker script,
 * possibly over a slow network.
 */
const timeoutMs = 30_000;

/** Checks whether a worker can write to node storage and read the data back in this browser. */
export async function probeDisk(): Promise<'ok' | 'failed'> {
  let worker: Worker | undefined;
  const answer = new Promise<void>((resolve, reject) => {
    worker = new Worker(new URL('../../node/disk/trial-worker.ts', import.meta.url), { type: 'module' });
    worker.onmessage = ({ data }) => (data === null ? resolve() : reject(data));
    worker.onerror = reject;
  });
  try {
    await withTimeout(answer, timeoutMs);
    return 'ok';
  } catch (cause) {
    // After a server upgrade the worker's script no longer exists, which is not a disk failure.
    await reloadIfOutdated();
    console.warn('The disk check failed:', cause);
    return 'failed';
  } finally {
    worker?.terminate();
  }
}
