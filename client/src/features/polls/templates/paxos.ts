import { findChosenValue, findRunningAcceptors } from '../../../model/narration/paxos-headline.js';
import { countRunningVoters } from './lookups.js';
import { findChoiceIndex, type PollTemplates, pollNoProgressTimeoutMs } from './poll-template.js';

/** Poll templates for single-decree Paxos. */
export const paxosPollTemplates = {
  /**
   * Asks the class which of two competing values Paxos will choose. It is offered when one value was accepted
   * by an acceptor before its proposer crashed, and another node wants to propose the other. Exactly a quorum
   * must be running, so the new proposer is certain to learn of the first value.
   */
  'which-value': {
    offer: ({ narration, quorum }) => {
      const running = findRunningAcceptors(narration, quorum);
      const [held] = running
        .flatMap(({ node, ballots: { accepted, quorum: needed } }) =>
          accepted !== null && needed === running.length ? [{ node, ...accepted }] : [],
        )
        .sort((a, b) => b.ballot - a.ballot);
      if (held === undefined || findChosenValue(narration) !== null) return null;
      const { text: value, by } = held.value;
      const members = [...narration.members].filter(([, { isUp }]) => isUp);
      // Once a proposer is in phase 2, the screen already shows the answer.
      if (members.some(([node, { role }]) => node === by || role === 'proposing')) return null;
      const rivals = members.flatMap(([node, { observation }]) => {
        const wanted = observation?.detail['wanted'];
        return typeof wanted === 'string' && wanted !== value ? [{ node, wanted }] : [];
      });
      const [rival] = rivals;
      if (rival === undefined) return null;
      return {
        about: [value, held.node, rival.node, rival.wanted],
        choices: [value, rival.wanted, 'nothing'],
      };
    },
    answer: ({ choices }, { narration, quorum, watchedMs }) => {
      const chosen = findChosenValue(narration);
      if (chosen !== null) return findChoiceIndex(choices, chosen.text);
      return countRunningVoters(narration, quorum) < quorum.needed && watchedMs >= pollNoProgressTimeoutMs
        ? findChoiceIndex(choices, 'nothing')
        : null;
    },
  },
} satisfies PollTemplates;
