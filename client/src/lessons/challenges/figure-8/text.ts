import { defineText } from '../../../ui/text/language.js';
import type { ChallengeText } from '../challenge.js';

export const text = defineText<ChallengeText>('figureEightChallenge', {
  title: 'Stored but not committed',
  goal: () => 'Three of five nodes have stored “pizza”. Get a different entry committed at its index.',
  now: ([leader, last]) =>
    `Raft: ${leader} is the leader again and is replicating “pizza” from an old term. ${last} is down, and has an entry from a newer term.`,
  moves: {
    crash: ([leader]) => `Crash ${leader}`,
    restart: ([, last]) => `Restart ${last}`,
    lastTimesOut: ([, last]) => `Time out ${last} now`,
    otherTimesOut: ([, , other]) => `Time out ${other} now`,
  },
  reasons: {
    committed: () => '“pizza” is committed, and a committed entry is never lost.',
    hasVoted: (_, [voter]) => `${voter} has already voted in this term. Another timeout starts a new term.`,
    newerTerm: ([, last]) =>
      `${last}’s last entry had a newer term, so it won the election. An entry from an old term is not committed just because a majority stores it (Raft paper, Figure 8).`,
  },
  hint: ([leader]) =>
    `“pizza” commits as soon as a quorum stores an entry from ${leader}’s new term. That entry is in flight.`,
});
