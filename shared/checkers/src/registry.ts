import { unconfirmedReadTraceCode } from '@quorate/protocols/common/log/reads.js';
import { hasChangedQuorum, listDisabledRules, type SafetyRule } from '@quorate/protocols/core';
import { isProtocolName, type ProtocolName } from '@quorate/protocols/manifest';
import {
  createDeliveryInvariants,
  createFreshReadsInvariant,
  getLeaseInvariants,
} from './common/invariants.js';
import type { TraceInvariant } from './core/index.js';
import { multiPaxosTraceInvariants } from './multi-paxos/invariants.js';
import { paxosTraceInvariants } from './paxos/invariants.js';
import { pbftTraceInvariants } from './pbft/invariants.js';
import { raftTraceInvariants } from './raft/invariants.js';
import { zabTraceInvariants } from './zab/invariants.js';

/** The protocol options that enable an additional invariant. Each protocol has at most one of them. */
type InvariantOptions = { readonly leaseReads: boolean; readonly fifo: boolean };

/**
 * A function that lists a protocol's trace invariants, given its options. It is declared as a method because
 * method parameters are bivariant, which lets each protocol use its own options type.
 */
type InvariantSource = { list(options: unknown): readonly TraceInvariant[] }['list'];

/**
 * The function that lists each protocol's trace invariants. This table is separate from the protocol
 * manifests, so that a tab can join a room without loading it.
 */
const sources: Readonly<Record<ProtocolName, InvariantSource>> = {
  paxos: () => paxosTraceInvariants,
  'multi-paxos': (options: InvariantOptions) => [
    ...multiPaxosTraceInvariants,
    ...getLeaseInvariants(options),
  ],
  // A quorum that is too small can confirm a leader that has been replaced.
  raft: (options: unknown) =>
    hasChangedQuorum(options) || listDisabledRules(options).includes('confirm-reads')
      ? [...raftTraceInvariants, createFreshReadsInvariant(unconfirmedReadTraceCode)]
      : raftTraceInvariants,
  zab: () => zabTraceInvariants,
  pbft: () => pbftTraceInvariants,
  'best-effort': () => createDeliveryInvariants(null),
  reliable: ({ fifo }: InvariantOptions) => createDeliveryInvariants(fifo ? 'fifo-order' : null),
  gossip: ({ fifo }: InvariantOptions) => createDeliveryInvariants(fifo ? 'fifo' : null),
};

/** The invariant that deduplication guarantees. Checking it costs one report per command. */
const atMostOnce: TraceInvariant = {
  name: 'at-most-once',
  description: 'A command is executed at most once, however often its client retries.',
  kind: 'executed-once',
};

/**
 * Returns the invariants of a protocol that can be checked from nodes' traces alone, given a run's parsed
 * options. An unknown protocol has none.
 */
export function listTraceInvariants(protocol: string, options: unknown): readonly TraceInvariant[] {
  const invariants = isProtocolName(protocol) ? sources[protocol](options) : [];
  return listDisabledRules(options).reduce(watchDisabledRule, invariants);
}

/** Adds the checks that a run needs only without `rule`. With the rule, they would cost reports or raise false alarms. */
function watchDisabledRule(
  invariants: readonly TraceInvariant[],
  rule: SafetyRule,
): readonly TraceInvariant[] {
  switch (rule) {
    case 'deduplication':
      return [...invariants, atMostOnce];
    // A node that saves these may still crash before the write ends, and is then free to decide otherwise.
    case 'save-vote':
      return invariants.map((each) => (each.kind === 'votes' ? { ...each, spansRestarts: true } : each));
    case 'save-promises':
      return invariants.map((each) =>
        each.kind === 'epoch-monotonic' ? { ...each, promiseNote: 'promised' } : each,
      );
    case 'commit-phase':
      return invariants.map((each) => (each.kind === 'applied' ? { ...each, isPreparedFinal: true } : each));
    default:
      return invariants;
  }
}
