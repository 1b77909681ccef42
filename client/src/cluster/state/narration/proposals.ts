import type { Epoch, NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { type SubmittedCommand, summarizeCommand } from './command-entry.js';

/**
 * A proposal for one sequence number, with the replicas that accepted it. A correct primary sends the
 * same proposal to all replicas.
 */
export type AcceptedProposal = {
  readonly sequence: number;
  readonly epoch: Epoch;
  readonly digest: string;
  /** The first few commands of the proposed batch. Empty for the null request (a no-op). */
  readonly commands: readonly SubmittedCommand[];
  readonly acceptedBy: ReadonlySet<NodeId>;
  /** When this tab first saw the proposal, on its own clock. */
  readonly seenMs: number;
};
/** Accepted proposals, keyed by view, sequence number and digest, oldest first. */
export type AcceptedProposals = ReadonlyMap<string, AcceptedProposal>;

const maxProposals = 256;
/**
 * Maximum number of conflicting proposals that are never evicted from the history. They are kept so that the
 * UI can explain an agreement violation for the rest of the run.
 */
const maxPinned = 128;

export function addProposal(
  proposals: AcceptedProposals,
  node: NodeId,
  { sequence, epoch, digest, entries }: Extract<TraceEvent, { readonly type: 'proposed' }>,
  seenMs: number,
): AcceptedProposals {
  const key = `${epoch}/${sequence}/${digest}`;
  const commands = entries.map(([author, command, request]) => ({
    author,
    text: summarizeCommand(command),
    request,
  }));
  const known = proposals.get(key) ?? {
    sequence,
    epoch,
    digest,
    commands,
    acceptedBy: new Set<NodeId>(),
    seenMs,
  };
  const next = new Map(proposals).set(key, { ...known, acceptedBy: new Set([...known.acceptedBy, node]) });
  if (next.size > maxProposals) evictOldest(next);
  return next;
}

function evictOldest(proposals: Map<string, AcceptedProposal>): void {
  const conflicting = conflictsIn([...proposals.values()]).flat();
  const pinned = new Set(conflicting.slice(0, maxPinned));
  const oldest = [...proposals].find(([, proposal]) => !pinned.has(proposal));
  if (oldest !== undefined) proposals.delete(oldest[0]);
}

/**
 * Groups the proposals that conflict: each group holds different proposals for the same sequence number and
 * view. Preserves the input order.
 */
function conflictsIn(proposals: readonly AcceptedProposal[]): readonly (readonly AcceptedProposal[])[] {
  // This runs for every reported proposal, and sequence numbers rarely repeat.
  if (new Set(proposals.map(({ sequence }) => sequence)).size === proposals.length) return [];
  const slots = new Map<string, readonly AcceptedProposal[]>();
  for (const proposal of proposals) {
    const slot = `${proposal.epoch}/${proposal.sequence}`;
    slots.set(slot, [...(slots.get(slot) ?? []), proposal]);
  }
  return [...slots.values()].filter(({ length }) => length > 1);
}

/** Returns whether two backups have accepted different proposals for one sequence number of this view. */
export function hasEquivocated(proposals: AcceptedProposals, epoch: Epoch, primary: NodeId): boolean {
  const received = [...proposals.values()].filter(
    (each) => each.epoch === epoch && [...each.acceptedBy].some((node) => node !== primary),
  );
  return conflictsIn(received).length > 0;
}
