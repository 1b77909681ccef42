import { addTraceNote, type Epoch, isRuleDisabled, type NodeId } from '../core/index.js';
import { markCheckpointStable } from './checkpoints.js';
import { computeBatchDigest, computeViewChangeDigest, nullRequestDigest, shortenDigest } from './digests.js';
import type {
  Batch,
  Digest,
  PreparedCertificate,
  ProposalBody,
  SignedNewView,
  SignedViewChange,
  StableCheckpoint,
} from './messages.js';
import { acceptPrePrepare, maxBatchesPerSlot, processEarlyPrePrepares, storeBatch } from './normal-case.js';
import { getPrimaryForView, type ReplicaGroup } from './replica-group.js';
import { resubmitPendingRequests } from './requests.js';
import type { PbftReason } from './rules.js';
import {
  findBatchInSlot,
  getOrCreateSlot,
  getSortedSlots,
  isBetweenWatermarks,
  maxSlotsFilledPerStep,
} from './slots.js';
import { initialCheckpoint, type NewViewRecord, type PbftState } from './state.js';
import {
  broadcast,
  createUnsignedStatement,
  explain,
  explainView,
  isPrimary,
  type PbftStepContext,
  persistView,
  viewTimerName,
} from './step.js';

/**
 * The contents that a valid NEW-VIEW must have (section 4.4). Every replica computes them from the
 * VIEW-CHANGE messages instead of trusting the primary.
 */
export type NewViewContents = {
  /** The latest stable checkpoint in any of the VIEW-CHANGE messages (min-s in the PBFT paper). */
  readonly stable: StableCheckpoint;
  /**
   * The proposals that the new view starts with. For each sequence number up to the highest prepared one,
   * this is the batch that prepared in the highest view, or a no-op if none did.
   */
  readonly proposals: readonly ProposalBody[];
};

/**
 * Computes the pre-prepares of a new view (the paper's O) from its VIEW-CHANGE messages (section 4.4). The
 * new primary and every backup run the same computation.
 */
export function computeNewViewContents(
  view: Epoch,
  viewChanges: readonly SignedViewChange[],
): NewViewContents {
  let stable = initialCheckpoint;
  for (const { body } of viewChanges) if (body.stable.sequence > stable.sequence) stable = body.stable;
  const newest = findNewestCertificates(viewChanges);
  const last = Math.max(0, ...newest.keys());
  const proposals: ProposalBody[] = [];
  for (let sequence = stable.sequence + 1; sequence <= last; sequence++) {
    const digest = newest.get(sequence)?.prePrepare.body.digest ?? nullRequestDigest;
    proposals.push({ view, sequence, digest });
  }
  return { stable, proposals };
}

/** Returns, for each sequence number, the certificate from the highest view. */
function findNewestCertificates(viewChanges: readonly SignedViewChange[]): Map<number, PreparedCertificate> {
  const newest = new Map<number, PreparedCertificate>();
  for (const certificate of viewChanges.flatMap(({ body }) => body.prepared)) {
    const { sequence, view: preparedIn } = certificate.prePrepare.body;
    const known = newest.get(sequence)?.prePrepare.body.view ?? -1;
    if (preparedIn > known) newest.set(sequence, certificate);
  }
  return newest;
}

/**
 * Enters the pending view and broadcasts NEW-VIEW, if this replica is its primary and has a quorum of
 * VIEW-CHANGE messages. Returns null otherwise.
 */
export function sendNewViewIfReady(step: PbftStepContext): PbftReason | null {
  const { state } = step;
  const { view, group, self } = state;
  if (state.isActive || !isPrimary(state)) return null;
  const all = selectViewChanges(state).usable;
  if (all.length < group.quorum || all[0]?.signer !== self) return null;
  const viewChanges = all.slice(0, group.quorum);
  const newView = createUnsignedStatement(state, 'new-view', {
    view,
    viewChanges: viewChanges.map((each) => [each.signer, computeViewChangeDigest(each)] as const),
    prePrepares: computeNewViewContents(view, viewChanges).proposals.map((body) =>
      createUnsignedStatement(state, 'pre-prepare', body),
    ),
  });
  enterView(step, { newView, viewChanges });
  // Persist the NEW-VIEW before sending it. Otherwise a restarted primary could start the same view again
  // from a different V.
  const after = state.durability.lastWrite;
  for (const viewChange of viewChanges) broadcast(step, { type: 'viewChange', viewChange }, after);
  broadcast(step, { type: 'newView', newView }, after);
  return {
    code: 'new-view-sent',
    view,
    count: viewChanges.length,
    proposals: newView.body.prePrepares.length,
  };
}

