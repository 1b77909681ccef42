import type { Mutant } from './mutant.js';

const file = 'protocols/src/common/log/lease';
const search = { nodes: 3, maxSeeds: 3000, foundBy: ['lease-exclusivity', 'fresh-reads', 'linearizability'] };

/**
 * Mutants (deliberate bugs) in the timing of Multi-Paxos’s leases.
 * Only simulations that pause the cluster or change its speed (the `controls` fault kind) can detect them.
 */
export const leaseTimingMutants: readonly Mutant[] = [
  {
    name: 'grant-ignores-leader-speed',
    description: "A grant lasts an election timeout at the leader's speed, even on a faster clock.",
    edits: [{ file, find: 'Math.max(1, speed.factor / leaderSpeed.factor)', replace: '1' }],
    ...search,
  },
  {
    name: 'restart-forgets-leader-speed',
    description: 'A restarted follower waits for any lease that it granted to expire at the leader’s speed.',
    edits: [{ file, find: 'if (stored !== undefined)', replace: 'if (false)' }],
    ...search,
  },
  {
    name: 'lease-read-while-paused',
    description: 'A paused leader serves no read from its lease.',
    edits: [{ file, find: '!isPaused && holdsLease(lease, now)', replace: 'holdsLease(lease, now)' }],
    ...search,
  },
];
