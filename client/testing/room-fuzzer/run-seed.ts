// The entry point of the bundle that `npm run rooms` runs on worker threads.
import { fuzzGroups } from './group-fuzzer.js';
import { fuzzHostileMember } from './hostile-member.js';
import { fuzzRoom, type RoomFuzzReport } from './room-fuzzer.js';
import { fuzzSeats } from './seat-fuzzer.js';
import { fuzzSigners } from './signer-fuzzer.js';

// Tabs log each other's misbehaviour, which the fuzzer causes on purpose.
console.warn = () => undefined;
console.error = () => undefined;

/** The parts of the group fuzzer. Each has a room of its own. */
const groupFuzzers = [fuzzGroups, fuzzHostileMember, fuzzSigners];

/**
 * Runs the room fuzzer with one seed. In every fifth room, or in all with `groups`, groups are working. Unless `tabs` is
 * given, the seed selects three to six tabs, or seven to ten for groups. Every twentieth seed also fuzzes the seats.
 */
export async function runSeed(
  { tabs, steps, groups }: { readonly tabs?: number; readonly steps: number; readonly groups?: boolean },
  seed: number,
): Promise<RoomFuzzReport> {
  if (seed % 5 !== 0 && !groups) return fuzzRoom({ seed, tabs: tabs ?? 3 + (seed % 4), steps });
  const fuzzers = groupFuzzers.map((fuzz) => () => fuzz({ seed, tabs: tabs ?? 7 + (seed % 4), steps }));
  if (seed % 20 === 0) fuzzers.push(() => fuzzSeats({ seed, tabs: 7 + (seed % 3), steps }));
  let total: RoomFuzzReport = { seed, violation: null, virtualMs: 0, outcomes: {}, transcript: [] };
  for (const fuzz of fuzzers) {
    const report = await fuzz();
    if (report.violation !== null) return report;
    const transcript = [...total.transcript, ...report.transcript];
    total = { ...total, virtualMs: total.virtualMs + report.virtualMs, transcript };
  }
  return total;
}
