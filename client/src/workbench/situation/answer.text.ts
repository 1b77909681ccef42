import { defineText } from '../../ui/text/language.js';
import { formatEntryRange, joinNames } from '../../ui/text/lists.en.js';
import { formatCount, pluralize } from '../../ui/text/sentence.js';

type Names = readonly string[];

const afterPromises = (quorums: string | null): string =>
  quorums === null ? 'Whichever quorum promises,' : `After promises from ${quorums},`;

/** The words of Show the answer. A null list of quorums stands for all of them. */
export const answerText = defineText('situationAnswer', {
  noQuorum: 'No quorum is up and connected.',
  quorums: (sets: Names, omitted: number) =>
    joinNames(omitted === 0 ? sets : [...sets, formatCount(omitted, 'other quorum')], 'or'),
  raft: {
    canWin: 'can win',
    nobody: 'Nobody can win an election now.',
    winners: (names: Names) =>
      `${names.length === 1 ? 'Only ' : ''}${joinNames(names)} can win an election now.`,
    needs: (quorum: number, nodes: number) => `A candidate needs ${quorum} of ${formatCount(nodes, 'vote')}.`,
    noRestriction: 'The election restriction is off, so logs are not compared.',
    common: (winners: number, count: number) =>
      `${winners === 1 ? 'The winner holds' : 'Every possible winner holds'} the marked ${formatEntryRange(1, count)}.`,
    wins: (name: string, voters: Names) =>
      `${name} can win, with the ${pluralize(voters.length, 'vote')} of ${joinNames(voters)}.`,
    loses: (name: string, voters: Names) =>
      voters.length > 1
        ? `${name} gets only ${voters.length} votes: ${joinNames(voters)}.`
        : `${name} gets only its own vote.`,
    hasVoted: (names: Names) =>
      `${joinNames(names)} ${pluralize(names.length, 'has', 'have')} already voted in that term.`,
    laterTerm: (names: Names) =>
      `${joinNames(names)} ${pluralize(names.length, 'is', 'are')} in a later term.`,
    mustBeFirst: (names: Names) =>
      `It steps down when it receives the later term of ${joinNames(names, 'or')}, so the votes must arrive first.`,
    scope: 'This is about the first election after the typed start. Later elections can end differently.',
  },
  paxos: {
    none: 'No value is chosen yet.',
    noneHeld:
      'No quorum holds a value under one ballot. With these rules, a chosen one may have been overwritten.',
    several: (values: Names) =>
      `${joinNames(values.map((value) => `“${value}”`))} are ${values.length > 2 ? 'all' : 'both'} chosen, which violates agreement.`,
    chosen: (value: string) => `“${value}” is chosen.`,
    maybe: (value: string) => `“${value}” may have been chosen.`,
    rule: (quorum: number, nodes: number) =>
      `A value is chosen once ${quorum} of ${formatCount(nodes, 'acceptor')} ${pluralize(quorum, 'has', 'have')} accepted it under the same ballot.`,
    accepted: (names: Names, ballot: number) => `${joinNames(names)} accepted it under ballot ${ballot}.`,
    unclear: (names: Names) =>
      `${joinNames(names)} hold it under different ballots, and an acceptor keeps only the last one that it accepted.`,
    bound: (value: string, quorums: string | null) =>
      `${afterPromises(quorums)} a new proposer must propose “${value}”.`,
    free: (quorums: string | null) => `${afterPromises(quorums)} a new proposer may propose its own value.`,
    depends: (values: Names, isFree: boolean) =>
      `Depending on the quorum, a new proposer proposes ${joinNames([...values.map((value) => `“${value}”`), ...(isFree ? ['its own value'] : [])], 'or')}.`,
    scope: 'This is about the first new ballot after the typed start.',
  },
  zab: {
    only: (names: Names) => `Every quorum adopts the history of ${joinNames(names)}.`,
    depends: 'The adopted history depends on the quorum.',
    rule: (quorum: number, nodes: number) =>
      `A quorum is ${quorum} of ${nodes}. It adopts its most recent history: the highest currentEpoch, and then the highest zxid.`,
    adopted: (names: Names, epoch: number, zxid: string | null, quorums: string | null) =>
      `The history of ${joinNames(names)} has currentEpoch ${epoch}, and ${zxid === null ? 'is empty' : `ends at zxid ${zxid}`}.${quorums === null ? '' : ` It is adopted by ${quorums}.`}`,
    scope: 'This is about the first new epoch after the typed start.',
  },
});
