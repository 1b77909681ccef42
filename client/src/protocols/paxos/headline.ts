import type { NodeId } from '@quorate/shared/core';
import type { QuorumConfig } from '../../cluster/state/membership/voters.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import {
  getPaxosNodeState,
  isSamePaxosValue,
  type PaxosNodeState,
  type ReportedPaxosValue,
} from './ballots.js';

/** The progress of the highest ballot or, if no node is proposing, the value accepted so far (if any). */
type BallotProgress =
  | { readonly kind: 'idle' }
  /**
   * A proposer is in Paxos phase 1 (prepare). `preempted` is the proposer whose lower ballot the acceptors
   * now reject, if any.
   */
  | {
      readonly kind: 'prepare';
      readonly node: NodeId;
      readonly ballot: number;
      readonly promises: number;
      readonly preempted: NodeId | null;
    }
  /**
   * A proposer is in Paxos phase 2 (accept). `isBound` means that an acceptor had already accepted this
   * value, so the proposer had to adopt it.
   */
  | {
      readonly kind: 'proposes';
      readonly node: NodeId;
      readonly ballot: number;
      readonly value: string;
      readonly isBound: boolean;
      readonly votes: number;
    }
  | { readonly kind: 'accepted'; readonly value: string };

/**
 * The data for the one-sentence status shown on screen for single-decree Paxos. `of` is the number of
 * acceptors and `needed` is the quorum size. All other counts include running nodes only.
 */
export type PaxosHeadline = { readonly of: number; readonly needed: number } & (
  | BallotProgress
  | { readonly kind: 'chosen'; readonly value: string; readonly by: NodeId; readonly votes: number }
);

type Acceptor = { readonly node: NodeId; readonly isUp: boolean; readonly ballots: PaxosNodeState | null };

/**
 * Returns the headline for single-decree Paxos. It reports the chosen value or, before there is one,
 * the progress of the highest ballot.
 */
export function computePaxosHeadline(narration: Narration, quorum: QuorumConfig): PaxosHeadline {
  const acceptors = acceptorsOf(narration, quorum);
  const needed = acceptors.find(({ ballots }) => ballots !== null)?.ballots?.quorum ?? quorum.needed;
  const counts = { of: acceptors.length, needed };
  const accepted = findRunningAcceptors(narration, quorum).flatMap(({ ballots }) => ballots.accepted ?? []);
  const chosen = findChosenValue(narration);
  if (chosen !== null) {
    const { text: value, by } = chosen;
    // A majority accepted the value, even if some of those acceptors are down now.
    const votes = Math.max(needed, accepted.filter((each) => isSamePaxosValue(each.value, chosen)).length);
    return { ...counts, kind: 'chosen', value, by, votes };
  }
  return { ...counts, ...ballotProgressOf(narration, quorum) };
}

function ballotProgressOf(narration: Narration, quorum: QuorumConfig): BallotProgress {
  const running = findRunningAcceptors(narration, quorum);
  const accepted = running.flatMap(({ ballots }) => ballots.accepted ?? []);
  const votesUnder = (ballot: number): number => accepted.filter((each) => each.ballot === ballot).length;
  const [newest, older] = proposersOf(narration);
  if (newest === undefined) {
    const [highest] = accepted.sort((a, b) => b.ballot - a.ballot);
    if (highest === undefined) return { kind: 'idle' };
    return { kind: 'accepted', value: highest.value.text };
  }
  const { node, ballot, role } = newest;
  const proposal = narration.events.findLast(
    (event) => event.kind === 'proposes' && event.node === node && event.epoch === ballot,
  );
  if (role === 'proposing' && proposal?.kind === 'proposes') {
    const { value, isBound } = proposal;
    return { kind: 'proposes', node, ballot, value, isBound, votes: votesUnder(ballot) };
  }
  const promises = running.filter(({ ballots }) => ballots.promised === ballot).length;
  return { kind: 'prepare', node, ballot, promises, preempted: older?.node ?? null };
}

/** Returns the chosen value if any node, running or crashed, has learned it. Returns null otherwise. */
function findChosenValue({ members }: Pick<Narration, 'members'>): ReportedPaxosValue | null {
  for (const { observation } of members.values()) {
    const chosen = observation === null ? null : getPaxosNodeState(observation).chosen;
    if (chosen !== null) return chosen;
  }
  return null;
}

/** Returns the voters that act as acceptors, which excludes proposer-only nodes. */
export function acceptorsOf({ members }: Narration, { voters }: QuorumConfig): readonly Acceptor[] {
  return voters.flatMap((node) => {
    const member = members.get(node);
    const ballots = member?.observation == null ? null : getPaxosNodeState(member.observation);
    return ballots?.isAcceptor === false ? [] : [{ node, isUp: member?.isUp ?? false, ballots }];
  });
}

/** Returns the running acceptors that have reported their Paxos state. */
function findRunningAcceptors(
  narration: Narration,
  quorum: QuorumConfig,
): readonly { readonly node: NodeId; readonly ballots: PaxosNodeState }[] {
  return acceptorsOf(narration, quorum).flatMap(({ node, isUp, ballots }) =>
    isUp && ballots !== null ? [{ node, ballots }] : [],
  );
}

type Proposer = { readonly node: NodeId; readonly role: string; readonly ballot: number };

/** Returns the running proposers that have a ballot in progress, highest ballot first. */
function proposersOf({ members }: Narration): readonly Proposer[] {
  return [...members]
    .filter(([, { isUp, role }]) => isUp && (role === 'preparing' || role === 'proposing'))
    .map(([node, { role, epoch }]) => ({ node, role, ballot: epoch }))
    .sort((a, b) => b.ballot - a.ballot);
}
