import { defineText } from '../../../ui/text/language.js';
import type { ChallengeText } from '../challenge.js';

export const text = defineText<ChallengeText>('rescuedEntryChallenge', {
  title: 'A rescued entry',
  goal: ([who]) => `Get ${who}’s “pizza” committed.`,
  now: ([who]) =>
    `ZAB: the leader, ${who}, logged “pizza”, was isolated before replicating it, and crashed. The others are about to start a new epoch without it.`,
  moves: {
    restart: ([who]) => `Restart ${who}`,
    isolateOne: ([, one]) => `Isolate ${one}`,
    isolateOther: ([, , other]) => `Isolate ${other}`,
    heal: () => 'Heal network',
  },
  reasons: {
    newEpoch: (_, [winner]) => `${winner} reached a quorum first and started a new epoch without “pizza”.`,
    newestHistory: ([who]) =>
      `${who} restarted in time, and the node with the newest zxid wins the election.`,
  },
  hint: () => 'A new epoch needs a quorum: three of five.',
});
