import { defineInvariants, getInvariant } from '@quorate/protocols/core';
import { getLogTraceInvariants, logInvariantDescriptions } from '../common/invariants.js';
import type { Finding } from '../common/log-checker.js';
import type { TraceInvariant } from '../core/index.js';

const descriptions = {
  'election-safety': 'At most one leader is elected in a term.',
  'election-needs-quorum':
    'A server becomes leader only with the durable votes of a quorum, which in a joint configuration means both majorities.',
  'one-vote-per-term': 'A server votes for at most one candidate in a term, even across crashes.',
  'vote-for-newer-logs': 'A server never votes for a candidate whose log is less up to date than its own.',
  'leader-append-only': 'A leader never overwrites or deletes entries in its own log.',
  'match-index-monotonic':
    'Within a term, a leader never lowers the matchIndex of a follower, and disregards it only if the follower has lost the entry.',
  'log-matching':
    'If two logs contain an entry with the same index and term, they are identical up to that entry.',
  'leader-completeness': 'A committed entry is in the log of every leader of a later term.',
  'state-machine-safety':
    'No two servers apply different commands at the same index, and no server skips an index.',
  'commit-needs-quorum':
    'An entry is committed only when it is durable on a quorum of voters. A leader counts replicas only for entries of its own term.',
  'configuration-in-force':
    'A server uses the latest configuration in its log, committed or not. A snapshot contains the configuration at its index.',
  'one-change-at-a-time': 'A leader appends a configuration only after the previous one is committed.',
  'change-needs-own-commit':
    'A leader changes the configuration only after it has committed an entry of its own term.',
  'joint-first':
    'Voters change only through a joint configuration, which needs majorities of both the old and the new voters.',
  'durable-before-send': 'A server sends a term, a vote or an acknowledgement only after it is on disk.',
  'term-monotonic': 'The term of a server never decreases, even across crashes.',
  ...logInvariantDescriptions,
} as const;
export type InvariantFinding = Finding<keyof typeof descriptions>;

/** Raft's invariants: the safety properties of Figure 3, and further checks on the implementation. */
export const raftInvariants = defineInvariants(descriptions);

/**
 * The Raft invariants that can be checked from the events that nodes record (their traces). A node's votes
 * and terms are not compared across a restart.
 */
export const raftTraceInvariants: readonly TraceInvariant[] = [
  {
    ...getInvariant(raftInvariants, 'election-safety'),
    kind: 'leads',
    role: 'leader',
    rivalNote: 'second-leader',
  },
  { ...getInvariant(raftInvariants, 'leader-append-only'), kind: 'append-only' },
  { ...getInvariant(raftInvariants, 'log-matching'), kind: 'log-matching' },
  { ...getInvariant(raftInvariants, 'leader-completeness'), kind: 'leader-complete' },
  { ...getInvariant(raftInvariants, 'one-vote-per-term'), kind: 'votes', note: 'vote-granted' },
  ...getLogTraceInvariants(raftInvariants, {
    agreement: 'state-machine-safety',
    epochMonotonic: 'term-monotonic',
  }),
];
