import { nowMs } from './endings.js';
import { type BenchRoom, pause } from './room.js';
import { type Seen, seenBy } from './seen.js';

/** Interval at which the traces are read. Each holds only a few thousand events. */
const readEveryMs = 4_000;

/** Each node's observations during a period without failures. */
export type Quiet = {
  readonly forMs: number;
  readonly seen: readonly (readonly Seen[])[];
};

/** Collects the observations of all tabs for `forMs`. */
export async function watchQuiet(room: BenchRoom, forMs: number): Promise<Quiet> {
  const beganMs = nowMs();
  const since = room.tabs.map(() => beganMs);
  const seen: Seen[][] = room.tabs.map(() => []);
  while (nowMs() - beganMs < forMs) {
    await pause(readEveryMs);
    const parts = await Promise.all(room.tabs.map((tab, i) => seenBy(tab, since[i] ?? beganMs)));
    for (const [i, part] of parts.entries()) {
      seen[i]?.push(...part);
      since[i] = part.at(-1)?.atMs ?? since[i] ?? beganMs;
    }
  }
  return { forMs: nowMs() - beganMs, seen };
}
