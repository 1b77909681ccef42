import type { Observation } from '@quorate/protocols/core';

/** A Paxos value as a node reports it in its trace. Equal values have the same `digest`. */
export type ReportedPaxosValue = { readonly text: string; readonly by: string; readonly digest: string };

/** The state of one node in single-decree Paxos. */
export type PaxosNodeState = {
  /** The highest ballot that the node has promised, or 0 for none. The node rejects lower ballots. */
  readonly promised: number;
  readonly accepted: { readonly ballot: number; readonly value: ReportedPaxosValue } | null;
  readonly chosen: ReportedPaxosValue | null;
  /** Number of acceptors that must accept a value in one ballot for the value to be chosen. */
  readonly quorum: number;
  /** False for a node that only proposes, when proposers and acceptors run on separate nodes. */
  readonly isAcceptor: boolean;
};

/**
 * Extracts the Paxos state from the state that a node has reported.
 */
export function getPaxosNodeState({ detail }: Observation): PaxosNodeState {
  const accepted = reportedValueOf(detail, 'accepted');
  return {
    promised: numberOf(detail['promised']),
    accepted: accepted === null ? null : { ballot: numberOf(detail['accepted']), value: accepted },
    chosen: reportedValueOf(detail, 'chosen'),
    quorum: numberOf(detail['quorum']),
    isAcceptor: detail['promised'] !== undefined,
  };
}

/** Returns whether two values have the same digest and the same proposer. */
export function isSamePaxosValue(one: ReportedPaxosValue, other: ReportedPaxosValue): boolean {
  return one.by === other.by && one.digest === other.digest;
}

/** Returns a value as the request of its first proposer. Paxos has no request ids, so the digest stands in for one. */
export function toRequest({ by, digest, text }: ReportedPaxosValue) {
  return { author: by, request: digest, text };
}

function reportedValueOf(
  detail: Observation['detail'],
  what: 'accepted' | 'chosen',
): ReportedPaxosValue | null {
  const digest = detail[`${what}Digest`];
  if (typeof digest !== 'string') return null;
  return { text: String(detail[`${what}Value`]), by: String(detail[`${what}By`]), digest };
}

function numberOf(value: Observation['detail'][string] | undefined): number {
  return typeof value === 'number' ? value : 0;
}
