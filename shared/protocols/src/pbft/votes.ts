/* Compares PREPAREs and COMMITs with the accepted PRE-PREPARE, and says how they count. Nothing here changes a slot. */

import { isRuleDisabled } from '../core/index.js';
import { shortenDigest } from './digests.js';
import type { ProposalBody, SignedPrePrepare } from './messages.js';
import type { PbftReason } from './rules.js';
import {
  getMatchingCommits,
  getMatchingPrepares,
  hasAcceptedPrePrepare,
  isCommitted,
  isPrepared,
} from './slots.js';
import type { PbftState, SequenceSlot } from './state.js';

/** Returns whether a vote repeats its sender's previous one for the same sequence number. */
export function isSameVote(before: Omit<ProposalBody, 'sequence'> | undefined, vote: ProposalBody): boolean {
  return before?.view === vote.view && before.digest === vote.digest;
}

/** Returns why a vote for the current view or a later one does not count, or null if it matches the PRE-PREPARE. */
export function findWhyUncounted(
  state: PbftState,
  slot: SequenceSlot,
  vote: ProposalBody,
  mismatchCode: 'prepare-mismatch' | 'commit-mismatch',
): PbftReason | null {
  const { view, sequence, digest } = vote;
  const { accepted } = slot;
  if (accepted?.body.view !== view || !hasAcceptedPrePrepare(state, slot))
    return { code: 'early-vote', view, sequence };
  return digest === accepted.body.digest ? null : { code: mismatchCode, ...describeMismatch(vote, accepted) };
}

export function describeMismatch(
  { sequence, digest }: ProposalBody,
  accepted: SignedPrePrepare,
): { readonly sequence: number; readonly digest: string; readonly accepted: string } {
  return { sequence, digest: shortenDigest(digest), accepted: shortenDigest(accepted.body.digest) };
}

/** Returns what a slot with an accepted PRE-PREPARE still lacks to be prepared. */
export function describeMissingPrepares(state: PbftState, slot: SequenceSlot): PbftReason {
  if (!slot.isAcceptedDurable) return { code: 'own-vote-unsaved' };
  return {
    code: 'few-prepares',
    count: 1 + getMatchingPrepares(state, slot).length,
    needed: state.group.quorum,
  };
}

/** Returns what a slot with an accepted PRE-PREPARE still lacks to be committed. */
export function describeMissingCommits(state: PbftState, slot: SequenceSlot): PbftReason {
  if (!isPrepared(state, slot)) return { code: 'not-prepared' };
  if (!slot.isPreparedDurable) return { code: 'own-vote-unsaved' };
  return { code: 'few-commits', count: getMatchingCommits(state, slot).length, needed: state.group.quorum };
}

/** Returns the votes that have committed the slot, or null if it has not committed. */
export function describeIfCommitted(state: PbftState, slot: SequenceSlot): PbftReason | null {
  if (slot.prepared === null || !isCommitted(state, slot)) return null;
  const { sequence, digest } = slot.prepared.prePrepare.body;
  if (isRuleDisabled(state, 'commit-phase'))
    return { code: 'commit-skipped', sequence, digest: shortenDigest(digest) };
  return {
    code: 'committed',
    sequence,
    digest: shortenDigest(digest),
    count: getMatchingCommits(state, slot).length,
  };
}
