import { isRuleDisabled, type NodeId } from '../core/index.js';
import { nullRequestDigest } from './digests.js';
import {
  type Batch,
  type Digest,
  nullRequestBatch,
  type SequenceNumber,
  type SignedPrepare,
} from './messages.js';
import { getPrimaryForView } from './replica-group.js';
import type { PbftReason } from './rules.js';
import type { PbftState, SequenceSlot } from './state.js';

/**
 * Maximum number of sequence numbers for which a received batch is stored at once. One batch may be assigned
 * to many sequence numbers, and storing all copies could exceed the size limit of a disk write.
 */
export const maxSlotsFilledPerStep = 16;

/**
 * Returns whether a sequence number lies between the watermarks: h < n <= h + L (section 4.2). The limit
 * prevents a faulty primary from exhausting the sequence numbers.
 */
export function isBetweenWatermarks({ stable, options }: PbftState, sequence: SequenceNumber): boolean {
  return sequence > stable.sequence && sequence <= stable.sequence + options.window;
}

/** Returns which watermark excludes a sequence number that is not between them. */
export function outsideWatermarks({ stable, options }: PbftState, sequence: SequenceNumber): PbftReason {
  return sequence <= stable.sequence
    ? { code: 'below-watermark', sequence, low: stable.sequence }
    : { code: 'above-watermark', sequence, high: stable.sequence + options.window };
}

/**
 * Returns the replica's state for one sequence number (its slot), creating it if necessary. The number must
 * be between the watermarks.
 */
export function getOrCreateSlot(state: PbftState, sequence: SequenceNumber): SequenceSlot {
  const known = state.slots[sequence];
  if (known !== undefined) return known;
  const slot: SequenceSlot = {
    sequence,
    accepted: null,
    batch: null,
    ownPrepare: null,
    isAcceptedDurable: false,
    prepares: {},
    commits: {},
    prepared: null,
    preparedBatch: null,
    isPreparedDurable: false,
    storedBatches: [],
    reports: {},
    learned: null,
    unaccepted: null,
    executedProposal: null,
  };
  state.slots[sequence] = slot;
  return slot;
}

/** Returns all slots in sequence number order. */
export function getSortedSlots(state: PbftState): readonly SequenceSlot[] {
  return Object.values(state.slots);
}

/** Returns whether the slot has an accepted pre-prepare from the current view. */
export function hasAcceptedPrePrepare(state: PbftState, slot: SequenceSlot): boolean {
  return slot.accepted?.body.view === state.view && state.isActive;
}

/** Returns the backups' prepares that match the slot's accepted pre-prepare, in replica order. */
export function getMatchingPrepares(
  state: PbftState,
  { accepted, prepares }: SequenceSlot,
): readonly SignedPrepare[] {
  if (accepted === null) return [];
  const { view, digest } = accepted.body;
  const primary = getPrimaryForView(state.group, view);
  return state.group.replicas.flatMap((replica) => {
    const prepare = prepares[replica];
    if (prepare === undefined || replica === primary) return [];
    return prepare.body.view === view && prepare.body.digest === digest ? [prepare] : [];
  });
}

/**
 * Returns whether the slot has prepared in the current view: it has a pre-prepare and enough matching
 * prepares to form a quorum (section 4.2).
 */
export function isPrepared(state: PbftState, slot: SequenceSlot): boolean {
  return state.isActive && slot.prepared?.prePrepare.body.view === state.view;
}

/** Returns the replicas whose COMMIT matches the slot's prepared certificate. */
export function getMatchingCommits(state: PbftState, { prepared, commits }: SequenceSlot): readonly NodeId[] {
  if (prepared === null) return [];
  const { view, digest } = prepared.prePrepare.body;
  return state.group.replicas.filter((replica) => {
    const commit = commits[replica];
    return commit !== undefined && commit.view === view && commit.digest === digest;
  });
}

/**
 * The paper's committed-local predicate (section 4.2): the slot has prepared and has a quorum of matching
 * commits. The certificate must also be durable, so that every executed batch can be recovered after a crash.
 */
export function isCommitted(state: PbftState, slot: SequenceSlot): boolean {
  return (
    isPrepared(state, slot) &&
    slot.isPreparedDurable &&
    (getMatchingCommits(state, slot).length >= state.group.quorum || isRuleDisabled(state, 'commit-phase'))
  );
}

/**
 * Returns how far one sequence number has progressed in the current view: 0 unknown, 1 pre-prepared, 2
 * prepared, 3 committed.
 */
export function getSlotPhase(state: PbftState, slot: SequenceSlot | undefined): 0 | 1 | 2 | 3 {
  if (slot === undefined || !hasAcceptedPrePrepare(state, slot) || slot.batch === null) return 0;
  if (!isPrepared(state, slot)) return 1;
  return isCommitted(state, slot) ? 3 : 2;
}

/**
 * Returns the batch with this digest from the state kept for one sequence number (`slot`), or null if it is
 * not there.
 */
export function findBatchInSlot(slot: SequenceSlot, digest: Digest): Batch | null {
  return digest === nullRequestDigest ? nullRequestBatch : findStoredBatch(slot, digest);
}

/** Returns the slot's accepted or learned batch with this digest, or null. */
export function findStoredBatch({ storedBatches, learned }: SequenceSlot, digest: Digest): Batch | null {
  if (learned?.proposal.digest === digest && learned.batch !== null) return learned.batch;
  return storedBatches.find((each) => each.digest === digest)?.batch ?? null;
}
