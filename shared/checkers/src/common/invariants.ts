import { leaseReadTraceCode } from '@quorate/protocols/common/log/reads.js';
import { getInvariant, type Invariant } from '@quorate/protocols/core';
import type { TraceInvariant } from '../core/index.js';

/**
 * Descriptions of the invariants that `LogChecker` checks under the same name for every protocol. It also
 * checks agreement, which each protocol names and describes as its paper does.
 */
export const logInvariantDescriptions = {
  'index-order': 'snapshot <= applied <= committed <= last, at every server.',
  'commit-monotonic': 'The commit index and the applied index never decrease within an incarnation.',
} as const;

/**
 * Returns the invariants of a replicated log that can be checked from the nodes' traces. `agreement` and
 * `epochMonotonic` are the protocol's names for two of its `invariants`.
 */
export function getLogTraceInvariants(
  invariants: readonly Invariant[],
  names: { readonly agreement: string; readonly epochMonotonic: string },
): readonly TraceInvariant[] {
  return [
    { ...getInvariant(invariants, names.agreement), kind: 'applied' },
    { ...getInvariant(invariants, 'commit-monotonic'), kind: 'in-order' },
    { ...getInvariant(invariants, names.epochMonotonic), kind: 'epoch-monotonic' },
  ];
}

/** Returns the trace invariant that detects stale lease reads, or an empty list if lease reads are off. */
export function getLeaseInvariants({
  leaseReads,
}: {
  readonly leaseReads: boolean;
}): readonly TraceInvariant[] {
  return leaseReads ? [createFreshReadsInvariant(leaseReadTraceCode)] : [];
}

/** Returns the trace invariant that checks the reads which a leader reports with this note. */
export function createFreshReadsInvariant(note: string): TraceInvariant {
  const description = 'A read reflects every write that was committed before the read began.';
  return { name: 'fresh-reads', description, kind: 'fresh-reads', note };
}

/**
 * Returns the invariants that can be checked from the deliveries in a trace. `fifo` is the name of the
 * ordering invariant, or null if the options guarantee no order.
 */
export function createDeliveryInvariants(fifo: string | null): readonly TraceInvariant[] {
  const invariants: TraceInvariant[] = [
    {
      name: 'no-duplication',
      description: 'No node delivers a broadcast twice in one incarnation.',
      kind: 'delivered-once',
    },
    {
      name: 'integrity',
      description:
        'A node delivers only messages that their origin broadcast, with the original payload and id.',
      kind: 'same-content',
    },
  ];
  if (fifo === null) return invariants;
  const description =
    'Broadcasts from one incarnation of an origin are delivered in the order in which they were sent.';
  return [...invariants, { name: fifo, description, kind: 'fifo' }];
}
