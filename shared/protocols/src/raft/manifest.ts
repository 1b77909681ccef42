import { shortRetries } from '../common/client/index.js';
import {
  computeShortDigest,
  type LazyClaim,
  majority,
  maxVoters,
  type NodeId,
  type ProtocolManifest,
  WeakCache,
} from '../core/index.js';
import { encodeCanonical } from '../encoding/index.js';
import type { LogEntry } from './log.js';
import type { RaftMessage } from './messages.js';
import { limits, parseOptions, type RaftOptions, switchableRules } from './options.js';

/** Raft's manifest: the metadata that pages need without loading the implementation. */
export const raftManifest = {
  name: 'raft',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: {
    // Two voters tolerate no crash. The room still allows a single tab to run Raft alone.
    min: 3,
    max: maxVoters,
    canChange: true,
    changeRequestedBy: (message) => (message.type === 'controlRequest' ? message.client : null),
  },
  limits,
  parseOptions,
  changeable: { rules: switchableRules, quorums: ['quorumSize'] },
  freeClusterOptions: () => ({ ...shortRetries, fastElections: true }),
  byzantineStrategies: ['equivocating'],
  faultModel: { maxCrashes: (voters, { quorumSize }) => voters - (quorumSize || majority(voters)) },
  // Raft trusts its servers, so no message is signed.
  invariants: { claims: extractRaftEquivocationClaims },
} satisfies ProtocolManifest<RaftMessage, RaftOptions>;

/**
 * Returns the claims in a Raft message that a correct server never contradicts, so that receivers can detect
 * equivocation. A leader claims one entry for each index in its term, and a voter claims one candidate for
 * each term (Raft paper, Figure 2).
 */
export function extractRaftEquivocationClaims(message: RaftMessage, self: NodeId): readonly LazyClaim[] {
  switch (message.type) {
    case 'appendEntries': {
      const { term, prevLogIndex, entries } = message;
      return entries.flatMap((entry, i) =>
        entry.term === term
          ? [{ slot: `entry ${term}/${prevLogIndex + 1 + i}`, what: () => entryDigest(entry) }]
          : [],
      );
    }
    case 'requestVoteResponse':
      return message.voteGranted ? [{ slot: `vote ${message.term}`, what: () => self }] : [];
    default:
      return [];
  }
}

const digests = new WeakCache<LogEntry, string>();

export function entryDigest(entry: LogEntry): string {
  const digest = digests.get(entry) ?? computeShortDigest(encodeCanonical(entry));
  digests.set(entry, digest);
  return digest;
}
