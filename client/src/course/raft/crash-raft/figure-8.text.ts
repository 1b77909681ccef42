import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** At index 1, `first` has pizza from `oldTerm`, and `rival` has tea from `rivalTerm`. */
export type Figure8Facts = NamedFacts<
  'pizza' | 'tea' | 'first' | 'voter' | 'rival' | 'node',
  'oldTerm' | 'rivalTerm'
>;

export const text = defineText('figure8Round', {
  title: 'Play Figure 8',
  goal: 'Of three voters, two former leaders each have an entry that they never sent. You decide who times out.',
  question: 'A leader has copied an entry to a majority. Can it still be overwritten?',
  choices: {
    never: {
      label: 'No, it is committed',
      reply: 'A leader counts copies only for entries of its own term.',
    },
    depends: {
      label: 'Yes, if it is from an earlier term',
      reply: 'A rival whose last entry has a later term can still win.',
    },
    always: {
      label: 'Yes, until every node has it',
      reply: 'For an entry of the leader’s own term, a majority is enough.',
    },
  },
  timeOut: 'Time out now',
  goals: {
    replicate: ({ first, pizza, voter, rival }: Figure8Facts) => ({
      body: `Get ${first} elected, so that ${pizza} reaches a majority. Submit nothing new.`,
      turns: { first: `Get elected, so that your ${pizza} reaches a majority. Submit nothing new.` },
      hint: `Make ${first} time out, again if necessary. It needs ${voter}’s vote. Its entries for ${rival} are delayed.`,
    }),
    challenge: ({ pizza, rival }: Figure8Facts) => ({
      body: `Two of three voters have ${pizza}. Can ${rival} still get elected? Try it.`,
      turns: { rival: `Two of three voters have ${pizza}. Can you still get elected? Try it.` },
      hint: `Make ${rival} time out, again if necessary. A voter compares the terms of the last entries first.`,
    }),
  },
  remarks: {
    down: ({ node }: Figure8Facts) => `${node} is down. Restart it for this election.`,
    cut: ({ node }: Figure8Facts) => `${node}’s links are cut. Restore them for this election.`,
  },
  verdicts: {
    overwritten: {
      summary: 'Overwritten despite a majority',
      explain: ({ rival, tea, rivalTerm, pizza, oldTerm }: Figure8Facts) =>
        `${rival} could win because ${tea} (term ${rivalTerm}) is newer than ${pizza} (term ${oldTerm}). It then overwrote ${pizza}, which a majority had stored. So a leader [commits](commit) an older entry only along with one from its own term.`,
    },
    protected: {
      summary: 'A newer entry protects it',
      explain: ({ first, rivalTerm, pizza }: Figure8Facts) =>
        `${first} also copied a command from its new term to a majority, which now [refuses](electionRestriction) a log that ends in term ${rivalTerm}. So ${pizza} is safe, as in part (e) of the figure. Try it without a new command.`,
    },
    rivalRepaired: {
      summary: 'The rival entry is gone',
      explain: ({ rival, tea, pizza }: Figure8Facts) =>
        `A leader has replaced ${rival}’s ${tea} with ${pizza}, so no entry is left that could overwrite ${pizza}.`,
    },
    rivalFirst: {
      summary: 'The rival entry has spread',
      explain: ({ rival, tea, node, pizza }: Figure8Facts) =>
        `${rival} was elected, and ${tea} reached ${node}. A log that ends with ${pizza} can no longer win an election.`,
    },
  },
});
