import { setTimeout as sleep } from 'node:timers/promises';
import { nowMs } from './failures.js';
import { type DetectorObservation, readObservations } from './observations.js';
import type { BenchRoom } from './room.js';

/**
 * Interval at which each tab's trace is read. It must be short, because a trace keeps only the last few
 * thousand events.
 */
const readEveryMs = 4_000;

/** Each node's observations during a period without failures. */
export type FailureFreePeriod = {
  readonly forMs: number;
  readonly seen: readonly (readonly DetectorObservation[])[];
};

/** Collects the observations of all tabs for `forMs`. */
export async function observeFailureFreePeriod(room: BenchRoom, forMs: number): Promise<FailureFreePeriod> {
  const startMs = nowMs();
  const since = room.tabs.map(() => startMs);
  const seen: DetectorObservation[][] = room.tabs.map(() => []);
  while (nowMs() - startMs < forMs) {
    await sleep(readEveryMs);
    const parts = await Promise.all(room.tabs.map((tab, i) => readObservations(tab, since[i] ?? startMs)));
    for (const [i, part] of parts.entries()) {
      seen[i]?.push(...part);
      since[i] = part.at(-1)?.atMs ?? since[i] ?? startMs;
    }
  }
  return { forMs: nowMs() - startMs, seen };
}