/**
 * Returns the VIEW-CHANGE messages from which the primary may start the pending view, and the proposals whose
 * batches it must fetch before it may use the others.
 *
 * A Byzantine replica can withhold a certificate until every correct replica has evicted its batch, and a view
 * that proposed that batch could never commit. The journal version's primary also waits for the batch.
 */
function selectViewChanges(state: PbftState): { usable: SignedViewChange[]; missing: ProposalBody[] } {
  const { view, group, self } = state;
  const others = group.replicas.filter((replica) => replica !== self);
  let usable = [self, ...others].flatMap((replica) => viewChangeFor(state, replica, view) ?? []);
  const missing: ProposalBody[] = [];
  for (;;) {
    const lost = [...findNewestCertificates(usable.slice(0, group.quorum)).values()].filter(
      ({ prePrepare }) => mayBeEvicted(state, prePrepare.body),
    );
    if (lost.length === 0) return { usable, missing };
    missing.push(...lost.map(({ prePrepare }) => prePrepare.body));
    usable = usable.filter(({ body }) => !body.prepared.some((each) => lost.includes(each)));
  }
}

/** Returns whether this replica lacks a batch that is old enough for the other replicas to have evicted it. */
function mayBeEvicted(state: PbftState, { view, sequence, digest }: ProposalBody): boolean {
  if (state.view - view < maxBatchesPerSlot || !isBetweenWatermarks(state, sequence)) return false;
  const slot = state.slots[sequence];
  return slot === undefined ? digest !== nullRequestDigest : findBatchInSlot(slot, digest) === null;
}

function getProposalsMissingForNewView(state: PbftState): readonly ProposalBody[] {
  return state.isActive || !isPrimary(state) ? [] : selectViewChanges(state).missing;
}

/** Stores a fetched batch if the primary needs it to start the pending view. */
export function onBatchForNewView(step: PbftStepContext, batch: Batch): void {
  const missing = getProposalsMissingForNewView(step.state);
  if (missing.length === 0) return;
  const digest = computeBatchDigest(batch);
  for (const { sequence } of missing.filter((each) => each.digest === digest).slice(0, maxSlotsFilledPerStep))
    storeBatch(step, getOrCreateSlot(step.state, sequence), digest, batch);
  explain(step, sendNewViewIfReady(step));
}

/** Returns a replica's VIEW-CHANGE for exactly this view, or null if there is none. */
function viewChangeFor(state: PbftState, replica: NodeId, view: Epoch): SignedViewChange | null {
  const known = state.viewChanges[replica];
  if (known?.latest.body.view === view) return known.latest;
  return known?.earlier?.body.view === view ? known.earlier : null;
}

/**
 * Validates a NEW-VIEW at a backup, and enters the view if its pre-prepares are exactly those that follow
 * from its view changes (section 4.4).
 */
export function onNewView(step: PbftStepContext, from: NodeId, newView: SignedNewView): PbftReason {
  const { state } = step;
  const { signer, body } = newView;
  const { view } = body;
  const isAwaited = view > state.view || (view === state.view && !state.isActive);
  if (!isAwaited || view === 0) return { code: 'view-started', view, ownView: state.view };
  const primary = getPrimaryForView(state.group, view);
  if (signer !== primary) return { code: 'not-from-primary', view, signer, primary };
  if (signer === state.self) return { code: 'own-message' };
  const viewChanges = resolveViewChanges(state, from, newView);
  if (!Array.isArray(viewChanges)) {
    addTraceNote(step, 'new-view-incomplete', { view, from: signer });
    return { code: 'new-view-incomplete', view, signer: viewChanges.missing };
  }
  const fault = findNewViewFault(state.group, newView, viewChanges);
  if (fault !== null && isRuleDisabled(state, 'check-new-view') && isWellFormed(newView)) {
    enterView(step, { newView, viewChanges });
    return { code: 'new-view-unchecked', view };
  }
  if (fault !== null) {
    addTraceNote(step, 'new-view-refused', { view, from: signer });
    return fault;
  }
  enterView(step, { newView, viewChanges });
  return { code: 'new-view-accepted', view, count: viewChanges.length, proposals: body.prePrepares.length };
}

/**
 * Looks up the VIEW-CHANGE messages that a NEW-VIEW references, first among those that its sender (`from`)
 * has forwarded. If one of them has not been received, it returns that message's signer.
 */
function resolveViewChanges(
  state: PbftState,
  from: NodeId,
  { body }: SignedNewView,
): SignedViewChange[] | { readonly missing: NodeId } {
  const named: SignedViewChange[] = [];
  for (const [signer, digest] of body.viewChanges) {
    const { latest = null, earlier = null } = state.viewChanges[signer] ?? {};
    const forwarded = state.viewChangesBySender[from]?.find((each) => each.signer === signer);
    const viewChange = [forwarded, latest, earlier].find(
      (each) => each?.body.view === body.view && computeViewChangeDigest(each) === digest,
    );
    if (!viewChange) return { missing: signer };
    named.push(viewChange);
  }
  return named;
}

