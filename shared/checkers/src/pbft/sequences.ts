import { type Epoch, evictOldest, type NodeId } from '@quorate/protocols/core';
import type {
  CheckpointBody,
  Digest,
  ProposalBody,
  SequenceNumber,
} from '@quorate/protocols/pbft/messages.js';
import { abbreviateDigest, type InvariantFinding, maxTrackedSlots } from './replica.js';

/** What the checker has observed at one sequence number, across all correct replicas. */
type SequenceRecord = {
  /** For each view, the digest that prepared and the replicas that have persisted its certificate. */
  readonly prepared: Map<Epoch, { readonly digest: Digest; readonly holders: Set<NodeId> }>;
  /** The pre-prepare that was accepted in the highest view. */
  accepted: { readonly view: Epoch; readonly digest: Digest; readonly node: NodeId } | null;
  /** The digest that prepared at a quorum or was executed, and the earliest view in which that happened. */
  committed: { readonly view: Epoch; readonly digest: Digest } | null;
  executed: { readonly digest: Digest; readonly firstIndex: number; readonly entries: number } | null;
  /** The checkpoint digest that correct replicas have announced. */
  checkpoint: Digest | null;
};

/** What the checker has observed at the most recent sequence numbers. */
export class SequenceRecords {
  private readonly records = new Map<SequenceNumber, SequenceRecord>();

  recordOf(sequence: SequenceNumber): SequenceRecord {
    let record = this.records.get(sequence);
    if (record === undefined) {
      record = { prepared: new Map(), accepted: null, committed: null, executed: null, checkpoint: null };
      this.records.set(sequence, record);
      evictOldest(this.records, maxTrackedSlots);
    }
    return record;
  }

  /** Checks that no other batch has prepared at the proposal's view and sequence number. */
  checkOnePrepared({ view, sequence, digest }: ProposalBody): InvariantFinding | null {
    const known = this.recordOf(sequence).prepared.get(view);
    if (known === undefined || known.digest === digest) return null;
    return [
      'one-prepared',
      `${abbreviateDigest(known.digest)} and ${abbreviateDigest(digest)} prepared at ${sequence} in view ${view}`,
    ];
  }

  /** Records that a replica has persisted a prepared certificate. The batch commits once a quorum has. */
  recordPrepared(node: NodeId, proposal: ProposalBody, quorum: number): InvariantFinding | null {
    const conflict = this.checkOnePrepared(proposal);
    if (conflict !== null) return conflict;
    const { view, sequence, digest } = proposal;
    const { prepared } = this.recordOf(sequence);
    const known = prepared.get(view) ?? { digest, holders: new Set() };
    prepared.set(view, known);
    known.holders.add(node);
    return known.holders.size < quorum ? null : this.commit(sequence, view, digest);
  }

  /** Records a replica's CHECKPOINT, and checks that other replicas announced the same digest. */
  recordCheckpoint(node: NodeId, { sequence, digest }: CheckpointBody): InvariantFinding | null {
    const record = this.recordOf(sequence);
    record.checkpoint ??= digest;
    if (record.checkpoint === digest) return null;
    return [
      'equal-checkpoints',
      `${node} announces ${abbreviateDigest(digest)} at ${sequence}, but another replica announced ${abbreviateDigest(record.checkpoint)}`,
    ];
  }

  /** Records that a batch has committed, and checks that no other batch commits or is accepted in a later view. */
  commit(sequence: SequenceNumber, view: Epoch, digest: Digest): InvariantFinding | null {
    const record = this.recordOf(sequence);
    const { committed, accepted } = record;
    if (committed !== null && committed.digest !== digest) {
      return [
        'committed-survives',
        `${sequence} committed as ${abbreviateDigest(committed.digest)} in view ${committed.view}, and as ${abbreviateDigest(digest)} in view ${view}`,
      ];
    }
    if (committed === null || view < committed.view) record.committed = { view, digest };
    if (accepted === null || accepted.view <= view || accepted.digest === digest) return null;
    return [
      'committed-survives',
      `${sequence} committed as ${abbreviateDigest(digest)} in view ${view}, and ${accepted.node} has accepted ${abbreviateDigest(accepted.digest)} in view ${accepted.view}`,
    ];
  }

  /**
   * Checks that a proposal does not conflict with a batch that committed at the same sequence number in an
   * earlier view.
   */
  checkSurvives(node: NodeId, { view, sequence }: ProposalBody, digest: Digest): InvariantFinding | null {
    const record = this.recordOf(sequence);
    if (view >= (record.accepted?.view ?? 0)) record.accepted = { view, digest, node };
    const { committed } = record;
    if (committed === null || view <= committed.view || committed.digest === digest) return null;
    return [
      'committed-survives',
      `${sequence} committed as ${abbreviateDigest(committed.digest)} in view ${committed.view}, and ${node} accepts ${abbreviateDigest(digest)} in view ${view}`,
    ];
  }

  /** Returns the digest that correct replicas have announced for a checkpoint, or null if none has. */
  findCheckpointDigest(sequence: SequenceNumber): Digest | null {
    return this.records.get(sequence)?.checkpoint ?? null;
  }

  /** Stops counting the prepared certificates of a replica that has become Byzantine. */
  removeHolder(node: NodeId): void {
    for (const { prepared } of this.records.values())
      for (const { holders } of prepared.values()) holders.delete(node);
  }
}
