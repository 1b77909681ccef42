import type { NodeId, Reign } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { isSameRequest, type Said, shortOf } from './word.js';

/**
 * A PBFT proposal for one sequence number, with the replicas that accepted it. A correct primary sends the
 * same proposal to all replicas.
 */
export type Proposal = {
  readonly sequence: number;
  readonly reign: Reign;
  readonly digest: string;
  /** The first few commands of the batch. Empty for the null request. */
  readonly words: readonly Said[];
  readonly by: ReadonlySet<NodeId>;
  /** When this tab first saw the proposal, on its own clock. */
  readonly seenMs: number;
};
/** Accepted proposals, keyed by view, sequence number and digest, oldest first. */
export type Proposals = ReadonlyMap<string, Proposal>;

const proposalsMax = 256;
/** Maximum number of conflicting proposals that are exempt from eviction, so that a violation can be explained for the rest of the run. */
const pinnedMax = 128;

export function withProposal(
  proposals: Proposals,
  node: NodeId,
  { sequence, reign, digest, entries }: Extract<TraceEvent, { readonly type: 'proposed' }>,
  seenMs: number,
): Proposals {
  const key = keyOf(reign, sequence, digest);
  const words = entries.map(([author, command, request]) => ({ author, text: shortOf(command), request }));
  const known = proposals.get(key) ?? { sequence, reign, digest, words, by: new Set<NodeId>(), seenMs };
  const next = new Map(proposals).set(key, { ...known, by: new Set([...known.by, node]) });
  if (next.size > proposalsMax) evictOldest(next);
  return next;
}

function keyOf(reign: Reign, sequence: number, digest: string): string {
  return `${reign}/${sequence}/${digest}`;
}

function evictOldest(proposals: Map<string, Proposal>): void {
  const conflicting = conflictsIn([...proposals.values()]).flat();
  const pinned = new Set(conflicting.slice(0, pinnedMax));
  const oldest = [...proposals].find(([, proposal]) => !pinned.has(proposal));
  if (oldest !== undefined) proposals.delete(oldest[0]);
}

/** Returns the groups of different proposals for one sequence number in one view, in the order given. */
function conflictsIn(proposals: readonly Proposal[]): readonly (readonly Proposal[])[] {
  const slots = new Map<string, readonly Proposal[]>();
  for (const proposal of proposals) {
    const slot = `${proposal.reign}/${proposal.sequence}`;
    slots.set(slot, [...(slots.get(slot) ?? []), proposal]);
  }
  return [...slots.values()].filter(({ length }) => length > 1);
}

/** Returns the commands of a proposal as text: none for the null request, and null if the proposal is unknown. */
export function commandsOf(
  proposals: Proposals,
  reign: Reign,
  sequence: number,
  digest: string,
): readonly string[] | null {
  // A proposal holds only the first digits of its digest.
  const found = [...proposals.values()].find(
    (each) => each.reign === reign && each.sequence === sequence && digest.startsWith(each.digest),
  );
  return found?.words.map(({ text }) => text) ?? null;
}

/** The first command that node `to` received from the primary, or null if it has received none. */
export type Told = { readonly to: NodeId; readonly word: Said | null };

/**
 * Returns two nodes that received conflicting proposals from the leader in this epoch, starting at the first
 * sequence number with a conflict. Returns null if there is no conflict.
 */
export function toldApart(proposals: Proposals, reign: Reign, leader: NodeId): readonly [Told, Told] | null {
  const ofReign = [...proposals.values()].filter((proposal) => proposal.reign === reign);
  const bySequence = ofReign.sort((a, b) => a.sequence - b.sequence);
  for (const conflict of conflictsIn(bySequence)) {
    const sequence = conflict[0]?.sequence ?? 0;
    const [one, two] = conflict.flatMap(({ by }) => [...by].find((node) => node !== leader) ?? []);
    if (one === undefined || two === undefined) continue;
    const told = (to: NodeId): Told => {
      const heard = bySequence.filter((each) => each.sequence >= sequence && each.by.has(to));
      return { to, word: heard.flatMap(({ words }) => words)[0] ?? null };
    };
    const [first, second] = [told(one), told(two)];
    if (first.word === null && second.word === null) continue;
    if (first.word !== null && second.word !== null && isSameRequest(first.word, second.word)) continue;
    // List the node that received a command first.
    return first.word === null ? [second, first] : [first, second];
  }
  return null;
}
