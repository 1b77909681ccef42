import { describe, expect, test } from 'vitest';
import { situationLimits } from '../../situation/index.js';
import { describeProblem, readSituation } from '../index.js';
import type { ProblemKind } from '../problems.js';

/** A text with " / " between its lines, and the line of its only problem. */
type Example = readonly [text: string, line: number];

const read = (text: string) => readSituation(text.replaceAll(' / ', '\n'));
const listKinds = (text: string): ProblemKind[] => read(text).problems.map(({ kind }) => kind);

const examples: { readonly [Kind in ProblemKind]: readonly Example[] } = {
  textTooLong: [[`A: 1 / B: 1 / C: ${'1 '.repeat(500_000)}`, 3]],
  tooLong: [
    [`${'x'.repeat(25)}: 1`, 1],
    [`A: / B: 1:${'x'.repeat(49)} / C:`, 2],
    [`question: ${'x'.repeat(401)}`, 1],
    [`A: / ${`${'word '.repeat(50)} / `.repeat(4)}B:`, 3],
    [`choices: a | ${'x'.repeat(81)}`, 1],
  ],
  tooManyEntries: [
    [`A: / B: ${'1 '.repeat(101)} / C:`, 2],
    ['A: 0x1ffffffff / B: / C:', 1],
    ['index 100 101 / A: 1 1 / B: / C:', 2],
    ['index 999999999 1000000000 / A: / B: / C:', 2],
  ],
  tooManyChoices: [['choices: 1, 2, 3, 4, 5, 6, 7, 8, 9, 10', 1]],
  tooFewNodes: [
    ['', 1],
    ['A: 1 / B: 1', 2],
  ],
  tooManyNodes: [
    [[...'ABCDEFGHIJKL'].map((name) => `${name}: 1`).join(' / '), 10],
    ['nodes: 1000000000', 1],
  ],
  outOfRange: [
    ['A: 0 1 / B: / C:', 1],
    ['A: / B (term 1000000): / C:', 2],
    ['A: / B (term -1): / C:', 2],
  ],

  unclosed: [
    ['A: [1, 1', 1],
    ['A: 1:"tea', 1],
  ],
  unexpected: [
    ['A (crashed, sleepy): 1', 1],
    ['A (3): 1 1', 1],
    ['A (which was cut off from the others): 1 1', 1],
    ['A: p1 a1 / B: p1 / C:', 1],
    ['Server | term | log | notes', 1],
    ['A: ((((((1))))))', 1],
  ],
  notAnEntry: [
    ['A: 1 / B: 1 two / C: 1', 2],
    ['A: 1 … 2 / B: / C:', 1],
    ['A: 1 -1 / B: / C:', 1],
  ],
  notANode: [
    ['S1: 2 / S2: 2 / S3: 2 / Majority: 2', 4],
    ['Midterm 2026 / Ada: 1 / Jun: 1 / Lea: 1', 1],
    ['A: 1 / Good luck', 2],
    ['Final exam,, / Server,term,log / S1,1,1', 1],
  ],
  missingName: [
    ['A: 1 / 1 1 2', 2],
    ['[1, 1, 2]', 1],
    ['log: 1 1 / A: / B: / C:', 1],
  ],
  missingNumber: [
    ['A (term): 1 / B: / C:', 1],
    ['A: term 1 1 2 / B: / C:', 1],
  ],
  repeated: [
    ['A (term 1, term 2): 1', 1],
    ['protocol: raft / protocol: zab', 2],
    ['nodes: A B A', 1],
  ],
  duplicateName: [['A: 1 / B: 1 / A: 1', 3]],
  unknownNode: [
    ['A: 1 / B (voted for Z): 1 / C: 1', 2],
    ['nodes: A B C / D: 1', 2],
    ['nodes: 3 / crashed: S4', 2],
  ],
  wrongNodeCount: [['nodes: 3 / A: / B: / C: / D:', 1]],
  unknownProtocol: [['protocol: constructor', 1]],
  unknownRule: [
    ['nodes: 3 / rules off: keep-promise', 2],
    ['nodes: 3 / rules off: election', 2],
  ],
  unknownStrategy: [['A: / B (colluding): / C:', 2]],
  fixedQuorum: [
    ['zab / nodes: 3 / quorum: 1', 3],
    ['raft / q1: 1 / nodes: 3', 2],
  ],
  quorumSize: [
    ['quorum: 4 / nodes: 3', 1],
    ['nodes: 3 / q1 = 1, q2 = 0', 2],
  ],
  untypableValues: [['quorum: 1 / A: 1:tea / B: 1:soup / C:', 3]],
  invalidPartition: [
    ['nodes: A B C / partition: A | B', 2],
    ['nodes: A B C / partition: A B | B C', 2],
    ['nodes: A B C / partition: A B C', 2],
  ],
  firstIndex: [
    ['index 0 1 2 / A: 3 / B: 3 / C: 3', 1],
    ['A: / index 4 5 / term 1 1 / B: / index 5 6', 5],
    ['protocol: zab / index 4 5 / A: 1.1 / B: / C:', 3],
    ['A: {index: 0, term: 1} / B: / C:', 1],
  ],
  unalignedRow: [
    ['node term votedFor log / S1 3   1 1', 2],
    ['index S1 S2 S3 / 1 1 1', 2],
    ['Server,,term,log / S1,3,1', 2],
  ],
  missingEntry: [
    ['\t1\t2\t3 / A\t1\t\t2', 2],
    ['A: 1 - 2 / B: / C:', 1],
    ['index 1 2 3 4 / A:    1   2 2 / B:    1 / C:    1', 2],
  ],
  ambiguousPairs: [
    ['A: 1:1 2:1 3:2 / B: 1:1 / C:', 1],
    ['A: (10,3) (11,3) / B: / C:', 1],
    ['A: (1,2) / B: (1,1) / C:', 1],
  ],
  ambiguousDigits: [['A: 1 / B: 1123 / C: 1', 2]],
  ambiguousHeading: [
    ['Before: / S1: 1 / S2: 1 / S3: 1', 1],
    ['top: 1 / Followers: / a: 1 / b: 1 / c: 1', 2],
  ],
  notAZxid: [
    ['protocol: zab / A: 1 2 3 / B: / C:', 2],
    ['A: 0x100000000 / B: / C:', 1],
  ],
  incompleteProposal: [
    ['A: accepted 3 / B: / C:', 1],
    ['A: accepted pizza / B: / C:', 1],
  ],
  mixedBallots: [
    ['A: promised 3.1 / B: promised 4 / C:', 2],
    ['A: promised 3.10 / B: / C:', 1],
  ],

  leader: [
    ['A (leader): 1', 1],
    ['A: 1 / leader: A', 2],
    ['A: 1 1, candidate', 1],
    ['leader is S1', 1],
  ],
  volatileState: [
    ['A (commitIndex 1): 1', 1],
    ['A: 1 / commitIndex: 1', 2],
  ],
  foreignState: [
    ['protocol: raft / A: promised 1 / B: / C:', 2],
    ['A: term 1 / B: promised 1 / C:', 2],
  ],
  untypableState: [['protocol: multi-paxos / A: 1 1 / B: / C:', 2]],
  certificates: [
    ['protocol: pbft / A: 1 / B: / C: / D:', 2],
    ['A: prepared 1 tea', 1],
  ],

  decreasingTerms: [['A: 1 / B: 1 3 2 / C: 1', 2]],
  termBelowLog: [['A: 1 / B (term 1): 1 2 / C: 1', 2]],
  logMatching: [['A: 1 1 3 / B: 1 / C: 1 2 3', 3]],
  twoLeaders: [['A: 1 2 / B: 1 1 2 / C: 1', 2]],
  twoValues: [['A: 1:tea / B: 1 / C: 1:pizza', 3]],
  termWithoutMajority: [['A: 1 2 / B (term 1): 1 / C (term 1): 1', 1]],
  termWithoutVotes: [
    ['A: 1 / B (voted for none): / C (voted for none):', 1],
    ['A (voted for A): 1 / B (voted for B): / C (voted for C):', 1],
  ],
  electionRestriction: [['term: 3 / A: 1 2 / B: 1 2 / C: 1 3', 4]],
  voteWithoutTerm: [['A (voted for B): / B: / C:', 1]],
  voteWithoutCandidate: [
    ['A (term 2, voted for B): / B (term 1): / C:', 1],
    ['term: 1 / A (voted for B): / B (voted for C): / C:', 2],
  ],

  acceptedAbovePromised: [['A: promised 2, accepted 3 tea / B: / C:', 1]],
  twoProposals: [['A: accepted 3 tea / B: / C: accepted 3 pizza', 3]],
  ballotWithoutMajority: [['A: accepted 3 tea / B: promised 2 / C: promised none', 1]],
  valueNotAdopted: [
    ['A: accepted 3 tea / B: accepted 3 tea / C: accepted 4 pizza', 3],
    ['A: promised 4, accepted 3 tea / B: promised 3 / C: accepted 4 pizza', 3],
  ],

  zxidOrder: [['protocol: zab / A: 2.1 1.1 / B: / C:', 2]],
  zxidGap: [['protocol: zab / A: 1.1 1.3 / B: / C:', 2]],
  epochAboveAccepted: [
    ['A (acceptedEpoch 1): 1.1 2.1 / B: 1.1 / C:', 1],
    ['A (acceptedEpoch 1, currentEpoch 2): / B: / C:', 1],
  ],
  twoHistories: [
    ['A: 1.1 2.1 / B: 1.1 1.2 2.1 / C:', 2],
    ['A: 1.1 1.2 2.1 / B (currentEpoch 2): 1.1 / C: 1.1 1.2', 2],
  ],
  twoTransactions: [['protocol: zab / A: 1.1:tea / B: 1.1:pizza / C:', 3]],
  epochWithoutMajority: [['A: 1.1 2.1 / B (acceptedEpoch 1): 1.1 / C (acceptedEpoch 1): 1.1', 1]],
  epochNotSynchronized: [
    ['A: 1.1 1.2 / B: 1.1 1.2 / C: 1.1 2.1', 3],
    ['A: 1.1 2.1 / B (currentEpoch 1): 1.1 / C (currentEpoch 1): 1.1', 1],
  ],
  staleHistory: [['A (currentEpoch 2): 1.1 / B: 1.1 1.2 / C: 1.1 1.2', 1]],
};