/** Returns the first thing that is wrong with a NEW-VIEW, or null if it follows from its view changes. */
function findNewViewFault(
  group: ReplicaGroup,
  { signer, body }: SignedNewView,
  viewChanges: readonly SignedViewChange[],
): PbftReason | null {
  const { view, prePrepares } = body;
  const count = new Set(viewChanges.map((viewChange) => viewChange.signer)).size;
  if (count !== viewChanges.length || count < group.quorum)
    return { code: 'new-view-unproven', view, count, needed: group.quorum };
  const { proposals } = computeNewViewContents(view, viewChanges);
  for (const [i, { sequence, digest: expected }] of proposals.entries()) {
    const given = prePrepares[i];
    const isInPlace =
      given?.signer === signer && given.body.view === view && given.body.sequence === sequence;
    if (isInPlace && given.body.digest === expected) continue;
    const digest = isInPlace ? shortenDigest(given.body.digest) : null;
    return { code: 'new-view-wrong', view, sequence, digest, expected: shortenDigest(expected) };
  }
  const extra = prePrepares[proposals.length]?.body;
  if (extra === undefined) return null;
  return {
    code: 'new-view-wrong',
    view,
    sequence: extra.sequence,
    digest: shortenDigest(extra.digest),
    expected: null,
  };
}

/** Returns whether a NEW-VIEW holds only its signer's pre-prepares for its view, in ascending order. */
function isWellFormed({ signer, body: { view, prePrepares } }: SignedNewView): boolean {
  return prePrepares.every(
    (each, i) =>
      each.signer === signer &&
      each.body.view === view &&
      each.body.sequence > (prePrepares[i - 1]?.body.sequence ?? 0),
  );
}

/** Enters a new view. The NEW-VIEW's pre-prepares replace the uncommitted proposals of earlier views. */
function enterView(step: PbftStepContext, newViewRecord: NewViewRecord): void {
  const { state } = step;
  const { body } = newViewRecord.newView;
  state.view = body.view;
  state.isActive = true;
  state.newViewRecord = newViewRecord;
  state.viewChangesBySender = {};
  state.timer = 'none';
  state.timedRequest = null;
  step.effects.push({ type: 'cancelTimer', timer: viewTimerName });
  persistView(step);
  explainView(step);
  const { stable } = computeNewViewContents(body.view, newViewRecord.viewChanges);
  if (stable.sequence > state.stable.sequence) markCheckpointStable(step, stable);
  const proposed = acceptNewViewPrePrepares(step, newViewRecord.newView);
  resubmitPendingRequests(step, proposed);
  processEarlyPrePrepares(step);
  addTraceNote(step, 'view-entered', { view: state.view, prePrepares: body.prePrepares.length });
}

/**
 * Accepts the NEW-VIEW's pre-prepares that lie between the watermarks. Returns the requests that they
 * propose, except for those in batches that this replica does not have.
 */
function acceptNewViewPrePrepares(step: PbftStepContext, { body }: SignedNewView): Batch {
  const { state } = step;
  const requests: Batch[number][] = [];
  let last = state.stable.sequence;
  let unstoredCount = 0;
  for (const prePrepare of body.prePrepares) {
    const { sequence, digest } = prePrepare.body;
    last = Math.max(last, sequence);
    if (!isBetweenWatermarks(state, sequence)) continue;
    const slot = getOrCreateSlot(state, sequence);
    const batch = findBatchInSlot(slot, digest);
    // Accepting a learned batch writes it to disk. Those that do not fit in this write are fetched as missing.
    const isStored =
      digest === nullRequestDigest || slot.storedBatches.some((each) => each.digest === digest);
    if (batch !== null && !isStored) unstoredCount += 1;
    acceptPrePrepare(
      step,
      slot,
      prePrepare,
      isStored || unstoredCount <= maxSlotsFilledPerStep ? batch : null,
    );
    if (batch !== null) requests.push(...batch);
  }
  state.nextSequence = last + 1;
  return requests;
}

/** Returns the digests of the batches that this replica must fetch before it can send a PREPARE or NEW-VIEW. */
export function getMissingBatchDigests(state: PbftState): readonly Digest[] {
  if (!state.isActive) return getProposalsMissingForNewView(state).map(({ digest }) => digest);
  return getSortedSlots(state).flatMap(({ accepted, batch }) =>
    accepted !== null && batch === null && accepted.body.view === state.view ? [accepted.body.digest] : [],
  );
}
