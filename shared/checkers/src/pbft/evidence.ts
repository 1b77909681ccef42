import {
  byzantineFaultsTolerated,
  evictOldest,
  type NodeId,
  type ProcessEvent,
} from '@quorate/protocols/core';
import type { PbftMessage, ProposalBody, SequenceNumber } from '@quorate/protocols/pbft/messages.js';
import type { InvariantCheckerReplicaGroup } from './certificates.js';

/** Maximum number of sequence numbers for which one replica's received messages are remembered. */
const maxSequenceNumbers = 2_048;

type Received = { readonly from: NodeId; readonly isReport: boolean; readonly proposal: ProposalBody };

/**
 * The COMMITs and commit reports that were delivered to one replica. They are recorded from its events, so
 * that the check does not depend on how the replica counts them.
 */
export class CommitEvidence {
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
