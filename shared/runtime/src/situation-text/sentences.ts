import { formatProblem, type ProblemSentences, type SituationProblem } from './problems.js';

const listKnown = (known: readonly string[]): string =>
  known.length === 0 ? 'It has none.' : `Choose from ${known.join(', ')}.`;

export const englishProblemSentences: ProblemSentences = {
  textTooLong: ({ limit }) => `The text is too long. A situation has at most ${limit} characters.`,
  tooLong: ({ part, limit }) => `A ${part} has at most ${limit} characters.`,
  tooManyEntries: ({ limit }) => `A log has at most ${limit} entries.`,
  tooManyChoices: ({ limit }) => `A question has at most ${limit} choices.`,
  tooFewNodes: ({ count, min }) =>
    count === 0
      ? 'Write one line for each node, such as “S1: 1 1 2”.'
      : `This protocol needs at least ${min} nodes. Add a line for each, or “nodes: ${min}” to add empty ones.`,
  tooManyNodes: ({ max }) => `A situation has at most ${max} nodes.`,
  outOfRange: ({ text, min, max }) => `“${text}” must be a whole number from ${min} to ${max}.`,

  unclosed: ({ text }) => `The ${text} is not closed.`,
  unexpected: ({ text }) => `“${text}” cannot be read here.`,
  notAnEntry: ({ text }) => `“${text}” is not a log entry. Write its term, such as 2, or 2:tea with a value.`,
  notANode: ({ text }) =>
    `“${text}” is neither a node nor a setting. Put a colon after a node’s name, or # before a comment.`,
  missingName: () => 'Start the line with the node’s name, as in “S1: 1 1 2”.',
  missingNumber: ({ text }) => `“${text}” needs one number after it.`,
  repeated: ({ text }) => `“${text}” is given twice.`,
  duplicateName: ({ name, otherLine }) => `Line ${otherLine} already has a node named ${name}.`,
  unknownNode: ({ name }) => `No node is named ${name}.`,
  wrongNodeCount: ({ count, listed }) => `This line says ${count} nodes, but ${listed} are listed.`,
  unknownProtocol: ({ text, known }) => `“${text}” is not a protocol. ${listKnown(known)}`,
  unknownRule: ({ text, known }) =>
    `“${text}” is not a rule that this protocol can switch off. ${listKnown(known)}`,
  unknownStrategy: ({ text, known }) =>
    `“${text}” is not a Byzantine behaviour of this protocol. ${listKnown(known)}`,
  fixedQuorum: ({ text, protocol }) =>
    `“${text}” cannot be set under “protocol: ${protocol}”. Raft and PBFT take “quorum”, and Paxos also “q1” and “q2”.`,
  quorumSize: ({ size, nodes }) =>
    `A quorum of ${size} is impossible with ${nodes} nodes. Use 1 to ${nodes}.`,
  invalidPartition: () => 'Put each node on exactly one side, as in “partition: S1 S2 | S3”.',
  firstIndex: ({ index }) =>
    `Logs start at index 1, not ${index}. Add the earlier entries, or number these from 1.`,
  unalignedRow: () =>
    'It is unclear which column each value is in. Separate the cells by tabs or |, or write - in an empty one.',
  missingEntry: ({ index }) => `Entry ${index} is missing, but later ones follow. A log has no holes.`,
  ambiguousPairs: ({ text }) =>
    `It is unclear which number in “${text}” is the term. Write only the terms, as in 1 1 2, and put a numeric value in quotes, as in 2:"5". For zxids, add “protocol: zab”.`,
  ambiguousDigits: ({ text }) =>
    `Is “${text}” one term or several? Put spaces between terms, or write [${text}] for a single entry.`,
  ambiguousHeading: ({ text }) =>
    `Is “${text}” a heading or a node? Put # before a heading, or write “none” after an empty node’s name.`,
  notAZxid: ({ text }) => `“${text}” is not a zxid. Write the epoch and a counter from 1, as in 1.1 1.2 2.1.`,
  incompleteProposal: () => 'An accepted proposal needs a ballot and a value, as in “accepted 3 pizza”.',
  mixedBallots: () => 'Write all ballots as whole numbers, or all as round.server with a server from 0 to 9.',

  leader: () =>
    'A situation starts without a leader or candidate. Remove the role, start, and then time that node out.',
  volatileState: ({ text }) =>
    `“${text}” is not on a node’s disk, so it cannot be typed. Remove it: the nodes work it out again as they run.`,
  foreignState: ({ text, protocol }) =>
    `“${text}” is not part of a node’s state under “protocol: ${protocol}”.`,
  untypableState: ({ protocol }) =>
    `Under “protocol: ${protocol}”, give only the nodes and their faults. State can be typed for Raft, Paxos and ZAB.`,
  certificates: () =>
    'PBFT’s state consists of signed certificates, which cannot be typed. Give only the nodes and their faults.',
  untypableValues: ({ name, other, otherLine, index, term }) =>
    `${name} and ${other} (line ${otherLine}) have different values at index ${index} in term ${term}. These rules allow that, but it cannot be typed. Start before it, and elect both leaders.`,

  decreasingTerms: ({ index, term, previous }) =>
    `Entry ${index} has term ${term}, after an entry of term ${previous}. Terms never decrease along a log.`,
  termBelowLog: ({ term, lastTerm }) =>
    `This node is in term ${term}, but has an entry of term ${lastTerm}. A node adopts a term before it stores that term’s entries.`,
  logMatching: ({ name, other, otherLine, index, term, differsAt }) =>
    `${name} and ${other} (line ${otherLine}) both have term ${term} at index ${index}, but differ at index ${differsAt}. Log Matching requires all earlier entries to be the same.`,
  twoLeaders: ({ name, other, otherLine, term, differsAt }) =>
    `${name} and ${other} (line ${otherLine}) both have entries of term ${term}, but differ at index ${differsAt}. A term has one leader, and by Log Matching both logs would match that leader’s.`,
  twoValues: ({ name, other, otherLine, index, term }) =>
    `${name} and ${other} (line ${otherLine}) have different values at index ${index} in term ${term}. By Log Matching, an index and a term identify one entry.`,
  termWithoutMajority: ({ term, count, needed }) =>
    `Term ${term} has entries, so a quorum of ${needed} elected its leader. But only ${count} of the nodes reached that term.`,
  termWithoutVotes: ({ term }) =>
    `Term ${term} has entries, so it had a leader. But with these votes, no node had a quorum in that term.`,
  electionRestriction: ({ term }) =>
    `The leader of term ${term} could not have been elected. By the election restriction, too many nodes had a more up-to-date log.`,
  voteWithoutTerm: () => 'Nobody votes in term 0. Give the term of this vote, as in “term 1”.',
  voteWithoutCandidate: ({ name, other, otherLine, term }) =>
    `${name} voted for ${other} in term ${term}, but line ${otherLine} shows that ${other} was no candidate then. A candidate enters the term and votes for itself.`,

  acceptedAbovePromised: ({ ballot, promised }) =>
    `This node accepted ballot ${ballot}, but promised only ${promised}. Accepting a ballot raises the promise to it.`,
  twoProposals: ({ name, other, otherLine, ballot }) =>
    `${name} and ${other} (line ${otherLine}) accepted different values in ballot ${ballot}. A ballot has only one value.`,
  ballotWithoutMajority: ({ ballot, count, needed }) =>
    `Ballot ${ballot} was accepted, so a quorum of ${needed} promised it first. But only ${count} of the nodes promised ${ballot} or higher.`,
  valueNotAdopted: ({ ballot, earlier, value }) =>
    `Ballot ${ballot} must propose “${value}”. Every quorum that promised a ballot above ${earlier} includes a node that accepted “${value}” in ballot ${earlier}, and a proposer adopts the highest accepted value.`,

  zxidOrder: ({ zxid, previous }) => `${zxid} follows ${previous}. Zxids increase along a history.`,
  zxidGap: ({ zxid, previous }) =>
    `${zxid} follows ${previous}. A follower accepts an epoch’s transactions in order, without gaps.`,
  epochAboveAccepted: ({ epoch, acceptedEpoch }) =>
    `This node is in epoch ${epoch}, but its acceptedEpoch is ${acceptedEpoch}. A node accepts an epoch before it takes part in it.`,
  twoHistories: ({ name, other, otherLine, epoch }) =>
    `${name} and ${other} (line ${otherLine}) are both in epoch ${epoch}, but differ before it. An epoch has one leader, whose history each follower adopts first.`,
  twoTransactions: ({ name, other, otherLine, zxid }) =>
    `${name} and ${other} (line ${otherLine}) have different values at ${zxid}. A zxid identifies one transaction.`,
  epochWithoutMajority: ({ epoch, count, needed }) =>
    `Epoch ${epoch} has begun, so a quorum of ${needed} accepted it. But only ${count} of the nodes have an acceptedEpoch of ${epoch} or higher.`,
  epochNotSynchronized: ({ epoch, count, needed }) =>
    `Epoch ${epoch} has transactions, so a quorum of ${needed} adopted its leader’s history first. But only ${count} of the nodes can have done so.`,
  staleHistory: ({ epoch }) =>
    `Epoch ${epoch} cannot have begun with this history. Every quorum that accepted it includes a more recent one, and a leader starts from the most recent.`,
};

/** Returns a problem in English, with its line: "Line 2: No node is named S9." */
export function describeProblem(problem: SituationProblem): string {
  return `Line ${problem.line}: ${formatProblem(englishProblemSentences, problem)}`;
}
