import { defineText } from '../../../ui/text/language.js';
import type { ChallengeText } from '../challenge.js';

export const text = defineText<ChallengeText>('pbftDivergenceChallenge', {
  title: 'One Byzantine node too many',
  goal: ([, , one, two]) => `${one} and ${two} are correct replicas. Make them commit different commands.`,
  now: ([leader, other]) =>
    `PBFT: ${leader} is the primary, and ${other} is down. Four replicas (3f + 1) tolerate f\u00a0=\u00a01 crashed or Byzantine replica.`,
  moves: {
    leaderEquivocates: ([leader]) => `Make ${leader} equivocate`,
    otherEquivocates: ([, other]) => `Make ${other} equivocate`,
    restart: ([, other]) => `Restart ${other}`,
    submitTwo: ([, , one, two]) => `${one} submits “tea”, ${two} submits “pizza”`,
  },
  reasons: {
    isDown: ([, other]) => `${other} is down and can’t send anything.`,
    noByzantine: () => 'No replica is Byzantine, so they all agree.',
    oneByzantine: () =>
      'One replica is Byzantine. Each order needs a quorum of three, and any two quorums share a correct replica.',
    twoByzantine: () => 'Two replicas are Byzantine now, but no commands have been submitted since.',
    diverged: ([, , one, two]) =>
      `Two Byzantine replicas voted for both orders, so ${one} and ${two} each saw a quorum of three.`,
  },
  hint: () =>
    'You need f + 1 = 2 Byzantine replicas, and both must be up. A crashed replica can’t be made Byzantine.',
});
