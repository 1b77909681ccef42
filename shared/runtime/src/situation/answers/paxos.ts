import { assert, type Epoch, judgeQuorums, majority } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { paxos } from '@quorate/protocols/paxos';
import { type Situation, situationAuthor } from '../situation.js';
import { type Line, listQuorums, RecoveredServer } from './cluster.js';

export type PaxosAnswer = {
  readonly kind: 'paxos';
  /** The number of acceptances that choose a value. */
  readonly quorum: number;
  /** The other values that a quorum holds under one ballot, which takes a changed rule. */
  readonly alsoChosen: readonly string[];
  /** Whether a later ballot may have overwritten a chosen value without a trace, which takes a changed rule. */
  readonly mayHaveLostChoice: boolean;
  /**
   * The value that is or may be chosen, or null if none can be. `isCertain` means that the `acceptors` hold it under
   * one ballot. Otherwise some of them have accepted it since, and their disks no longer show what they had before.
   */
  readonly chosen: {
    readonly value: string;
    readonly ballot: Epoch;
    readonly acceptors: readonly Line[];
    readonly isCertain: boolean;
  } | null;
  /**
   * What a new proposer proposes, with the smallest quorums whose promises lead to that. A null value means that it is
   * free to propose its own. The list is empty if no quorum is up and connected.
   */
  readonly proposals: readonly {
    readonly value: string | null;
    readonly quorums: readonly (readonly Line[])[];
  }[];
};

export function answerPaxos(situation: Situation): PaxosAnswer {
  const { nodes, disabledRules, quorumSizes = {} } = situation;
  const { phase1QuorumSize = majority(nodes.length), phase2QuorumSize: quorum = majority(nodes.length) } =
    quorumSizes;
  const outcomes = listQuorums(situation, phase1QuorumSize).map((lines) => ({
    lines,
    value: prepare(situation, lines),
  }));
  const proposals = [...new Set(outcomes.map(({ value }) => value))].map((value) => ({
    value,
    quorums: outcomes.flatMap((outcome) => (outcome.value === value ? [outcome.lines] : [])),
  }));
  const votes = listVotes(situation);
  const chosen = findChosen(votes, quorum);
  const others = votes.filter(
    ({ ballot, value }) => value !== chosen?.value && findHolders(votes, ballot).length >= quorum,
  );
  const isSafe = disabledRules.length === 0 && judgeQuorums(paxos, nodes.length, quorumSizes).isSafe;
  return {
    kind: 'paxos',
    quorum,
    chosen,
    alsoChosen: [...new Set(others.map(({ value }) => value))],
    mayHaveLostChoice: !isSafe && votes.length >= quorum,
    proposals,
  };
}

/** Runs phase 1 with one quorum. Returns the value that the proposer adopts, or null if it keeps its own. */
function prepare(situation: Situation, lines: readonly Line[]): string | null {
  const servers = lines.map((line) => new RecoveredServer(paxos, situation, line));
  const [proposer] = servers;
  assert(proposer !== undefined, 'a quorum has a member');
  const requests = proposer.step({ type: 'propose', now: 0, request: 1, operation: encodeValue('') });
  for (const acceptor of servers) proposer.receive(acceptor, acceptor.receive(proposer, requests));
  const { ballot } = proposer.state.proposer;
  assert(ballot.phase === 'accepting', 'a quorum promises a ballot above all typed ones');
  return ballot.value.by === situationAuthor ? String(decodeValue(ballot.value.payload)) : null;
}

type Vote = { readonly line: Line; readonly ballot: Epoch; readonly value: string };

/** Returns what the acceptors have accepted, by descending ballot. */
function listVotes({ nodes }: Situation): readonly Vote[] {
  return nodes
    .flatMap(({ state }, line) =>
      state?.kind === 'paxos' && state.accepted ? { line, ...state.accepted } : [],
    )
    .sort((a, b) => b.ballot - a.ballot);
}

function findHolders(votes: readonly Vote[], ballot: Epoch): readonly Vote[] {
  return votes.filter((vote) => vote.ballot === ballot);
}

/** Applies the definition to all acceptors, because a crash or a partition does not undo a choice. */
function findChosen(votes: readonly Vote[], quorum: number): PaxosAnswer['chosen'] {
  const certain = votes.find(({ ballot }) => findHolders(votes, ballot).length >= quorum);
  // A quorum can have accepted no later ballot than this one.
  const latest = certain ?? votes[quorum - 1];
  if (latest === undefined) return null;
  const { ballot, value } = latest;
  const since =
    certain === undefined ? votes.filter((vote) => vote.ballot >= ballot) : findHolders(votes, ballot);
  // Once a value is chosen, every later ballot proposes it (P2b).
  if (since.some((vote) => vote.value !== value)) return null;
  const acceptors = since.map(({ line }) => line).sort((a, b) => a - b);
  return { value, ballot, acceptors, isCertain: certain !== undefined };
}
