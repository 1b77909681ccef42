import { chosenIn, runningIn } from '../decision.js';
import { upOf } from './lookups.js';
import { type Family, nothingMs, placeOf } from './question.js';

/** Poll templates for single-decree Paxos. */
export const decisions = {
  /**
   * Offered when a value's proposer has crashed, exactly a quorum of acceptors is running, one of them has
   * accepted the value, and another node wants to propose a different value.
   */
  'which-value': {
    offer: ({ story, quorum }) => {
      const running = runningIn(story, quorum);
      const [held] = running
        .flatMap(({ node, ballots: { accepted, quorum: needed } }) =>
          accepted !== null && needed === running.length ? [{ node, ...accepted }] : [],
        )
        .sort((a, b) => b.ballot - a.ballot);
      if (held === undefined || chosenIn(story) !== null) return null;
      const { text: value, by } = held.value;
      const members = [...story.members].filter(([, { isUp }]) => isUp);
      // Once a proposer is in phase 2, the screen already shows the answer.
      if (members.some(([node, { role }]) => node === by || role === 'proposing')) return null;
      const wishes = members.flatMap(([node, { observation }]) => {
        const wanted = observation?.detail['wanted'];
        return typeof wanted === 'string' && wanted !== value ? [{ node, wanted }] : [];
      });
      const [wish] = wishes;
      if (wish === undefined) return null;
      return {
        about: [value, held.node, wish.node, wish.wanted],
        choices: [value, wish.wanted, 'nothing'],
      };
    },
    answer: ({ choices }, { story, quorum, watchedMs }) => {
      const chosen = chosenIn(story);
      if (chosen !== null) return placeOf(choices, chosen.text);
      return upOf(story, quorum) < quorum.needed && watchedMs >= nothingMs
        ? placeOf(choices, 'nothing')
        : null;
    },
  },
} satisfies Family;
