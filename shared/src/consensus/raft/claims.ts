import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { LazyClaim, NodeId } from '../../core/index.js';
import { encodeCanonical } from '../../wire/index.js';
import type { LogEntry } from './log.js';
import type { RaftMessage } from './messages.js';

/** Length of an entry's digest in bytes, which is enough to distinguish entries. */
const digestBytes = 8;

/**
 * Extracts the claims that a correct Raft server never contradicts (Figure 2): a leader has one entry per
 * index in its term, and a voter has one vote per term. Entries from earlier terms are skipped, because the
 * sender did not create them.
 */
export function claims(message: RaftMessage, self: NodeId): readonly LazyClaim[] {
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
