import type { ballotRules } from '@quorate/protocols/common/log/ballot-rules.js';
import { defineText } from '../../ui/text/language.js';
import { formatCount } from '../../ui/text/sentence.js';
import type { LogRulesText } from './log/rule-book.js';

/** The rules that Paxos and Multi-Paxos share. */
export const ballotRulesText = defineText<LogRulesText<typeof ballotRules>>('ballotRules', {
  groups: {
    phase1: 'Phase 1: Prepare and Promise',
    phase2: 'Phase 2: Accept and Accepted',
    storage: 'Surviving a restart',
  },
  rules: {
    'reject-lower-prepare': {
      name: 'Reject a lower Prepare',
      statement:
        'An acceptor rejects a Prepare whose ballot is below the highest that it has promised, and names that promise.',
      prevents: 'The proposer would otherwise waste time on a ballot that this acceptor won’t accept.',
    },
    'wait-for-majority': {
      name: 'Wait for a majority’s promises',
      statement:
        'A proposer proposes no value until a majority of all acceptors has promised its current ballot. Each acceptor counts once, and a promise for another ballot does not count.',
      prevents: 'It could otherwise miss a chosen value. Any majority includes an acceptor that has it.',
    },
    'save-promises': {
      name: 'Save promises',
      statement:
        'An acceptor saves its promise on disk before it sends Promise or Accepted, and still keeps that promise after a restart.',
      prevents:
        'If it restarts after promising a ballot and before accepting it, it could otherwise accept a lower one, and two values could be chosen.',
    },
    'save-accepted': {
      name: 'Save what is accepted',
      statement:
        'An acceptor saves a value and its ballot on disk before it sends Accepted or counts itself, and still reports them after a restart.',
      prevents: 'A later proposer could otherwise miss a chosen value, and replace it.',
    },
    'unique-ballots': {
      name: 'Never reuse a ballot',
      statement:
        'Each proposer has its own ballot numbers: with three nodes, the first has 1, 4, 7 and so on. It saves a ballot on disk before using it, and never starts it again, even after a restart.',
      prevents: 'One ballot could otherwise carry two values.',
    },
  },
  reasons: {
    'prepare-too-low': ({ me, ballot, promised }) => ({
      did: `${me} refused to promise ballot ${ballot}.`,
      because: `${me} has already promised ballot ${promised}, which is higher.`,
    }),
    'too-few-promises': ({ me, ballot, promises, needed }) => ({
      did: `${me} waits for more promises.`,
      because: `Ballot ${ballot} has ${formatCount(promises, 'promise')}. A quorum is ${needed}.`,
    }),
    'majority-promised': ({ me, ballot, promises, needed }) => ({
      did: `${me} completed phase 1.`,
      because: `Ballot ${ballot} has ${formatCount(promises, 'promise')}. A quorum is ${needed}.`,
    }),
    'late-promise': ({ me, ballot, hasMajority }) => ({
      did: `${me} ignored the promise.`,
      because: hasMajority
        ? `A quorum had already promised ballot ${ballot}, so ${me} is in phase 2.`
        : `${me} is no longer collecting promises for ballot ${ballot}.`,
    }),
    'foreign-ballot': ({ me, from, ballot, owner }) => ({
      did: `${me} ignored ${from}’s message.`,
      because: `Ballot ${ballot} belongs to ${owner ?? 'no node'}, so ${from} may not use it.`,
    }),
  },
});
