import { leaseMs } from '@quorate/shared/consensus/log';
import { expect, test } from 'vitest';
import { leaseBreakingClockFault } from './node-faults.js';
import { speedSteps } from './speed.js';

test('slows the clock enough that a leader partitioned late in its lease keeps it for a minute of real time', () => {
  // These are the default options. Lease rounds start one heartbeat apart, and the responses to the last
  // round may be lost.
  const heartbeatMs = 50;
  const lease = leaseMs({ leaseReads: true, electionTimeoutMinMs: 150, clockDriftPercent: 10 });
  const leftMs = lease - 2 * heartbeatMs;
  for (const pace of speedSteps.filter((each) => each < 1)) {
    const { rate = 1 } = leaseBreakingClockFault('ada', pace);
    expect(leftMs / rate / pace).toBeGreaterThanOrEqual(60_000);
  }
});
