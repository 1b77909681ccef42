import { defineText } from '../../../ui/text/language.js';
import type { ChallengeText } from '../challenge.js';

export const text = defineText<ChallengeText>('adoptedValueChallenge', {
  title: 'Rescue red',
  goal: () => 'Get “red” chosen.',
  now: ([holder, , , , asker]) =>
    `Paxos: only ${asker} and ${holder} have accepted “red”. Both are isolated and down. Even on a healed network, ${holder}’s replies arrive last.`,
  moves: {
    proposeBlue: ([, one]) => `${one} proposes “blue”`,
    restart: ([holder]) => `Restart ${holder}`,
    isolate: ([, , other]) => `Isolate ${other}`,
    heal: () => 'Heal network',
  },
  reasons: {
    noQuorum: () => 'No proposer has a quorum of three promises yet: too many nodes are down or isolated.',
    free: ([holder], [who]) =>
      `${who} got three promises without ${holder}’s, so it was free to propose its own value.`,
    bound: ([holder], [who]) =>
      `${who} needed ${holder}’s promise, which reported “red”. It then had to propose “red” in phase 2.`,
  },
  hint: ([holder]) => `Phase 1 needs three promises. Make sure that ${holder}’s is one of them.`,
});
