import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';

/** The messages between voters that it took to choose one value, and the proposer's round trips. */
export type Cost = {
  /** The largest number of requests that any one acceptor answered. */
  readonly roundTrips: number;
  /** Number of Prepare and Promise messages. */
  readonly phase1: number;
  /** Number of Accept messages, and of Accepted messages to the proposer. */
  readonly phase2: number;
  /** Number of all other messages. In a run without faults or timeouts, they inform the other learners. */
  readonly learning: number;
};

/**
 * Measures the cost of choosing one value in Paxos or Multi-Paxos. The trace must span from the value's
 * submission until every voter has learned it.
 */
export function measureCost(
  events: readonly TraceEvent[],
  proposer: NodeId,
  voters: readonly NodeId[],
): Cost {
  const messages = events.flatMap((event) =>
    event.type === 'sent' && voters.includes(event.node) && voters.includes(event.to) ? event : [],
  );
  const ofKind = (kind: string) => messages.filter(({ info }) => info.kind === kind);
  const promises = ofKind('Promise');
  const acceptances = ofKind('Accepted').filter(({ to }) => to === proposer);
  const replies = [...promises, ...acceptances];
  const phase1 = ofKind('Prepare').length + promises.length;
  const phase2 = ofKind('Accept').length + acceptances.length;
  return {
    roundTrips: Math.max(...voters.map((voter) => replies.filter(({ node }) => node === voter).length)),
    phase1,
    phase2,
    learning: messages.length - phase1 - phase2,
  };
}

/** The costs of both protocols as one flat object, because a step's facts cannot be nested. */
export type CostComparison = Cost & { readonly [Key in keyof Cost as `plain${Capitalize<Key>}`]: number };

export function compareCosts(plain: Cost, multi: Cost): CostComparison {
  return {
    ...multi,
    plainRoundTrips: plain.roundTrips,
    plainPhase1: plain.phase1,
    plainPhase2: plain.phase2,
    plainLearning: plain.learning,
  };
}
