import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { type LazyClaim, type NodeId, WeakCache } from '../core/index.js';
import { encodeCanonical } from '../encoding/index.js';
import type { LogEntry } from './log.js';
import type { RaftMessage } from './messages.js';

/** Length of an entry's digest in bytes, which is enough to distinguish entries. */
const digestBytes = 8;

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
  const digest = digests.get(entry) ?? bytesToHex(sha256(encodeCanonical(entry)).subarray(0, digestBytes));
  digests.set(entry, digest);
  return digest;
}
