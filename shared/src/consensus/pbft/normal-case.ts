import { type Epoch, type NodeId, note } from '../../core/index.js';
import { primaryOf } from './certificates.js';
import { batchDigest, nullDigest } from './digests.js';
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
import { getOrCreateSlot, isAccepted, isInWindow, isPrepared, matchingPrepares, slotsOf } from './slots.js';
import type { PbftState, PendingVote, Slot } from './state.js';
import {
  broadcast,
  createStatement,
  isPrimary,
  isReplica,
  persistValue,
  type Step,
  slotKey,
} from './step.js';

/**
 * At the primary, assigns sequence numbers to batches of pending requests, up to the high watermark and the
 * pipeline limit (section 4.2).
 */
export function proposeBatches(step: Step): void {
  const { state } = step;
  const { options, stable } = state;
  while (isPrimary(state) && state.isActive && isInWindow(state, state.nextSequence)) {
    const inFlight = state.nextSequence - 1 - Math.max(state.executed, stable.sequence);
    if (inFlight >= options.pipelineMax) return;
    const batch = nextBatch(step);
    if (batch.length === 0) return;
    const sequence = state.nextSequence;
    state.nextSequence += 1;
    const body: ProposalBody = { view: state.view, sequence, digest: batchDigest(batch) };
    const prePrepare = createStatement(state, 'pre-prepare', body);
    const slot = getOrCreateSlot(state, sequence);
    acceptPrePrepare(step, slot, prePrepare, batch);
    // Persist before sending, so that a primary that restarts in the same view cannot propose a different
    // batch.
    broadcast(step, { type: 'prePrepare', prePrepare, batch }, state.durability.lastWrite);
  }
}

function nextBatch(step: Step): Batch {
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
export function onPrePrepare(step: Step, { prePrepare, batch }: PrePrepareMessage): void {
  const { state } = step;
  const { view, sequence, digest } = prePrepare.body;
  const isOfPrimary = prePrepare.signer === primaryOf(state.group, view) && prePrepare.signer !== state.self;
  if (isOfPrimary && isOfNextView(state, view))
    return bufferEarlyPrePrepare(state, { type: 'prePrepare', prePrepare, batch });
  if (!state.isActive || view !== state.view || !isOfPrimary) return;
  if (!isInWindow(state, sequence)) return;
  const known = state.slots[sequence];
  if (known !== undefined && isAccepted(state, known)) {
    if (known.accepted?.body.digest !== digest) {
      note(step, 'conflicting-pre-prepare', { view, sequence, from: prePrepare.signer });
    } else if (known.batch === null && batchDigest(batch) === digest) acceptBatch(step, known, batch);
    return;
  }
  if (batchDigest(batch) !== digest)
    return note(step, 'wrong-digest', { view, sequence, from: prePrepare.signer });
  acceptPrePrepare(step, getOrCreateSlot(state, sequence), prePrepare, batch);
}

/**
 * Maximum number of pre-prepares buffered until their view's NEW-VIEW arrives. A primary sends at most one
 * pipeline of them before the backups respond.
 */
const maxEarlyPrePrepares = 8;

function isOfNextView({ view, isActive }: PbftState, of: Epoch): boolean {
  return of === (isActive ? view + 1 : view);
}

/**
 * Buffers a pre-prepare that arrives before its NEW-VIEW. If it were dropped, only status messages would
 * recover it. With f Byzantine replicas the next view change could start before that, repeatedly.
 */
function bufferEarlyPrePrepare(state: PbftState, message: PrePrepareMessage): void {
  const { view, sequence } = message.prePrepare.body;
  const ofView = state.early.filter(
    ({ prePrepare: { body } }) => body.view === view && body.sequence !== sequence,
  );
  state.early = [...ofView, message].slice(-maxEarlyPrePrepares);
}

/** Processes the pre-prepares that were buffered before their view started. */
export function processEarlyPrePrepares(step: Step): void {
  const { early } = step.state;
  step.state.early = [];
  for (const message of early) onPrePrepare(step, message);
}

/**
 * Accepts a pre-prepare for the current view. If its batch is missing, the replica sends no PREPARE until the
 * batch arrives.
 */
export function acceptPrePrepare(
  step: Step,
  slot: Slot,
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
    note(step, 'batch-missing', { view: state.view, sequence: slot.sequence });
  }
}

/**
 * Maximum number of batches stored per slot. To get a batch evicted, a Byzantine replica would have to
 * withhold its certificate for this many views.
 */
export const maxBatchesPerSlot = 5;

/**
 * Persists a batch unless the slot already has it, so that a later view that accepts it again only writes the
 * pre-prepare. The batch that prepared is never evicted.
 */
function storeBatch(step: Step, slot: Slot, digest: Digest, batch: Batch): void {
  const { storedBatches, prepared, sequence } = slot;
  const known = storedBatches.find((each) => each.digest === digest);
  const others = storedBatches.filter((each) => each !== known);
  if (known !== undefined || digest === nullDigest) {
    if (known !== undefined) slot.storedBatches = [...others, known];
    return;
  }
  let place = storedBatches.length;
  if (storedBatches.length >= maxBatchesPerSlot) {
    const oldest = others.findIndex((each) => each.digest !== prepared?.prePrepare.body.digest);
    place = others.splice(oldest, 1)[0]?.place ?? place;
  }
  slot.storedBatches = [...others, { digest, batch, place }];
  persistValue(step, slotKey(step.state, `batch-${place}`, sequence), { sequence, batch });
}

