import { defineSentences, formatEventField } from '../../ui/text/event-sentences.js';
import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/lists.en.js';
import { formatCount, formatNumber, pluralize } from '../../ui/text/sentence.js';
import type { LogText } from '../common/log/describe.js';

/**
 * Text for Multi-Paxos. An entry that is not known to be chosen is called "accepted" instead of
 * "uncommitted".
 */
export const multiPaxosText = defineText('multiPaxos', {
  name: 'Multi-Paxos',
  description: 'a replicated log, with one Paxos instance per slot',
  survives: 'Survives crashes of a minority, for a whole log',
  indices: { lastIndex: 'last slot', commitIndex: 'chosen', appliedIndex: 'applied' },
  roles: {
    preparing: 'phase 1: prepare',
    acceptor: 'acceptor',
    leading: 'leader',
  },
  wording: {
    epoch: 'ballot',
    pauseAtVote: 'a proposer receives a promise',
    epochLabel: (epoch) => (epoch === 0 ? '' : `ballot ${epoch}`),
    committedSoFar: 'Chosen so far',
    allDownWhy: (count) =>
      count === 0 ? '' : `${formatCount(count, 'chosen command is', 'chosen commands are')} safe on disk.`,
    notCommittedWhy: ({ count, of, isLowerBound }, needed) =>
      count < needed
        ? `${isLowerBound ? 'At least ' : ''}${count} of ${of} acceptors ${pluralize(count, 'has', 'have')} accepted it. The quorum is ${needed}.`
        : `${isLowerBound ? 'At least ' : ''}${count} of ${of} acceptors have accepted it, but the leader has not learned that yet.`,
    committed: (author, command) => `${author}’s “${command}” is chosen.`,
    committedWhy: () => 'A quorum accepted it in phase 2, so no other value can be chosen for its slot.',
    committedOnRetry: 'Another value took its first slot, so it was resent.',
    overwrittenWhy: 'It was not chosen for that slot, so a higher ballot replaced it.',
    ownCommitted: (command) => `Your “${command}” is chosen.`,
    pauseAtCommit: 'a command is chosen',
  },
  electedWhy: (node: string, epoch: number) =>
    `${node} asked with ballot ${formatNumber(epoch)}, and a quorum promised to reject any lower ballot.`,
  noLeaderWhy: 'The first node to time out starts phase 1 (prepare) with a higher ballot.',
  countdown: (seconds: number) =>
    `The first node times out in ${seconds}\u00a0s, and starts phase 1 with a higher ballot.`,
  blockedProposer: (proposer: string, needed: number) =>
    `${proposer} cannot collect ${needed} promises while these faults last.`,
  rejectedProposer: (proposer: string, leader: string) =>
    `${proposer} tries to take over, but nodes that still get ${leader}’s heartbeats refuse.`,
  leaderChanges: {
    'phase-1': {
      text: (names: readonly string[]) => `Phase 1: ${summarizeNames(names)} sends Prepare.`,
      why: (ballot: number, needed: number, of: number) =>
        `Ballot ${formatNumber(ballot)} needs promises from a quorum: ${needed} of ${of}.`,
    },
  },
  fields: {
    promised: 'promised ballot',
    accepted: 'accepted, not yet chosen',
  },
  events: defineSentences({
    'note:ballot-won': (me, d) =>
      `${me} completed phase 1 and is the leader: a quorum promised ballot ${formatEventField(d, 'ballot')} for all later slots.`,
  }),
} satisfies LogText<'phase-1'> & Record<'blockedProposer' | 'rejectedProposer', unknown>);
