import { addTraceNote, type Epoch, isRuleDisabled, type NodeId } from '../core/index.js';
import { computeBatchDigest, nullRequestDigest, shortenDigest } from './digests.js';
import { fillLearnedSlots, keepUnacceptedBatch, learnFromCommits } from './extensions/catch-up.js';
import type {
  Batch,
  BatchMessage,
  CommitMessage,
  Digest,
  PrePrepareMessage,
  PreparedCertificate,
  ProposalBody,
  SignedPrePrepare,
  SignedPrepare,
} from './messages.js';
import { getPrimaryForView } from './replica-group.js';
import type { PbftReason } from './rules.js';
import {
  getMatchingPrepares,
  getOrCreateSlot,
  getSortedSlots,
  hasAcceptedPrePrepare,
  isBetweenWatermarks,
  isCommitted,
  isPrepared,
  maxSlotsFilledPerStep,
  outsideWatermarks,
} from './slots.js';
import type { PbftState, SequenceSlot, VoteAwaitingDiskWrite } from './state.js';
import {
  broadcast,
  createUnsignedStatement,
  explain,
  getSlotStorageKey,
  isPrimary,
  isReplica,
  type PbftStepContext,
  persistValue,
} from './step.js';
import {
  describeIfCommitted,
  describeMismatch,
  describeMissingCommits,
  describeMissingPrepares,
  findWhyUncounted,
  isSameVote,
} from './votes.js';

/**
 * Makes the primary propose its pending requests in batches (section 4.2). It stops at the high watermark, or
 * when too many batches are in progress.
 */
export function proposeBatches(step: PbftStepContext): void {
  const { state } = step;
  const { options, stable } = state;
  while (isPrimary(state) && state.isActive && isBetweenWatermarks(state, state.nextSequence)) {
    const inFlight = state.nextSequence - 1 - Math.max(state.executed, stable.sequence);
    if (inFlight >= options.pipelineMax) return;
    const batch = nextBatch(step);
    if (batch.length === 0) return;
    const sequence = state.nextSequence;
    state.nextSequence += 1;
    const body: ProposalBody = { view: state.view, sequence, digest: computeBatchDigest(batch) };
    const prePrepare = createUnsignedStatement(state, 'pre-prepare', body);
    const slot = getOrCreateSlot(state, sequence);
    acceptPrePrepare(step, slot, prePrepare, batch);
    // Persist before sending, so that a primary that restarts in the same view cannot propose a different
    // batch.
    broadcast(step, { type: 'prePrepare', prePrepare, batch }, state.durability.lastWrite);
    explain(step, { code: 'proposed', sequence, digest: shortenDigest(body.digest) });
  }
}

function nextBatch(step: PbftStepContext): Batch {
  const { waiting, options } = step.state;
  const batch: Batch[number][] = [];
  let bytes = 0;
  for (const each of waiting) {
    if (each.isProposed) continue;
    bytes += each.bytes;
    if (batch.length > 0 && bytes > options.bytesPerBatchMax) break;
    each.isProposed = true;
    batch.push(each.request);
    if (batch.length >= options.requestsPerBatchMax) break;
  }
  return batch;
}

/**
 * Accepts a PRE-PREPARE if it meets the conditions of section 4.2. Any replica may forward it, because the
 * primary has signed it.
 */
