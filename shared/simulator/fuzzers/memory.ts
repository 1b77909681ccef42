import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { FuzzFailures } from './outcome.js';

setFlagsFromString('--expose-gc');
const collectGarbage: unknown = runInNewContext('gc');

/** Returns the bytes used by this thread's objects and buffers after a garbage collection. */
function bytesInUse(): number {
  if (typeof collectGarbage !== 'function') throw new Error('This JavaScript engine does not expose gc().');
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/**
 * Heap growth allowed in the second half of a run. It covers the signature caches (4 MB in each of three
 * runtimes), compiled code and the encoder's buffer for the largest message.
 */
export const maxHeapGrowthBytes = 20 * 1024 * 1024;

/** Compares the heap usage at the end of a run with that at its midpoint. */
export class HeapGrowthMeter {
  #middleBytes = 0;

  /** Records the heap usage. Call it once, at the midpoint of the run. */
  markHalfway(): void {
    this.#middleBytes = bytesInUse();
  }

  /** Returns the heap growth since the midpoint in bytes, and records a failure if it exceeds the limit. */
  measure(faults: FuzzFailures): number {
    const grownBytes = bytesInUse() - this.#middleBytes;
    if (grownBytes > maxHeapGrowthBytes)
      faults.add(`the heap grew by ${grownBytes} bytes in the second half`);
    return grownBytes;
  }
}
