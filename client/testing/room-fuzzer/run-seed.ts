// The entry point of the bundle that `npm run rooms` runs on worker threads.
import { fuzzGroups } from './group-fuzzer.js';
import { fuzzRoom, type RoomFuzzReport } from './room-fuzzer.js';
import { fuzzSeats } from './seat-fuzzer.js';

// Tabs log each other's misbehaviour, which the fuzzer causes on purpose.
console.warn = () => undefined;
console.error = () => undefined;

/**
 * Runs the room fuzzer with one seed. In every fifth room, groups are working. Unless `tabs` is given, the seed
 * selects three to six tabs, or seven to ten for groups. Every twentieth seed also fuzzes the seats.
 */
export async function runSeed(
  { tabs, steps }: { readonly tabs?: number; readonly steps: number },
  seed: number,
): Promise<RoomFuzzReport> {
  if (seed % 5 !== 0) return fuzzRoom({ seed, tabs: tabs ?? 3 + (seed % 4), steps });
  const report = await fuzzGroups({ seed, tabs: tabs ?? 7 + (seed % 4), steps });
  if (report.violation !== null || seed % 20 !== 0) return report;
  const seats = await fuzzSeats({ seed, tabs: 7 + (seed % 3), steps });
  return seats.violation === null ? report : seats;
}