export function onPrePrepare(step: PbftStepContext, { prePrepare, batch }: PrePrepareMessage): PbftReason {
  const { state } = step;
  const { signer, body } = prePrepare;
  const { view, sequence, digest } = body;
  const primary = getPrimaryForView(state.group, view);
  if (signer !== primary) return { code: 'not-from-primary', view, signer, primary };
  if (signer === state.self) return { code: 'own-message' };
  if (isOfNextView(state, view))
    return bufferEarlyPrePrepare(state, { type: 'prePrepare', prePrepare, batch });
  if (view < state.view && !state.isActive)
    keepUnacceptedBatch(state, { type: 'prePrepare', prePrepare, batch });
  if (view !== state.view)
    return { code: view < state.view ? 'old-view' : 'future-view', view, ownView: state.view };
  if (!isBetweenWatermarks(state, sequence)) return outsideWatermarks(state, sequence);
  const known = state.slots[sequence];
  if (known?.accepted && hasAcceptedPrePrepare(state, known)) {
    if (known.accepted.body.digest !== digest) {
      addTraceNote(step, 'conflicting-pre-prepare', { view, sequence, from: prePrepare.signer });
      return { code: 'conflicting-pre-prepare', ...describeMismatch(body, known.accepted) };
    }
    if (known.batch !== null || computeBatchDigest(batch) !== digest)
      return { code: 'repeated-pre-prepare', sequence };
    acceptBatch(step, known, batch);
    return { code: 'batch-received', digest: shortenDigest(digest) };
  }
  if (computeBatchDigest(batch) !== digest) {
    addTraceNote(step, 'wrong-digest', { view, sequence, from: signer });
    return { code: 'wrong-digest', sequence };
  }
  acceptPrePrepare(step, getOrCreateSlot(state, sequence), prePrepare, batch);
  return { code: 'pre-prepared', sequence, digest: shortenDigest(digest) };
}

/**
 * Maximum number of pre-prepares buffered until their view's NEW-VIEW arrives. Few are needed, because a
 * primary limits how many batches it proposes before the backups respond.
 */
const maxEarlyPrePrepares = 8;

function isOfNextView({ view, isActive }: PbftState, of: Epoch): boolean {
  return of === (isActive ? view + 1 : view);
}

/**
 * Buffers a pre-prepare that arrives before the NEW-VIEW of its view. Dropping it would mean waiting for a
 * retransmission, which can take long enough for the new view to time out.
 */
function bufferEarlyPrePrepare(state: PbftState, message: PrePrepareMessage): PbftReason {
  const { view, sequence } = message.prePrepare.body;
  const ofView = state.early.filter(
    ({ prePrepare: { body } }) => body.view === view && body.sequence !== sequence,
  );
  state.early = [...ofView, message].slice(-maxEarlyPrePrepares);
  return { code: 'early-pre-prepare', view };
}

/** Processes the pre-prepares that were buffered before their view started. */
export function processEarlyPrePrepares(step: PbftStepContext): void {
  const { early } = step.state;
  step.state.early = [];
  for (const message of early) {
    const reason = onPrePrepare(step, message);
    // The other reasons would seem to be about the message that started the view.
    if (reason.code === 'pre-prepared') explain(step, reason);
  }
}

/**
 * Accepts a pre-prepare for the current view. If its batch is missing, the replica sends no PREPARE until the
 * batch arrives.
 */
export function acceptPrePrepare(
  step: PbftStepContext,
  slot: SequenceSlot,
  prePrepare: SignedPrePrepare,
  batch: Batch | null,
): void {
  const { state } = step;
  slot.accepted = prePrepare;
  slot.batch = null;
  slot.ownPrepare = null;
  slot.isAcceptedDurable = false;
  if (batch !== null) acceptBatch(step, slot, batch);
  else {
    state.lacksBatch = true;
    addTraceNote(step, 'batch-missing', { view: state.view, sequence: slot.sequence });
  }
}

/**
 * Maximum number of batches stored for one sequence number. Each view can add a different batch, and a later
 * view change may need any of them.
 */
export const maxBatchesPerSlot = 5;

/**
 * Writes a batch to disk for one sequence number, unless it is already stored. If too many are stored, an old
 * batch is evicted, but never the one that prepared.
 */
