import type { Observation } from '@quorate/shared/core';

/** A Paxos value as a node reports it in its trace. Equal values have the same `digest`. */
export type ToldValue = { readonly text: string; readonly by: string; readonly digest: string };

/** The state of one node in single-decree Paxos. */
export type Ballots = {
  /** The highest ballot that the node has promised, or 0 for none. The node rejects lower ballots. */
  readonly promised: number;
  readonly accepted: { readonly ballot: number; readonly value: ToldValue } | null;
  readonly chosen: ToldValue | null;
  /** Number of acceptors that must accept a value in one ballot for the value to be chosen. */
  readonly quorum: number;
  /** False for a node that only proposes, when proposers and acceptors run on separate nodes. */
  readonly accepts: boolean;
};

/**
 * Reads the Paxos state from a node's observation. Other protocols yield a state with nothing promised or
 * accepted.
 */
export function ballotsOf({ detail }: Observation): Ballots {
  const accepted = toldValueOf(detail, 'accepted');
  return {
    promised: numberOf(detail['promised']),
    accepted: accepted === null ? null : { ballot: numberOf(detail['accepted']), value: accepted },
    chosen: toldValueOf(detail, 'chosen'),
    quorum: numberOf(detail['quorum']),
    accepts: detail['promised'] !== undefined,
  };
}

/** Returns the Paxos state of every node that has reported an observation. */
export function ballotsOfAll(nodes: readonly { readonly node: Told | undefined }[]): readonly Ballots[] {
  return nodes.flatMap(({ node }) => (node?.observation == null ? [] : [ballotsOf(node.observation)]));
}

type Told = { readonly observation: Observation | null };

/** How close single-decree Paxos is to choosing a value, according to the nodes' reports. */
export type Progress =
  | { readonly kind: 'nothing' }
  /** The value with the most votes in a single ballot. The highest ballot wins a tie. */
  | {
      readonly kind: 'accepted';
      readonly value: ToldValue;
      readonly ballot: number;
      readonly votes: number;
      /**
       * True if other acceptors accepted the same value in a lower ballot. The value may have been chosen
       * then, and is being proposed again.
       */
      readonly isAgain: boolean;
    }
  /**
   * `learnerCount` nodes have learned the chosen value. There are several `values` only if a node is
   * Byzantine.
   */
  | { readonly kind: 'chosen'; readonly values: readonly ToldValue[]; readonly known: number };

export function progressOf(nodes: readonly Ballots[]): Progress {
  const chosen = nodes.flatMap((node) => (node.chosen === null ? [] : [node.chosen]));
  if (chosen.length > 0) {
    const values = chosen.filter((value, i) => chosen.findIndex((other) => isSame(other, value)) === i);
    return { kind: 'chosen', values, known: chosen.length };
  }
  let most: Extract<Progress, { kind: 'accepted' }> | null = null;
  for (const { accepted } of nodes) {
    if (accepted === null) continue;
    const { ballot, value } = accepted;
    const alike = nodes.filter((node) => node.accepted !== null && isSame(node.accepted.value, value));
    const votes = alike.filter((node) => node.accepted?.ballot === ballot).length;
    const isAgain = alike.some((node) => node.accepted !== null && node.accepted.ballot < ballot);
    if (most === null || votes > most.votes || (votes === most.votes && ballot > most.ballot))
      most = { kind: 'accepted', value, ballot, votes, isAgain };
  }
  return most ?? { kind: 'nothing' };
}

/** Returns whether two values have the same digest and the same proposer. */
export function isSame(one: ToldValue, other: ToldValue): boolean {
  return one.by === other.by && one.digest === other.digest;
}

function toldValueOf(detail: Observation['detail'], what: 'accepted' | 'chosen'): ToldValue | null {
  const digest = detail[`${what}Digest`];
  if (typeof digest !== 'string') return null;
  return { text: String(detail[`${what}Value`]), by: String(detail[`${what}By`]), digest };
}

function numberOf(value: Observation['detail'][string] | undefined): number {
  return typeof value === 'number' ? value : 0;
}
