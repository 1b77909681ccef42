import { type Epoch, maxCounter, type NodeId } from '../../core/index.js';

/**
 * Returns the proposer that owns a ballot. No two proposers share a ballot number ("Paxos Made Simple",
 * section 2.2). A ballot is counter × number of voters + the voter's position: with five voters, the first
 * owns 1, 6, 11 and the second 2, 7, 12. Ballot 0 has no owner.
 */
export function getBallotOwner(ballot: Epoch, voters: readonly NodeId[]): NodeId | null {
  return voters[(ballot - 1) % voters.length] ?? null;
}

/**
 * Returns the lowest ballot of `self` that is greater than `above`, or null if it would exceed `maxCounter`.
 */
export function nextBallot(above: Epoch, self: NodeId, voters: readonly NodeId[]): Epoch | null {
  const place = voters.indexOf(self) + 1;
  const counter = Math.max(0, Math.ceil((above + 1 - place) / voters.length));
  const ballot = counter * voters.length + place;
  return ballot > maxCounter ? null : ballot;
}