export function storeBatch(step: PbftStepContext, slot: SequenceSlot, digest: Digest, batch: Batch): void {
  const { storedBatches, prepared, sequence } = slot;
  const known = storedBatches.find((each) => each.digest === digest);
  const others = storedBatches.filter((each) => each !== known);
  if (known !== undefined || digest === nullRequestDigest) {
    if (known !== undefined) slot.storedBatches = [...others, known];
    return;
  }
  let place = storedBatches.length;
  if (storedBatches.length >= maxBatchesPerSlot) {
    const oldest = others.findIndex((each) => each.digest !== prepared?.prePrepare.body.digest);
    place = others.splice(oldest, 1)[0]?.place ?? place;
  }
  slot.storedBatches = [...others, { digest, batch, place }];
  persistValue(step, getSlotStorageKey(step.state, `batch-${place}`, sequence), { sequence, batch });
}

/**
 * Persists an accepted pre-prepare with its batch. A backup sends PREPARE only once the write is durable, so
 * that it cannot contradict itself after a restart.
 */
function acceptBatch(step: PbftStepContext, slot: SequenceSlot, batch: Batch): void {
  const { state } = step;
  const { accepted } = slot;
  if (accepted === null) return;
  slot.batch = batch;
  storeBatch(step, slot, accepted.body.digest, batch);
  const write = persistValue(step, getSlotStorageKey(state, 'accepted', slot.sequence), accepted);
  addPendingVote(step, { write, sequence: slot.sequence, view: accepted.body.view, what: 'accepted' });
  if (accepted.signer === state.self) return;
  slot.ownPrepare = createUnsignedStatement(state, 'prepare', accepted.body);
  broadcast(step, { type: 'prepare', prepare: slot.ownPrepare }, write);
}

/** Handles a batch that this replica knew only by its digest. */
export function onBatch(step: PbftStepContext, { batch }: BatchMessage): PbftReason {
  const digest = computeBatchDigest(batch);
  fillLearnedSlots(step.state, digest, batch);
  const isWanted = (slot: SequenceSlot): boolean =>
    slot.batch === null && hasAcceptedPrePrepare(step.state, slot) && slot.accepted?.body.digest === digest;
  for (const slot of getSortedSlots(step.state).filter(isWanted).slice(0, maxSlotsFilledPerStep))
    acceptBatch(step, slot, batch);
  return { code: 'batch-received', digest: shortenDigest(digest) };
}

/** Records a backup's PREPARE for the current view or a later one (section 4.2). */
export function onPrepare(step: PbftStepContext, prepare: SignedPrepare): PbftReason {
  const { state } = step;
  const { signer, body } = prepare;
  const { view, sequence } = body;
  if (!isReplica(state, signer)) return { code: 'not-permitted' };
  if (signer === state.self) return { code: 'own-message' };
  if (signer === getPrimaryForView(state.group, view))
    return { code: 'prepare-from-primary', view, primary: signer };
  if (view < state.view) return { code: 'old-view', view, ownView: state.view };
  if (!isBetweenWatermarks(state, sequence)) return outsideWatermarks(state, sequence);
  const slot = getOrCreateSlot(state, sequence);
  const before = slot.prepares[signer]?.body;
  if (before !== undefined && before.view > view)
    return { code: 'superseded-vote', view, laterView: before.view };
  const isRepeated = isSameVote(before, body);
  if (!isRepeated) slot.prepares[signer] = prepare;
  const uncounted = findWhyUncounted(state, slot, body, 'prepare-mismatch');
  if (uncounted !== null) return uncounted;
  if (isRepeated) return { code: 'repeated-vote' };
  if (isPrepared(state, slot)) return { code: 'late-prepare' };
  return markPreparedIfQuorum(step, slot) ?? describeMissingPrepares(state, slot);
}

