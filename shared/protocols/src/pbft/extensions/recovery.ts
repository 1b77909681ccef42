import * as v from 'valibot';
import { assert, type DiskContents } from '../../core/index.js';
import { recordOwnCheckpoint } from '../checkpoints.js';
import { computeBatchDigest, computeStateDigest } from '../digests.js';
import type { SignedPrePrepare } from '../messages.js';
import { maxBatchesPerSlot } from '../normal-case.js';
import {
  batchSchema,
  certificateSchema,
  newViewSchema,
  stableCheckpointSchema,
  stateMetaSchema,
  viewChangeSchema,
} from '../schemas.js';
import { findBatchInSlot, getOrCreateSlot, getSortedSlots, isBetweenWatermarks } from '../slots.js';
import type { PbftState, SequenceSlot, StoredBatch } from '../state.js';
import { prePrepareSchema, proposalBodySchema } from '../statement-schemas.js';
import {
  createUnsignedStatement,
  getSlotStorageKey,
  newViewStorageKey,
  type SlotStorageKeyPrefix,
  stableCheckpointStorageKey,
  viewStorageKey,
} from '../step.js';

const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const viewSchema = v.strictObject({ view: nonNegativeInteger, isActive: v.boolean() });
const newViewRecordSchema = v.nullable(
  v.strictObject({ newView: newViewSchema, viewChanges: v.array(viewChangeSchema) }),
);
const storedBatchSchema = v.strictObject({ sequence: nonNegativeInteger, batch: batchSchema });
const learnedBatchSchema = v.strictObject({ proposal: proposalBodySchema, batch: batchSchema });

const noStoredBatch = { sequence: 0, batch: [] };

/**
 * Restores a restarted replica's view and its accepted, prepared and learned batches from disk. Throws if the
 * disk contents are invalid. Commits are not persisted, so execution resumes from the last snapshot.
 */
export function recoverFromDisk(state: PbftState, disk: DiskContents): void {
  const { values } = disk;
  const stored = values[viewStorageKey];
  if (stored !== undefined) Object.assign(state, v.parse(viewSchema, stored));
  if (values[stableCheckpointStorageKey] !== undefined)
    state.stable = v.parse(stableCheckpointSchema, values[stableCheckpointStorageKey]);
  if (values[newViewStorageKey] !== undefined)
    state.newViewRecord = v.parse(newViewRecordSchema, values[newViewStorageKey]);
  recoverSnapshot(state, disk);
  const { low, high } = { low: state.stable.sequence, high: state.stable.sequence + state.options.window };
  for (let sequence = low + 1; sequence <= high; sequence++) recoverSlot(state, values, sequence);
  if (state.isActive) recoverView(state);
  const taken = getSortedSlots(state).filter(({ accepted }) => accepted?.body.view === state.view);
  state.nextSequence = (taken.at(-1)?.sequence ?? low) + 1;
}

function recoverSnapshot(state: PbftState, { snapshot }: DiskContents): void {
  if (snapshot === null) return;
  const meta = v.parse(stateMetaSchema, snapshot.meta);
  assert(snapshot.digest !== undefined, 'the runtime must supply the digest of a snapshot on disk');
  const digest = computeStateDigest(snapshot.digest, meta);
  state.snapshot = { meta, digest };
  state.lastSubmitted = meta.sequence;
  state.executed = meta.sequence;
  state.submittedIndex = meta.index;
  state.appliedIndex = meta.index;
  state.newest = [...meta.newest];
  recordOwnCheckpoint(state, { sequence: meta.sequence, digest });
}

function recoverSlot(state: PbftState, values: DiskContents['values'], sequence: number): void {
  const read = (what: SlotStorageKeyPrefix): unknown => values[getSlotStorageKey(state, what, sequence)];
  const kept: StoredBatch[] = [];
  for (let place = 0; place < maxBatchesPerSlot; place++) {
    const stored = read(`batch-${place}`);
    const { sequence: of, batch } = stored === undefined ? noStoredBatch : v.parse(storedBatchSchema, stored);
    if (of === sequence) kept.push({ digest: computeBatchDigest(batch), batch, place });
  }
  if (kept.length > 0) getOrCreateSlot(state, sequence).storedBatches = kept;
  const learned = read('learned') === undefined ? null : v.parse(learnedBatchSchema, read('learned'));
  if (learned?.proposal.sequence === sequence)
    getOrCreateSlot(state, sequence).learned = { ...learned, write: 0 };
  const accepted = read('accepted') === undefined ? null : v.parse(prePrepareSchema, read('accepted'));
  if (accepted !== null && accepted.body.sequence === sequence) {
    recoverAccepted(state, getOrCreateSlot(state, sequence), accepted);
  }
  const certificate = read('prepared') === undefined ? null : v.parse(certificateSchema, read('prepared'));
  if (certificate?.prePrepare.body.sequence !== sequence) return;
  const slot = getOrCreateSlot(state, sequence);
  const { view, digest } = certificate.prePrepare.body;
  slot.prepared = certificate;
  slot.isPreparedDurable = true;
  slot.commits[state.self] = { view, digest };
  slot.preparedBatch = findBatchInSlot(slot, digest);
  assert(slot.preparedBatch !== null, 'the batch of a persisted certificate is missing from disk');
}

function recoverAccepted(state: PbftState, slot: SequenceSlot, prePrepare: SignedPrePrepare): void {
  const batch = findBatchInSlot(slot, prePrepare.body.digest);
  assert(batch !== null, 'the batch of a persisted pre-prepare is missing from disk');
  slot.accepted = prePrepare;
  slot.batch = batch;
  slot.isAcceptedDurable = true;
  if (prePrepare.signer === state.self) return;
  slot.ownPrepare = createUnsignedStatement(state, 'prepare', prePrepare.body);
  slot.prepares[state.self] = slot.ownPrepare;
}

/**
 * Restores pre-prepares from the NEW-VIEW message on disk. A pre-prepare whose batch had not arrived before
 * the restart is stored nowhere else.
 */
function recoverView(state: PbftState): void {
  for (const prePrepare of state.newViewRecord?.newView.body.prePrepares ?? []) {
    const { sequence, view } = prePrepare.body;
    if (!isBetweenWatermarks(state, sequence)) continue;
    const slot = getOrCreateSlot(state, sequence);
    if (slot.accepted?.body.view === view) continue;
    slot.accepted = prePrepare;
    slot.batch = null;
    slot.isAcceptedDurable = false;
    slot.ownPrepare = null;
  }
}
