import { computeLeaseDurationMs } from '@quorate/protocols/multi-paxos/extensions/lease.js';
import { expect, test } from 'vitest';
import { speedSteps } from '../../../workbench/setup/speed.js';
import { createLeaseBreakingClockFault } from './node-faults.js';

test('slowing a leader’s clock stretches the rest of its lease to at least a minute of real time', () => {
  // These are the default options. Lease rounds start one heartbeat apart, and the responses to the last
  // round may be lost.
  const heartbeatMs = 50;
  const lease = computeLeaseDurationMs({
    leaseReads: true,
    electionTimeoutMinMs: 150,
    clockDriftPercent: 10,
  });
  const leftMs = lease - 2 * heartbeatMs;
  for (const speed of speedSteps.filter((each) => each < 1)) {
    const { rate = 1 } = createLeaseBreakingClockFault('ada', speed);
    expect(leftMs / rate / speed).toBeGreaterThanOrEqual(60_000);
  }
});
