import { inFlight, valueBytes } from '../commits.js';
import type { BenchSize } from '../options.js';
import { median, type Summary, summarise } from '../statistics.js';

/** A connection to the leader of a system that Quorate is compared with. */
export type Peer = {
  readonly name: string;
  /** Resolves once the write is committed. */
  readonly put: (key: string, value: string) => Promise<void>;
  readonly close: () => void;
};

export type WriteFigures = {
  readonly name: string;
  /** Latency of sequential writes, in milliseconds. */
  readonly latency: Summary;
  /** Writes per second with 256 in flight. */
  readonly perSecond: number;
  readonly elections: number;
};

/**
 * The same keys as in Quorate's own benchmark: 16 that sequential writes cycle through, and one for each
 * concurrent write.
 */
export const keys = {
  latency: Array.from({ length: 16 }, (_, i) => `/bench/latency/${i}`),
  load: Array.from({ length: inFlight }, (_, i) => `/bench/load/${i}`),
} as const;

const value = 'v'.repeat(valueBytes);

/**
 * Runs the workload of `commits.ts` against another system, with the same warm-up, counts and value size.
 * Closes the connection afterwards.
 */
export async function measurePeer({ name, put, close }: Peer, size: BenchSize): Promise<WriteFigures> {
  await putManyAtOnce(put, size.warmUpMs);
  await putOneByOne(put, size.warmUp);
  const tookMs = await putOneByOne(put, size.commits);
  await putManyAtOnce(put, size.throughputMs / 4);
  const repeats: number[] = [];
  for (let i = 0; i < size.throughputRepeats; i += 1)
    repeats.push(await putManyAtOnce(put, size.throughputMs));
  close();
  return { name, latency: summarise(tookMs), perSecond: median(repeats), elections: 0 };
}

async function putOneByOne(put: Peer['put'], count: number): Promise<readonly number[]> {
  const tookMs: number[] = [];
  while (tookMs.length < count) {
    const beganMs = performance.now();
    await put(keys.latency[tookMs.length % keys.latency.length] ?? '', value);
    tookMs.push(performance.now() - beganMs);
  }
  return tookMs;
}

async function putManyAtOnce(put: Peer['put'], forMs: number): Promise<number> {
  let committed = 0;
  const beganMs = performance.now();
  const lane = async (key: string): Promise<void> => {
    while (performance.now() < beganMs + forMs) {
      await put(key, value);
      committed += 1;
    }
  };
  await Promise.all(keys.load.map(lane));
  return committed / ((performance.now() - beganMs) / 1_000);
}
