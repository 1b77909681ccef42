import {
  byzantineFaultsTolerated,
  type Effect,
  type Epoch,
  evictOldest,
  type NodeId,
  type ProcessEvent,
  type WriteId,
} from '@quorate/protocols/core';
import type {
  CheckpointStateMetadata,
  Digest,
  PbftMessage,
  PreparedCertificate,
  ProposalBody,
  SequenceNumber,
  SignedNewView,
  SignedPrePrepare,
  SignedViewChange,
  StableCheckpoint,
} from '@quorate/protocols/pbft/messages.js';
import type { PbftOptions } from '@quorate/protocols/pbft/options.js';
import type { PbftState } from '@quorate/protocols/pbft/state.js';
import { createDiskMirror, type DiskMirror, getDurableValueAfterWrite } from '../core/index.js';
import type { InvariantCheckerReplicaGroup } from './certificates.js';
import type { InvariantName } from './invariants.js';

export type InvariantFinding = readonly [invariant: InvariantName, reason: string];
type PersistedView = { readonly view: Epoch; readonly isActive: boolean };

/** The checker's record of one replica's earlier state, against which its next step is checked. */
export type ReplicaHistory = {
  readonly mirror: DiskMirror;
  /** The digests that the replica has durably accepted, keyed by view and sequence number. */
  readonly acceptedDigests: Map<string, Digest>;
  readonly evidence: CommitEvidence;
  view: Epoch;
  low: SequenceNumber;
  lastSubmitted: SequenceNumber;
  submittedIndex: number;
  executed: SequenceNumber;
};

export function createReplicaHistory(): ReplicaHistory {
  return {
    mirror: createDiskMirror(),
    acceptedDigests: new Map(),
    evidence: new CommitEvidence(),
    view: 0,
    low: 0,
    lastSubmitted: 0,
    submittedIndex: 0,
    executed: 0,
  };
}

/**
 * Maximum number of sequence numbers that the invariant checker tracks. It is many times the distance between
 * PBFT's low and high watermarks.
 */
export const maxTrackedSlots = 8_192;

export function resetHistoryAfterRestart(memory: ReplicaHistory): void {
  const persisted = memory.mirror.values.get('view') as PersistedView | undefined;
  memory.view = persisted?.view ?? 0;
  memory.low = (memory.mirror.values.get('stable') as StableCheckpoint | undefined)?.sequence ?? 0;
  resetHistoryToSnapshot(memory);
}

/** Returns the metadata stored with the snapshot on a node's disk, if there is a snapshot. */
export function getSnapshotMetadata({ snapshot }: DiskMirror): CheckpointStateMetadata | undefined {
  return snapshot?.meta as CheckpointStateMetadata | undefined;
}

/**
 * Resets the checker's record of how far a replica has executed to the position of the replica's snapshot on
 * disk.
 */
export function resetHistoryToSnapshot(memory: ReplicaHistory): void {
  memory.lastSubmitted = getSnapshotMetadata(memory.mirror)?.sequence ?? 0;
  memory.submittedIndex = getSnapshotMetadata(memory.mirror)?.index ?? 0;
  memory.executed = memory.lastSubmitted;
}

export function recordReplicaProgress(memory: ReplicaHistory, state: PbftState): void {
  memory.view = state.view;
  memory.low = state.stable.sequence;
  memory.lastSubmitted = state.lastSubmitted;
  memory.submittedIndex = state.submittedIndex;
  memory.executed = state.executed;
  evictOldest(memory.acceptedDigests, maxTrackedSlots);
}

/**
 * Checks that a primary's NEW-VIEW does not conflict with proposals accepted earlier. Every pre-prepare in it
 * counts as accepted by that primary, even if the primary lacks the batch.
 */
export function checkNewViewProposals(
  node: NodeId,
  memory: ReplicaHistory,
  { signer, body }: SignedNewView,
): InvariantFinding | null {
  let found: InvariantFinding | null = null;
  if (signer === node)
    for (const { body: proposal } of body.prePrepares) found ??= checkNoConflictingAccept(memory, proposal);
  return found;
}