test.each(Object.entries(examples))('refuses with %s at the line', (kind, all) => {
  for (const [text, line] of all)
    expect(read(text), text.slice(0, 80)).toMatchObject({ situation: null, problems: [{ kind, line }] });
});

test('names both lines and the rule', () => {
  expect(read('Ada: 1 1 3 / Jun: 1 / Lea: 1 2 3').problems.map(describeProblem)).toEqual([
    'Line 3: Lea and Ada (line 1) both have term 3 at index 3, but differ at index 2. Log Matching requires all earlier entries to be the same.',
  ]);
});

test('reports the mistakes of several lines, but not of a whole page', () => {
  expect(listKinds('A: [1 / B: 1 / C (leader): 1')).toEqual(['unclosed', 'leader']);
  expect(listKinds('Good luck / '.repeat(300))).toHaveLength(10);
});

test('accepts a text of exactly the maximum length', () => {
  const text = 'nodes: 3 #'.padEnd(situationLimits.textLength, '-');
  expect(listKinds(text)).toEqual([]);
  expect(listKinds(`${text}-`)).toEqual(['textTooLong']);
});

describe('a state that only looks impossible', () => {
  test.each([
    [
      'Figure 8 (c) before its entry of term 4, whose term the logs do not show',
      'S1: 1 2 / S2: 1 2 / S3: 1 2 / S4: 1 / S5: 1 3',
    ],
    ['Figure 8 (c)', 'term: 4 / S1: 1 2 4 / S2: 1 2 / S3: 1 2 / S4: 1 / S5 (term 3): 1 3'],
    ['Figure 8 (d)', 'S1: 1 3 / S2: 1 3 / S3: 1 3 / S4: 1 3 / S5: 1 3'],
    ['Figure 8 (e)', 'S1: 1 2 4 / S2: 1 2 4 / S3: 1 2 4 / S4: 1 / S5: 1 3'],
    [
      'a leader that crashed before it stored what it had sent',
      'A (voted for A): 1 / B (voted for A): 1 1 / C:',
    ],
    ['a node that campaigned alone for many terms', 'A (term 9): / B (term 1): 1 / C (term 1): 1'],
    [
      'a majority with one value under different ballots',
      'A: promised 4, accepted 1 tea / B: accepted 3 tea / C: accepted 4 pizza',
    ],
    [
      'a follower that has the history but not yet the epoch',
      'A: 1.1 2.1 / B: 1.1 2.1 / C (currentEpoch 1): 1.1 2.1',
    ],
    [
      'a follower that a later leader has truncated',
      'A (acceptedEpoch 3, currentEpoch 2): 1.1 / B (currentEpoch 2): 1.1 1.2 / C (acceptedEpoch 3): 1.1',
    ],
  ])('is accepted: %s', (_, text) => {
    expect(listKinds(text)).toEqual([]);
  });

  test.each([
    ['log-consistency-check', 'A: 1 1 3 / B: 1 / C: 1 2 3'],
    ['election-restriction', 'term: 3 / A: 1 2 / B: 1 2 / C: 1 3'],
    ['adopt-accepted-value', 'A: accepted 3 tea / B: accepted 3 tea / C: accepted 4 pizza'],
    ['keep-promise', 'A: accepted 3 tea / B: promised 2 / C: promised 2'],
    ['save the vote', 'A: 1 1 3 / B: 1 / C: 1 2 3'],
    ['save the vote', 'A (voted for B): 1 / B (voted for C): 1 / C (voted for C): 1'],
    ['save promises', 'A: accepted 3 tea / B: accepted 3 tea / C: accepted 4 pizza'],
    ['most-recent-history', 'A (currentEpoch 2): 1.1 / B: 1.1 1.2 / C: 1.1 1.2'],
    ['reject-older-epochs', 'A: 1.1 1.2 / B: 1.1 1.2 / C: 1.1 2.1'],
  ])('is accepted only without the rule %s', (rule, text) => {
    expect(listKinds(text)).toHaveLength(1);
    expect(listKinds(`rules off: ${rule} / ${text}`)).toEqual([]);
  });
});
