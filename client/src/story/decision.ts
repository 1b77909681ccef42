import type { NodeId } from '@quorate/shared/core';
import { type Ballots, ballotsOf, isSame, type ToldValue } from './ballots.js';
import { type Lives, livesIn, newsMs, type Quorum } from './headline.js';
import type { Story } from './story.js';

/** The progress of the highest ballot or, if no node is proposing, the value accepted so far (if any). */
type UnderWay =
  | { readonly kind: 'nothing' }
  /** Phase 1. `preempted` is the proposer whose lower ballot the acceptors now reject. */
  | {
      readonly kind: 'asks';
      readonly node: NodeId;
      readonly ballot: number;
      readonly promises: number;
      readonly over: NodeId | null;
    }
  /**
   * Phase 2. `isBound` means that an acceptor had already accepted this value, so the proposer had to adopt
   * it.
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
 * The headline for single-decree Paxos. There are `of` acceptors, and `needed` of them form a quorum. The
 * other counts include running nodes only.
 */
export type DecisionHeadline = { readonly of: number; readonly needed: number } & (
  | UnderWay
  | { readonly kind: 'too-few'; readonly up: number }
  | { readonly kind: 'chosen'; readonly value: string; readonly by: NodeId; readonly votes: number }
  | (Lives & { readonly up: number; readonly chosen: string | null })
);

type Acceptor = { readonly node: NodeId; readonly isUp: boolean; readonly ballots: Ballots | null };

/**
 * Returns the headline for single-decree Paxos. In order of priority, it reports a recent crash or restart,
 * the chosen value, the lack of a quorum, or the progress of the highest ballot. `nowMs` is on this tab's
 * clock.
 */
export function decisionHeadline(story: Story, quorum: Quorum, nowMs: number): DecisionHeadline {
  const acceptors = acceptorsOf(story, quorum);
  const up = acceptors.filter(({ isUp }) => isUp).length;
  const needed = acceptors.find(({ ballots }) => ballots !== null)?.ballots?.quorum ?? quorum.needed;
  const counts = { of: acceptors.length, needed };
  const accepted = runningIn(story, quorum).flatMap(({ ballots }) => ballots.accepted ?? []);
  const chosen = chosenIn(story);
  const state = chosen === null ? underWay(story, quorum) : null;
  const last = story.moments.at(-1);
  const lives = nowMs - (last?.seenMs ?? 0) < newsMs ? livesIn(story, last) : null;
  // A value that a crashed proposer left accepted but not chosen matters more than the crash itself.
  if (lives !== null && (up >= needed || chosen !== null) && state?.kind !== 'accepted')
    return { ...counts, ...lives, up, chosen: chosen?.text ?? null };
  if (chosen !== null) {
    const { text: value, by } = chosen;
    // A majority accepted the value, even if some of those acceptors are down now.
    const votes = Math.max(needed, accepted.filter((each) => isSame(each.value, chosen)).length);
    return { ...counts, kind: 'chosen', value, by, votes };
  }
  return up < needed || state === null ? { ...counts, kind: 'too-few', up } : { ...counts, ...state };
}

function underWay(story: Story, quorum: Quorum): UnderWay {
  const running = runningIn(story, quorum);
  const accepted = running.flatMap(({ ballots }) => ballots.accepted ?? []);
  const votesUnder = (ballot: number): number => accepted.filter((each) => each.ballot === ballot).length;
  const [newest, older] = proposersOf(story);
  if (newest === undefined) {
    const [highest] = accepted.sort((a, b) => b.ballot - a.ballot);
    if (highest === undefined) return { kind: 'nothing' };
    return { kind: 'accepted', value: highest.value.text };
  }
  const { node, ballot, role } = newest;
  const named = story.moments.findLast(
    (moment) => moment.kind === 'proposes' && moment.node === node && moment.reign === ballot,
  );
  if (role === 'proposing' && named?.kind === 'proposes') {
    const { value, isBound } = named;
    return { kind: 'proposes', node, ballot, value, isBound, votes: votesUnder(ballot) };
  }
  const promises = running.filter(({ ballots }) => ballots.promised === ballot).length;
  return { kind: 'asks', node, ballot, promises, over: older?.node ?? null };
}

/** Returns the chosen value if any node, running or crashed, has learned it. Returns null otherwise. */
export function chosenIn({ members }: Pick<Story, 'members'>): ToldValue | null {
  for (const { observation } of members.values()) {
    const chosen = observation === null ? null : ballotsOf(observation).chosen;
    if (chosen !== null) return chosen;
  }
  return null;
}

/** Returns the voters that act as acceptors, which excludes proposer-only nodes. */
function acceptorsOf({ members }: Story, { voters }: Quorum): readonly Acceptor[] {
  return voters.flatMap((node) => {
    const member = members.get(node);
    const ballots = member?.observation == null ? null : ballotsOf(member.observation);
    return ballots?.accepts === false ? [] : [{ node, isUp: member?.isUp ?? false, ballots }];
  });
}

/** Returns the running acceptors that have reported their Paxos state. */
export function runningIn(
  story: Story,
  quorum: Quorum,
): readonly { readonly node: NodeId; readonly ballots: Ballots }[] {
  return acceptorsOf(story, quorum).flatMap(({ node, isUp, ballots }) =>
    isUp && ballots !== null ? [{ node, ballots }] : [],
  );
}

type Proposer = { readonly node: NodeId; readonly role: string; readonly ballot: number };

/** Returns the running proposers that have a ballot in progress, highest ballot first. */
function proposersOf({ members }: Story): readonly Proposer[] {
  return [...members]
    .filter(([, { isUp, role }]) => isUp && (role === 'preparing' || role === 'proposing'))
    .map(([node, { role, reign }]) => ({ node, role, ballot: reign }))
    .sort((a, b) => b.ballot - a.ballot);
}