export function checkNoConflictingAccept(
  memory: ReplicaHistory,
  { view, sequence, digest }: ProposalBody,
): InvariantFinding | null {
  const key = getAcceptedDigestKey(view, sequence);
  const known = memory.acceptedDigests.get(key);
  memory.acceptedDigests.set(key, digest);
  if (known === undefined || known === digest) return null;
  return [
    'no-contradiction',
    `has accepted ${abbreviateDigest(known)} and ${abbreviateDigest(digest)} at ${sequence} in view ${view}`,
  ];
}

/**
 * Checks an outgoing VIEW-CHANGE (section 4.4). The new view number must already be on disk. The message must
 * include every prepared certificate on disk, because omitting one could lose a committed batch.
 */
export function checkViewChangeSent(
  memory: ReplicaHistory,
  { body }: SignedViewChange,
  after: WriteId,
): InvariantFinding | null {
  const persisted = getDurableValueAfterWrite(memory.mirror, after, 'view') as PersistedView | undefined;
  if ((persisted?.view ?? 0) < body.view) {
    return ['durable-before-send', `sends VIEW-CHANGE for view ${body.view} before persisting the view`];
  }
  const reported = new Map(
    body.prepared.map(({ prePrepare }) => [prePrepare.body.sequence, prePrepare.body]),
  );
  for (const [key, value] of memory.mirror.values) {
    if (!key.startsWith('prepared/')) continue;
    const { view, sequence } = (value as PreparedCertificate).prePrepare.body;
    const isRequired = sequence > body.stable.sequence && view < body.view;
    if (!isRequired || (reported.get(sequence)?.view ?? -1) >= view) continue;
    return ['view-change-complete', `VIEW-CHANGE omits that ${sequence} prepared in view ${view}`];
  }
  return null;
}

export function checkLogEntriesAreConsecutive(
  memory: ReplicaHistory,
  entries: Extract<Effect<PbftMessage>, { type: 'commit' }>['entries'],
): InvariantFinding | null {
  let next = memory.submittedIndex + 1;
  for (const { index } of entries) {
    if (index !== next)
      return ['executed-in-order', `passes entry ${index} to the store, but entry ${next} is next`];
    next += 1;
  }
  return null;
}

export function getAcceptedDigestKey(view: Epoch, sequence: SequenceNumber): string {
  return `${view}/${sequence}`;
}

export function abbreviateDigest(digest: Digest): string {
  return digest.slice(0, 8);
}

/** Checks that the view and the low watermark never decrease, and that all slots lie between the watermarks. */
export function checkViewAndWatermarks(
  { window, checkpointInterval }: PbftOptions,
  memory: ReplicaHistory,
  { view, stable, slots }: PbftState,
): InvariantFinding | null {
  if (view < memory.view) return ['view-monotonic', `view decreased from ${memory.view} to ${view}`];
  const { sequence: low } = stable;
  if (low < memory.low) return ['watermarks', `the low watermark decreased from ${memory.low} to ${low}`];
  if (low % checkpointInterval !== 0)
    return ['watermarks', `the low watermark ${low} is not a multiple of the checkpoint interval`];
  const places = Object.keys(slots);
  const [first, last] = [Number(places[0] ?? low + 1), Number(places.at(-1) ?? low + 1)];
  if (first > low && last <= low + window) return null;
  return ['watermarks', `holds slots ${first} to ${last}, but the watermarks are ${low} and ${low + window}`];
}

/** Checks that a PRE-PREPARE or PREPARE is for the current view, and that the proposal is on disk. */
export function checkAcceptanceSent(
  { window }: PbftOptions,
  memory: ReplicaHistory,
  state: PbftState,
  body: ProposalBody,
  after: WriteId,
): InvariantFinding | null {
  const { view, sequence, digest } = body;
  if (view !== state.view || !state.isActive)
    return [
      'no-messages-in-old-view',
      `sends a message for ${sequence} in view ${view} after moving to view ${state.view}`,
    ];
  const held = getDurableValueAfterWrite(memory.mirror, after, slotKey('accepted', sequence, window)) as
    | SignedPrePrepare
    | undefined;
  const persisted = held?.body;
  if (persisted?.view === view && persisted.sequence === sequence && persisted.digest === digest) return null;
  return [
    'durable-before-send',
    `announces that it accepted ${sequence} in view ${view} before persisting it`,
  ];
}