/**
 * Persists an accepted pre-prepare with its batch. A backup sends PREPARE only once the write is durable, so
 * that it cannot contradict itself after a restart.
 */
function acceptBatch(step: Step, slot: Slot, batch: Batch): void {
  const { state } = step;
  const { accepted } = slot;
  if (accepted === null) return;
  slot.batch = batch;
  storeBatch(step, slot, accepted.body.digest, batch);
  const write = persistValue(step, slotKey(state, 'accepted', slot.sequence), accepted);
  addPendingVote(step, { write, sequence: slot.sequence, view: accepted.body.view, what: 'accepted' });
  if (accepted.signer === state.self) return;
  slot.ownPrepare = createStatement(state, 'prepare', accepted.body);
  broadcast(step, { type: 'prepare', prepare: slot.ownPrepare }, write);
}

/**
 * Maximum number of slots that one received batch fills in a step. A step's changes go to disk in a single
 * write of limited size.
 */
const maxSlotsFilledPerStep = 16;

/** Handles a batch that this replica knew only by its digest. */
export function onBatch(step: Step, { batch }: BatchMessage): void {
  const digest = batchDigest(batch);
  const isWanted = (slot: Slot): boolean =>
    slot.batch === null && isAccepted(step.state, slot) && slot.accepted?.body.digest === digest;
  for (const slot of slotsOf(step.state).filter(isWanted).slice(0, maxSlotsFilledPerStep))
    acceptBatch(step, slot, batch);
}

/** Records a backup's PREPARE for the current view or a later one (section 4.2). */
export function onPrepare(step: Step, prepare: SignedPrepare): void {
  const { state } = step;
  const { signer, body } = prepare;
  const isOfBackup = isReplica(state, signer) && signer !== primaryOf(state.group, body.view);
  if (!isOfBackup || signer === state.self || body.view < state.view || !isInWindow(state, body.sequence))
    return;
  const slot = getOrCreateSlot(state, body.sequence);
  const before = slot.prepares[signer];
  if (before !== undefined && isSame(before.body, body)) return;
  if (before !== undefined && before.body.view > body.view) return;
  slot.prepares[signer] = prepare;
  markPreparedIfQuorum(step, slot);
}

export function onCommit(step: Step, from: NodeId, { view, sequence, digest }: CommitMessage): void {
  const { state } = step;
  if (!isReplica(state, from) || from === state.self) return;
  if (view < state.view || !isInWindow(state, sequence)) return;
  const { commits } = getOrCreateSlot(state, sequence);
  if ((commits[from]?.view ?? -1) > view) return;
  commits[from] = { view, digest };
}

/**
 * Marks the slot as prepared once it has a quorum (section 4.2). The certificate is persisted before COMMIT
 * is sent, because a view change must find every batch that may have committed.
 */
export function markPreparedIfQuorum(step: Step, slot: Slot): void {
  const { state } = step;
  const { accepted, batch, isAcceptedDurable } = slot;
  if (!isAccepted(state, slot) || isPrepared(state, slot)) return;
  if (accepted === null || batch === null || !isAcceptedDurable) return;
  const prepares = matchingPrepares(state, slot).slice(0, state.group.quorum - 1);
  if (prepares.length < state.group.quorum - 1) return;
  const certificate: PreparedCertificate = { prePrepare: accepted, prepares };
  slot.prepared = certificate;
  slot.preparedBatch = batch;
  slot.isPreparedDurable = false;
  const { view, sequence, digest } = accepted.body;
  const write = persistValue(step, slotKey(state, 'prepared', sequence), certificate);
  addPendingVote(step, { write, sequence, view, what: 'prepared' });
  broadcast(step, { type: 'commit', view, sequence, digest }, write);
}

/**
 * Handles the completion of a write and all earlier ones. This replica's own PREPARE and COMMIT votes that
 * depended on them now count.
 */
export function onPersisted(step: Step, write: number): void {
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

function countOwnVote(step: Step, slot: Slot, { view, what }: PendingVote): void {
  const { self } = step.state;
  if (what === 'accepted' && slot.accepted?.body.view === view && slot.batch !== null) {
    slot.isAcceptedDurable = true;
    if (slot.ownPrepare !== null) slot.prepares[self] = slot.ownPrepare;
    markPreparedIfQuorum(step, slot);
  } else if (what === 'prepared' && slot.prepared?.prePrepare.body.view === view) {
    slot.isPreparedDurable = true;
    slot.commits[self] = { view, digest: slot.prepared.prePrepare.body.digest };
  }
}

function addPendingVote(step: Step, made: PendingVote): void {
  step.state.durability.marks.push(made);
}

function isSame(a: ProposalBody, b: ProposalBody): boolean {
  return a.view === b.view && a.sequence === b.sequence && a.digest === b.digest;
}
