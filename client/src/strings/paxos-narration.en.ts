import { formatNumber, pluralize } from '../ui/text/sentence.js';

/**
 * English sentences that describe what is happening in single-decree Paxos. Callers pass names and values
 * already marked up with `markUpNodeName` or `markUpUserText`.
 */
export const paxosNarrationEn = {
  timeline: {
    prepares: (node: string) => `${node} prepares`,
    proposes: (value: string) => `${value} proposed`,
    bound: (value: string) => `${value} adopted`,
    chosen: (value: string) => `${value} chosen`,
  },
  nothing: 'No value is chosen yet.',
  nothingWhy: 'Any node may propose a value. Only one is chosen, and it never changes.',
  noQuorum: 'No quorum: nothing can be chosen.',
  prepares: (node: string) => `Phase 1: ${node} sends Prepare.`,
  preparesHigher: (node: string, older: string) => `Phase 1: ${node} prepares a higher ballot than ${older}.`,
  preparesWhy: (promises: number, of: number, ballot: number) =>
    `${promises} of ${of} acceptors ${pluralize(promises, 'has', 'have')} promised to reject ballots below ${formatNumber(ballot)}.`,
  proposes: (node: string, value: string) => `Phase 2: ${node} proposes “${value}”.`,
  proposesWhy: (votes: number, of: number, needed: number) =>
    votes < needed
      ? `${votes} of ${of} acceptors ${pluralize(votes, 'has', 'have')} accepted it. The quorum is ${needed}.`
      : `${votes} of ${of} acceptors have accepted it: a quorum, but no node has learned that yet.`,
  bound: (node: string, value: string) => `Phase 2: ${node} must propose “${value}”.`,
  boundWhy: (votes: number, of: number) =>
    `A promise reported it as accepted, so it may already be chosen. Accepted now by ${votes} of ${of}.`,
  accepted: (value: string) => `“${value}” has been accepted.`,
  acceptedWhy: 'No proposer is active. In phase 1, the next one asks a quorum what it has accepted.',
  chosen: (value: string) => `“${value}” is chosen.`,
  chosenWhy: (votes: number, of: number) =>
    `A quorum (${votes} of ${of}) accepted it. Later proposals can’t change it.`,
  stays: (value: string) => `“${value}” remains chosen.`,
};
