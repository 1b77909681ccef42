import { refuse } from '../problems.js';
import { describeConflict, listPairs, type StateReader } from './common.js';
import { readAcceptors, type TypedAcceptor } from './paxos-fields.js';
import { hasTimeline, readTimeline } from './paxos-timelines.js';

type Acceptor = TypedAcceptor & { readonly promised: number };

export const paxosReader: StateReader = {
  fields: ['promised', 'accepted', 'value', 'log'],
  read(nodes, disabledRules, { quorums: [phase1], needed: largest }) {
    const needed = phase1?.size ?? largest;
    const savesPromises = !disabledRules.includes('save-promises');
    const keepsPromises = !disabledRules.includes('keep-promise');
    const typed = nodes.some(hasTimeline)
      ? nodes.map((node) => readTimeline(node, keepsPromises, savesPromises))
      : readAcceptors(nodes);
    const defaultPromise = getDefaultPromise(typed);
    const acceptors = typed.map((each): Acceptor => ({ ...each, promised: each.promised ?? defaultPromise }));
    for (const { line, promised, accepted } of acceptors)
      if (accepted !== null && accepted.ballot > promised)
        refuse(line, { kind: 'acceptedAbovePromised', ballot: accepted.ballot, promised });
    for (const [acceptor, other] of listPairs(acceptors)) checkOneValuePerBallot(acceptor, other);
    // An acceptor that breaks or forgets its promise also lowers it, so the promises then prove nothing.
    if (keepsPromises && savesPromises) {
      for (const acceptor of acceptors) checkPromises(acceptor, acceptors, needed);
      if (!disabledRules.includes('adopt-accepted-value'))
        for (const acceptor of acceptors) checkAdoption(acceptor, acceptors, needed);
    }
    return {
      states: acceptors.map(({ promised, accepted }) => ({ kind: 'paxos', promised, accepted })),
      values: [],
    };
  },
};

/** Returns the promise of a node that has none typed: the highest accepted ballot, which a quorum has promised. */
export function getDefaultPromise(acceptors: readonly Pick<TypedAcceptor, 'accepted'>[]): number {
  return Math.max(0, ...acceptors.map(({ accepted }) => accepted?.ballot ?? 0));
}

function checkOneValuePerBallot(acceptor: Acceptor, other: Acceptor): void {
  const { line, accepted } = acceptor;
  if (
    accepted !== null &&
    accepted.ballot === other.accepted?.ballot &&
    accepted.value !== other.accepted.value
  )
    refuse(line, { kind: 'twoProposals', ...describeConflict(acceptor, other), ballot: accepted.ballot });
}

/** A proposer sends Accept only after a quorum has promised its ballot. */
function checkPromises({ line, accepted }: Acceptor, acceptors: readonly Acceptor[], needed: number): void {
  if (accepted === null) return;
  const { ballot } = accepted;
  const count = acceptors.filter(({ promised }) => promised >= ballot).length;
  if (count < needed) refuse(line, { kind: 'ballotWithoutMajority', ballot, count, needed });
}

/**
 * Checks invariant P2c of "Paxos Made Simple". If the value changed after an earlier ballot, consider the first ballot
 * that changed it, which may have left no trace. A quorum promised that ballot, and none of them had accepted the
 * earlier one, or the proposer would have adopted its value. In particular, a chosen value never changes.
 */
function checkAdoption({ line, accepted }: Acceptor, acceptors: readonly Acceptor[], needed: number): void {
  if (accepted === null) return;
  for (const { accepted: earlier } of acceptors) {
    if (earlier === null || earlier.ballot >= accepted.ballot || earlier.value === accepted.value) continue;
    const unaware = acceptors.filter(
      (each) => each.promised > earlier.ballot && each.accepted?.ballot !== earlier.ballot,
    );
    if (unaware.length < needed)
      refuse(line, {
        kind: 'valueNotAdopted',
        ballot: accepted.ballot,
        earlier: earlier.ballot,
        value: earlier.value,
      });
  }
}