/** Records a COMMIT for its authenticated sender, even if it is for a view that this replica has left. */
export function onCommit(step: PbftStepContext, from: NodeId, message: CommitMessage): PbftReason {
  const { state } = step;
  const { view, sequence, digest } = message;
  if (!isReplica(state, from) || from === state.self) return { code: 'not-permitted' };
  if (!isBetweenWatermarks(state, sequence)) return outsideWatermarks(state, sequence);
  const slot = getOrCreateSlot(state, sequence);
  const { commits } = slot;
  const before = commits[from];
  if (before !== undefined && before.view > view)
    return { code: 'superseded-vote', view, laterView: before.view };
  const wasCommitted = isCommitted(state, slot);
  commits[from] = { view, digest };
  if (view < state.view) return learnFromCommits(state, slot, message);
  const uncounted = findWhyUncounted(state, slot, message, 'commit-mismatch');
  if (uncounted !== null) return uncounted;
  if (isSameVote(before, message)) return { code: 'repeated-vote' };
  if (wasCommitted) return { code: 'late-commit' };
  const committed = describeIfCommitted(state, slot);
  if (committed === null) return describeMissingCommits(state, slot);
  const next = state.lastSubmitted + 1;
  if (sequence > next) explain(step, { code: 'earlier-first', sequence, next });
  return committed;
}

/**
 * Marks the slot as prepared once it has a quorum (section 4.2), and returns null otherwise. The certificate is
 * persisted before COMMIT is sent, because a view change must find every batch that may have committed.
 */
export function markPreparedIfQuorum(step: PbftStepContext, slot: SequenceSlot): PbftReason | null {
  const { state } = step;
  const { accepted, batch, isAcceptedDurable } = slot;
  if (!hasAcceptedPrePrepare(state, slot) || isPrepared(state, slot)) return null;
  if (accepted === null || batch === null || !isAcceptedDurable) return null;
  const prepares = getMatchingPrepares(state, slot).slice(0, state.group.quorum - 1);
  if (prepares.length < state.group.quorum - 1) return null;
  const certificate: PreparedCertificate = { prePrepare: accepted, prepares };
  slot.prepared = certificate;
  slot.preparedBatch = batch;
  slot.isPreparedDurable = false;
  const { view, sequence, digest } = accepted.body;
  const write = persistValue(step, getSlotStorageKey(state, 'prepared', sequence), certificate);
  addPendingVote(step, { write, sequence, view, what: 'prepared' });
  if (!isRuleDisabled(state, 'commit-phase'))
    broadcast(step, { type: 'commit', view, sequence, digest }, write);
  return { code: 'prepared', sequence, digest: shortenDigest(digest), count: 1 + prepares.length };
}

/**
 * Handles a completed disk write. This replica's own PREPARE and COMMIT votes count only once they are on
 * disk, so it now counts those that were waiting.
 */
export function onPersisted(step: PbftStepContext, write: number): void {
  const { state } = step;
  const { durability } = state;
  durability.durableWrite = write;
  let done = 0;
  for (const each of durability.marks) {
    if (each.write > write) break;
    done += 1;
    const slot = state.slots[each.sequence];
    if (slot !== undefined) countOwnVote(step, slot, each);
  }
  durability.marks.splice(0, done);
}

function countOwnVote(
  step: PbftStepContext,
  slot: SequenceSlot,
  { view, what }: VoteAwaitingDiskWrite,
): void {
  const { self } = step.state;
  if (what === 'accepted' && slot.accepted?.body.view === view && slot.batch !== null) {
    slot.isAcceptedDurable = true;
    if (slot.ownPrepare !== null) slot.prepares[self] = slot.ownPrepare;
    explain(step, markPreparedIfQuorum(step, slot));
  } else if (what === 'prepared' && slot.prepared?.prePrepare.body.view === view) {
    slot.isPreparedDurable = true;
    slot.commits[self] = { view, digest: slot.prepared.prePrepare.body.digest };
    explain(step, describeIfCommitted(step.state, slot));
  }
}

function addPendingVote(step: PbftStepContext, made: VoteAwaitingDiskWrite): void {
  step.state.durability.marks.push(made);
}
