// The entry point of the bundle that `npm run rooms` runs on worker threads.
import { fuzzRoom, type RoomFuzzReport } from './room-fuzzer.js';

// Tabs log each other's misbehaviour, which the fuzzer causes on purpose.
console.warn = () => undefined;
console.error = () => undefined;

/** Runs the room fuzzer with one seed. Unless `tabs` is given, the seed selects three to six tabs. */
export function runSeed(
  { tabs, steps }: { readonly tabs?: number; readonly steps: number },
  seed: number,
): Promise<RoomFuzzReport> {
  return fuzzRoom({ seed, tabs: tabs ?? 3 + (seed % 4), steps });
}