/** Checks that a COMMIT is for the current view, and that its prepared certificate is on disk. */
export function checkCommitSent(
  { window }: PbftOptions,
  memory: ReplicaHistory,
  state: PbftState,
  body: ProposalBody,
  after: WriteId,
): InvariantFinding | null {
  const { view, sequence, digest } = body;
  if (view !== state.view || !state.isActive)
    return [
      'no-messages-in-old-view',
      `sends COMMIT for ${sequence} in view ${view} after moving to view ${state.view}`,
    ];
  const held = getDurableValueAfterWrite(memory.mirror, after, slotKey('prepared', sequence, window)) as
    | PreparedCertificate
    | undefined;
  const persisted = held?.prePrepare.body;
  if (persisted?.view === view && persisted.sequence === sequence && persisted.digest === digest) return null;
  return [
    'durable-before-send',
    `sends COMMIT for ${sequence} in view ${view} before persisting the certificate`,
  ];
}

/** Returns the proposal that a replica has durably learned at this sequence number, or null. */
export function getDurableLearnedProposal(
  { window }: PbftOptions,
  { mirror }: ReplicaHistory,
  sequence: SequenceNumber,
): ProposalBody | null {
  const held = mirror.values.get(slotKey('learned', sequence, window)) as
    | { proposal: ProposalBody }
    | undefined;
  return held?.proposal.sequence === sequence ? held.proposal : null;
}

function slotKey(
  what: 'accepted' | 'prepared' | 'learned',
  sequence: SequenceNumber,
  window: number,
): string {
  return `${what}/${sequence % window}`;
}

/** Maximum number of sequence numbers for which one replica's received messages are remembered. */
const maxSequenceNumbers = 2_048;

type Received = { readonly from: NodeId; readonly isReport: boolean; readonly proposal: ProposalBody };

/**
 * The COMMITs and commit reports that were delivered to one replica. They are recorded from its events, so
 * that the check does not depend on how the replica counts them.
 */
class CommitEvidence {
  private readonly received = new Map<SequenceNumber, Received[]>();

  record(event: ProcessEvent<PbftMessage>): void {
    if (event.type === 'start') this.received.clear();
    if (event.type !== 'deliver') return;
    const { from, message } = event;
    if (message.type === 'commit') this.add({ from, isReport: false, proposal: message });
    if (message.type === 'commitReport')
      for (const proposal of message.proposals) this.add({ from, isReport: true, proposal });
  }

  /**
   * Returns whether the delivered messages prove that the proposal committed. `ownVoter` is the replica
   * itself if it holds a certificate for the proposal, and otherwise null.
   */
  proves(
    { replicas, quorum }: InvariantCheckerReplicaGroup,
    { view, sequence, digest }: ProposalBody,
    ownVoter: NodeId | null,
  ): boolean {
    const matching = (this.received.get(sequence) ?? []).filter(({ proposal }) => proposal.digest === digest);
    const reporters = replicas.filter((id) => matching.some(({ from, isReport }) => from === id && isReport));
    const voters = replicas.filter(
      (id) =>
        id === ownVoter ||
        matching.some(({ from, isReport, proposal }) => from === id && !isReport && proposal.view === view),
    );
    return voters.length >= quorum || reporters.length > byzantineFaultsTolerated(replicas.length);
  }

  private add(entry: Received): void {
    const { view, sequence, digest } = entry.proposal;
    const known = this.received.get(sequence) ?? [];
    const isDuplicate = known.some(
      ({ from, isReport, proposal }) =>
        from === entry.from &&
        isReport === entry.isReport &&
        proposal.view === view &&
        proposal.digest === digest,
    );
    if (isDuplicate) return;
    known.push(entry);
    this.received.set(sequence, known);
    evictOldest(this.received, maxSequenceNumbers);
  }
}
