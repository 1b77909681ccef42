import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { LazyClaim, NodeId } from '../../core/index.js';
import { encodeCanonical } from '../../wire/index.js';
import type { LogEntry } from './log.js';
import type { RaftMessage } from './messages.js';

/** Length of an entry's digest in bytes, which is enough to distinguish entries. */
const digestBytes = 8;

/**
 * Returns the statements in a message that are used to detect equivocation: the entry that a leader has at
 * each index in its term, and the candidate that a server votes for in a term. A correct server never
 * contradicts these (Raft paper, Figure 2). Entries from earlier terms are skipped, because the sender did
 * not create them.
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

function entryDigest(entry: LogEntry): string {
  return bytesToHex(sha256(encodeCanonical(entry)).subarray(0, digestBytes));
}
