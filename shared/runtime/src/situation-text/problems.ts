type NoValues = Record<never, never>;
type Quotation = { readonly text: string };
/** The node on the problem's line, and the node whose line contradicts it. */
type Conflict = { readonly name: string; readonly other: string; readonly otherLine: number };
type Shortfall = { readonly count: number; readonly needed: number };

/** The values of each kind of problem. */
export type ProblemValues = {
  // Limits
  textTooLong: { readonly limit: number };
  tooLong: { readonly part: 'name' | 'value' | 'question' | 'choice'; readonly limit: number };
  tooManyEntries: { readonly limit: number };
  tooManyChoices: { readonly limit: number };
  tooFewNodes: { readonly count: number; readonly min: number };
  tooManyNodes: { readonly max: number };
  outOfRange: Quotation & { readonly min: number; readonly max: number };

  // Mistakes
  unclosed: Quotation;
  unexpected: Quotation;
  notAnEntry: Quotation;
  notANode: Quotation;
  missingName: NoValues;
  missingNumber: Quotation;
  repeated: Quotation;
  duplicateName: { readonly name: string; readonly otherLine: number };
  unknownNode: { readonly name: string };
  wrongNodeCount: { readonly count: number; readonly listed: number };
  unknownProtocol: Quotation & { readonly known: readonly string[] };
  unknownRule: Quotation & { readonly known: readonly string[] };
  unknownStrategy: Quotation & { readonly known: readonly string[] };
  fixedQuorum: Quotation & { readonly protocol: string };
  quorumSize: { readonly size: number; readonly nodes: number };
  invalidPartition: NoValues;
  firstIndex: { readonly index: number };
  unalignedRow: NoValues;
  missingEntry: { readonly index: number };
  ambiguousPairs: Quotation;
  ambiguousDigits: Quotation;
  ambiguousHeading: Quotation;
  notAZxid: Quotation;
  incompleteProposal: NoValues;
  mixedBallots: NoValues;

  // State that cannot be typed
  leader: NoValues;
  volatileState: Quotation;
  foreignState: Quotation & { readonly protocol: string };
  untypableState: { readonly protocol: string };
  certificates: NoValues;
  untypableValues: Conflict & { readonly index: number; readonly term: number };

  // Raft
  decreasingTerms: { readonly index: number; readonly term: number; readonly previous: number };
  termBelowLog: { readonly term: number; readonly lastTerm: number };
  logMatching: Conflict & { readonly index: number; readonly term: number; readonly differsAt: number };
  twoLeaders: Conflict & { readonly term: number; readonly differsAt: number };
  twoValues: Conflict & { readonly index: number; readonly term: number };
  termWithoutMajority: Shortfall & { readonly term: number };
  termWithoutVotes: { readonly term: number };
  electionRestriction: { readonly term: number };
  voteWithoutTerm: NoValues;
  voteWithoutCandidate: Conflict & { readonly term: number };

  // Paxos
  acceptedAbovePromised: { readonly ballot: number; readonly promised: number };
  twoProposals: Conflict & { readonly ballot: number };
  ballotWithoutMajority: Shortfall & { readonly ballot: number };
  valueNotAdopted: { readonly ballot: number; readonly earlier: number; readonly value: string };

  // ZAB
  zxidOrder: { readonly zxid: string; readonly previous: string };
  zxidGap: { readonly zxid: string; readonly previous: string };
  epochAboveAccepted: { readonly epoch: number; readonly acceptedEpoch: number };
  twoHistories: Conflict & { readonly epoch: number };
  twoTransactions: Conflict & { readonly zxid: string };
  epochWithoutMajority: Shortfall & { readonly epoch: number };
  epochNotSynchronized: Shortfall & { readonly epoch: number };
  staleHistory: { readonly epoch: number };
};

export type ProblemKind = keyof ProblemValues;
type ProblemOf<Kind extends ProblemKind> = {
  [Each in Kind]: { readonly kind: Each } & ProblemValues[Each];
}[Kind];

/** A reason to refuse a situation's text. Lines count from 1. */
export type SituationProblem = ProblemOf<ProblemKind> & { readonly line: number };

/** One language's sentence for each kind of problem. */
export type ProblemSentences = { readonly [Kind in ProblemKind]: (values: ProblemValues[Kind]) => string };

/** Returns a problem's sentence, which does not name the problem's own line. */
export function formatProblem<Kind extends ProblemKind>(
  sentences: ProblemSentences,
  problem: ProblemOf<Kind>,
): string {
  return sentences[problem.kind](problem);
}

/** Carries a problem to `collectProblem`. It never leaves the reader. */
class Refusal extends Error {
  constructor(readonly problem: SituationProblem) {
    super(problem.kind);
  }
}

const maxQuotationLength = 40;

/** Stops reading the current line, or the current check. */
export function refuse(line: number, problem: ProblemOf<ProblemKind>): never {
  const shortened = 'text' in problem && problem.text.length > maxQuotationLength;
  throw new Refusal(
    shortened
      ? { ...problem, line, text: `${problem.text.slice(0, maxQuotationLength)}…` }
      : { ...problem, line },
  );
}

/** Returns the result of `read`. If that refuses the text, adds the problem to `problems` and returns null. */
export function collectProblem<Result>(problems: SituationProblem[], read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    problems.push(error.problem);
    return null;
  }
}
