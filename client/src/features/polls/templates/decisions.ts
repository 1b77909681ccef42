import { countRunningVoters } from './lookups.js';
import { findChoiceIndex, type PollTemplates, pollNoProgressTimeoutMs } from './poll-template.js';

/** Poll templates for protocols that choose a single value. */
export const decisionPollTemplates = {
  /** Asks the class which of two competing values will be chosen. */
  'which-value': {
    offer: ({ narration, protocol, quorum }) => {
      const rivals = protocol.decision?.findRivalValues(narration, quorum) ?? null;
      if (rivals === null) return null;
      const { accepted, acceptor, proposer, wanted } = rivals;
      return { about: [accepted, acceptor, proposer, wanted], choices: [accepted, wanted, 'nothing'] };
    },
    answer: ({ choices }, { narration, protocol, quorum, watchedMs }) => {
      const chosen = protocol.decision?.findChosenValue(narration) ?? null;
      if (chosen !== null) return findChoiceIndex(choices, chosen);
      return countRunningVoters(narration, quorum) < quorum.needed && watchedMs >= pollNoProgressTimeoutMs
        ? findChoiceIndex(choices, 'nothing')
        : null;
    },
  },
} satisfies PollTemplates;
