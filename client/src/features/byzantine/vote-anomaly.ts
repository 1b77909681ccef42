import { manualPhases, type NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';

/** Maximum number of messages kept. It covers a few sequence numbers of the largest cluster. */
const maxVotes = 128;

/** A PRE-PREPARE, PREPARE or COMMIT that one replica has received, or a PRE-PREPARE that it has sent. */
export type Vote = {
  readonly kind: string;
  readonly from: NodeId;
  readonly view: number;
  readonly sequence: number;
  readonly digest: string;
};

/** Replicas whose votes for a sequence number are absent, or name another request than the PRE-PREPARE. */
export type VoteAnomaly = {
  readonly kind: 'conflicting' | 'absent';
  readonly sequence: number;
  readonly nodes: readonly NodeId[];
};

/** Adds the votes in `self`'s trace events. Returns the same list if there are none. */
export function addVotes(
  votes: readonly Vote[],
  events: readonly TraceEvent[],
  self: NodeId,
): readonly Vote[] {
  const own = events.filter(({ node }) => node === self);
  // A vote that the trace has dropped would look like one that was never sent.
  if (own.some((event) => event.type === 'gap' && event.missing > 0)) return [];
  const added = own.flatMap((event) => {
    if (event.type !== 'delivered' && event.type !== 'sent') return [];
    const { kind, epoch: view, summary } = event.info;
    if (!manualPhases.some((phase) => phase === kind) || (event.type === 'sent' && kind !== 'PrePrepare'))
      return [];
    const from = event.type === 'sent' ? self : event.from;
    return { kind, from, view, sequence: Number(summary['sequence']), digest: String(summary['digest']) };
  });
  return added.length === 0 ? votes : [...votes, ...added].slice(-maxVotes);
}

/** Compares the votes of `peers` with the latest PRE-PREPARE. Returns null if nothing is amiss so far. */
export function findVoteAnomaly(votes: readonly Vote[], peers: readonly NodeId[]): VoteAnomaly | null {
  const proposal = votes.findLast(({ kind }) => kind === 'PrePrepare');
  if (proposal === undefined) return null;
  const { view, sequence, digest } = proposal;
  const cast = votes.filter((vote) => vote.view === view && vote.sequence === sequence);
  const conflicting = peers.filter((node) =>
    cast.some((vote) => vote.from === node && vote.digest !== digest),
  );
  if (conflicting.length > 0) return { kind: 'conflicting', sequence, nodes: conflicting };
  // Before the first COMMIT, the PREPAREs may still be in transit.
  if (!cast.some(({ kind }) => kind === 'Commit')) return null;
  const absent = peers.filter((node) => !cast.some(({ from }) => from === node));
  return absent.length === 0 ? null : { kind: 'absent', sequence, nodes: absent };
}
