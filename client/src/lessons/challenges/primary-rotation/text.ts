import { defineText } from '../../../ui/text/language.js';
import type { ChallengeText } from '../challenge.js';

export const text = defineText<ChallengeText>('primaryRotationChallenge', {
  title: 'Three view changes',
  goal: ([, , , last]) => `Get “tea” committed while ${last} is the primary.`,
  now: (cast) =>
    `PBFT: the primary rotates in the order ${cast.join(', ')}. Four replicas tolerate one fault.`,
  moves: {
    crashLeader: () => 'Crash the primary',
    restart: () => 'Restart crashed nodes',
    submit: () => 'Submit “tea”',
  },
  reasons: {
    noTimeoutYet: () => 'A view change starts only when a pending request times out.',
    toleratesOne: () => 'One of four is down, and the other three are exactly a quorum.',
    otherPrimary: ([, , , last]) => `“tea” is committed, but ${last} was not the primary.`,
    twoAreDown: () => 'Two of four are down, so there is no quorum to commit anything.',
    rotated: ([, , , last]) =>
      `${last} was not elected. Each view change passed the role to the next replica.`,
  },
  hint: () => 'Restart the crashed replica before you crash the next primary.',
});
