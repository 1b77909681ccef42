import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import type { CrashOutcome } from '../set-up.js';

type Facts = NamedFacts<'sender' | 'reached' | 'lossy' | 'last' | 'pizza' | 'tea'>;

export const text = defineText('bestEffortLesson', {
  title: 'Best-effort broadcast',
  summary: 'The simplest broadcast: sending, delivering, and a sender that crashes halfway.',
  source: 'Cachin, Guerraoui and Rodrigues (2011), section 3.2',
  keyTerms: {
    algorithm: ['Delivery'],
    conclusion: ['Best-effort broadcast'],
  },
  steps: {
    algorithm: ({ sender, lossy, pizza }: Facts) => ({
      headline: `${sender} sends ${pizza} to every node, but one copy is lost.`,
      body: `A broadcast is one message for all nodes. A receiver acknowledges its copy and [delivers](deliver) it, which means passing it to the application. The copy for ${lossy} never arrives.`,
    }),
    delivered: ({ sender, lossy, pizza }: Facts) => ({
      headline: `${sender} sends it again, and every node has delivered ${pizza}.`,
      body: `${lossy} did not acknowledge in time, so ${sender} retransmitted the copy. Receivers drop duplicates. That is the whole algorithm.`,
    }),
    halfway: ({ sender, reached, lossy, last, tea }: Facts) => ({
      headline: `${sender} is halfway through broadcasting ${tea}.`,
      body: `${reached} has delivered it. The copy for ${lossy} was lost again, and the one for ${last} has not left yet. Next, ${sender} crashes.`,
    }),
    predict: ({ sender, reached, lossy, last, tea }: Facts) => ({
      headline: `${sender} has crashed.`,
      body: 'The other nodes keep running, and from now on the network loses nothing.',
      question: `Will ${lossy} and ${last} deliver ${tea}?`,
      choices: {
        lossy: {
          label: `Only ${lossy}`,
          reply: 'The network does not resend a lost copy. Only the sender does.',
        },
        last: {
          label: `Only ${last}`,
          reply: 'A copy in flight could still arrive, but this one never left.',
        },
        both: { label: 'Both', reply: `${reached} has the message, but a receiver does not relay it.` },
        neither: { label: 'Neither', reply: 'Only the sender ever sends the message, and it has crashed.' },
      },
    }),
    missed: ({ reached, lossy, last, tea }: Facts) => ({
      headline: `${reached} has delivered ${tea}, but ${lossy} and ${last} never will.`,
      body: `The cluster ran on, and no node sent ${tea}. ${lossy} and ${last} cannot ask for it, because they do not know that it exists.`,
    }),
    explore: () => ({
      headline: 'When does a crash leave the receivers in disagreement?',
      body: 'This is a new run, in which no copy is lost. Choose how many copies leave before the sender crashes.',
    }),
    conclusion: () => ({
      headline: 'Best effort guarantees delivery only if the sender does not crash.',
      body: '[Best-effort broadcast](bestEffortBroadcast) overcomes lost copies as long as the sender is [correct](correctNode). To do better, the receivers must help. The next lesson shows how they notice a crash.',
    }),
  },
  experiment: ([sender]: readonly string[]) => ({
    label: `${sender} crashes after`,
    formatValue: (copies: number) => `${copies} ${copies === 1 ? 'copy' : 'copies'}`,
    describe: ({ delivered, isViolation }: CrashOutcome) => ({
      summary: `${delivered} of 3 delivered`,
      headline: isViolation
        ? `Only ${delivered} of the 3 receivers delivered, so they disagree.`
        : `${delivered === 0 ? 'No' : 'Every'} receiver delivered, so they agree, but only by luck.`,
    }),
  }),
});
