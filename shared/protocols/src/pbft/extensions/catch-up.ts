/*
 * Lets a replica execute batches that committed without its votes, for example after it has left the view
 * alone. Nothing here sends a vote or changes a certificate, so view changes are unaffected.
 */

import type { NodeId } from '../../core/index.js';
import { computeBatchDigest } from '../digests.js';
import type {
  Batch,
  CommitMessage,
  CommitReportMessage,
  Digest,
  PrePrepareMessage,
  ProposalBody,
} from '../messages.js';
import {
  findBatchInSlot,
  getOrCreateSlot,
  getSortedSlots,
  isBetweenWatermarks,
  isCommitted,
  maxSlotsFilledPerStep,
} from '../slots.js';
import type { PbftState, SequenceSlot } from '../state.js';
import { getSlotStorageKey, isReplica, type PbftStepContext, persistValue, sendToReplica } from '../step.js';

/** Returns the proposal that this replica knows to have committed in the slot, in any view, or null. */
export function getCommittedProposal(state: PbftState, slot: SequenceSlot): ProposalBody | null {
  if (isCommitted(state, slot)) return slot.prepared?.prePrepare.body ?? null;
  return slot.executedProposal ?? slot.learned?.proposal ?? null;
}

/**
 * Learns a batch from the COMMITs of a view that this replica has left. A quorum of them shows that f + 1
 * correct replicas have prepared it, which is the paper's committed predicate (section 4.2).
 */
export function learnFromCommits(
  state: PbftState,
  slot: SequenceSlot,
  { view, sequence, digest }: CommitMessage,
): void {
  const matching = Object.values(slot.commits).filter((each) => each.view === view && each.digest === digest);
  if (matching.length >= state.group.quorum) learn(state, slot, { view, sequence, digest });
}

/**
 * Records the batches that replica `from` reports as committed. f + 1 reports of one digest include one from
 * a correct replica. A report counts once, for its authenticated sender, and never as a COMMIT.
 */
export function onCommitReport(
  { state }: PbftStepContext,
  from: NodeId,
  { proposals }: CommitReportMessage,
): void {
  if (!isReplica(state, from) || from === state.self) return;
  for (const proposal of proposals) {
    if (!isBetweenWatermarks(state, proposal.sequence)) continue;
    const slot = getOrCreateSlot(state, proposal.sequence);
    slot.reports[from] = proposal;
    const agreeing = Object.values(slot.reports).filter(({ digest }) => digest === proposal.digest);
    // Correct replicas may have committed it in different views. A Byzantine replica cannot raise the lowest.
    const view = Math.min(...agreeing.map((each) => each.view));
    if (agreeing.length > state.group.maxFaulty) learn(state, slot, { ...proposal, view });
  }
}

function learn(state: PbftState, slot: SequenceSlot, proposal: ProposalBody): void {
  if (getCommittedProposal(state, slot) !== null) return;
  const { digest } = proposal;
  const batch =
    slot.unaccepted?.digest === digest
      ? slot.unaccepted.batch
      : (findBatchInSlot(slot, digest) ?? findPendingBatch(state, digest));
  slot.learned = { proposal, batch, write: null };
  if (batch === null) state.lacksBatch = true;
}

/** Returns the oldest pending request as a batch, if that has this digest. It saves fetching the batch. */
function findPendingBatch({ waiting: [oldest], options }: PbftState, digest: Digest): Batch | null {
  if (!options.fastViewChanges || oldest === undefined) return null;
  return computeBatchDigest([oldest.request]) === digest ? [oldest.request] : null;
}

/**
 * Keeps the batch of a PRE-PREPARE for a view that this replica has left, in case it commits. Fetching it
 * afterwards can be too late, because the others discard it as soon as a checkpoint covers it.
 */
export function keepUnacceptedBatch(state: PbftState, { prePrepare, batch }: PrePrepareMessage): void {
  const { sequence, digest } = prePrepare.body;
  if (!isBetweenWatermarks(state, sequence) || computeBatchDigest(batch) !== digest) return;
  getOrCreateSlot(state, sequence).unaccepted = { digest, batch };
  fillLearnedSlots(state, digest, batch);
}

/** Reports to replica `to` the batches above sequence number `after` that are known to have committed. */
export function sendCommitReport(step: PbftStepContext, to: NodeId, after: number): void {
  const { state } = step;
  const proposals = getSortedSlots(state).flatMap((slot) =>
    slot.sequence > after ? (getCommittedProposal(state, slot) ?? []) : [],
  );
  if (proposals.length > 0) sendToReplica(step, to, { type: 'commitReport', proposals });
}

/** Returns the digests of the learned batches that this replica must fetch before it can execute them. */
export function getMissingLearnedDigests(state: PbftState): readonly Digest[] {
  return getSortedSlots(state).flatMap(({ sequence, learned }) =>
    sequence > state.lastSubmitted && learned?.batch === null ? [learned.proposal.digest] : [],
  );
}

/** Supplies a received batch, whose digest is `digest`, to the slots that have learned that digest. */
export function fillLearnedSlots(state: PbftState, digest: Digest, batch: Batch): void {
  for (const { learned } of getSortedSlots(state))
    if (learned?.proposal.digest === digest) learned.batch ??= batch;
}

/**
 * Persists the learned batches that are next in order. They are executed only once durable, so that a
 * restarted replica can execute them again even if too few others still report them.
 */
export function persistLearnedBatches(step: PbftStepContext): void {
  const { state } = step;
  const last = state.lastSubmitted + maxSlotsFilledPerStep;
  for (let sequence = state.lastSubmitted + 1; sequence <= last; sequence++) {
    const learned = state.slots[sequence]?.learned ?? null;
    if (learned === null || learned.batch === null) return;
    const { proposal, batch } = learned;
    learned.write ??= persistValue(step, getSlotStorageKey(state, 'learned', sequence), { proposal, batch });
  }
}
