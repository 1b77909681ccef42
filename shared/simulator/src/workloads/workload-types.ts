import type { VirtualNode } from '../cluster/node.js';
import type { ScheduledFault } from '../faults/actions.js';
import type { FaultBudget } from '../faults/budget.js';

/**
 * The result of simulating one seed. Besides `clean` and `violated`:
 *
 * - `too-few-nodes`: more nodes were lost than the protocol tolerates. Safety held, and progress was neither
 *   expected nor seen.
 * - `beyond-clock-bound`: clock faults exceeded the protocol's bound. A non-linearizable history is then
 *   expected, and all other invariants held.
 * - `too-many-byzantine`: more nodes were Byzantine than the protocol tolerates, so any violation is expected.
 * - `undecided`: the linearizability check exceeded its budget.
 */
export type SeedVerdict =
  | 'clean'
  | 'too-few-nodes'
  | 'beyond-clock-bound'
  | 'too-many-byzantine'
  | 'violated'
  | 'undecided';

export type SeedOutcome = {
  readonly verdict: SeedVerdict;
  readonly invariant: string | null;
  readonly reason: string;
};

/**
 * Generates the client load of one simulation and checks the results. There is one implementation per kind of
 * protocol.
 */
export interface Workload {
  /** Number of requests submitted. */
  readonly operations: number;
  /** Number of writes that were answered, or of broadcasts that were accepted. */
  readonly acknowledged: number;
  /** Number of answered writes that shared a log entry with the previous one. */
  readonly batched?: number;
  /**
   * Submits a write and a read at this node, retrying while `isWanted` returns true. Calls `answered` once
   * both succeed. Absent if the protocol takes no requests.
   */
  probe?(node: VirtualNode, isWanted: () => boolean, answered: () => void): void;
  /** Stops submitting requests. */
  stop(): void;
  /**
   * Checks liveness after all faults have ended, by running the simulation until it succeeds or times out.
   * `done` lists the faults that were injected.
   */
  check(budget: FaultBudget, done: readonly ScheduledFault[]): SeedOutcome;
}

export function createViolationOutcome(invariant: string, reason: string): SeedOutcome {
  return { verdict: 'violated', invariant, reason };
}
