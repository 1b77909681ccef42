import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import type { CrashOutcome } from '../set-up.js';

type Facts = NamedFacts<'sender' | 'holder' | 'one' | 'other' | 'tea'>;

export const text = defineText('reliableBroadcastLesson', {
  title: 'Reliable broadcast',
  summary:
    'The sender crashes halfway again, but now the nodes have a failure detector and must satisfy agreement.',
  source: 'Cachin, Guerraoui and Rodrigues (2011), section 3.3',
  keyTerms: {
    predict: ['Suspecting the sender'],
    relayed: ['Reliable broadcast'],
  },
  steps: {
    halfway: ({ sender, holder, tea }: Facts) => ({
      headline: `${sender} broadcasts ${tea}, and has reached only ${holder}.`,
      body: `[Reliable broadcast](reliableBroadcast) promises [agreement](agreement): if one [correct node](correctNode) delivers a message, all correct nodes do. Each node keeps what it receives, and runs a [failure detector](failureDetector). Next, ${sender} crashes.`,
    }),
    predict: ({ sender, holder }: Facts) => ({
      headline: `${sender} has crashed, and the others suspect it.`,
      body: `${holder} cannot undo its [delivery](deliver). To relay a message is to send it on in the sender’s place. Any node might crash next.`,
      question: `Nodes relay a suspect’s broadcasts. How many of those drawn will?`,
      choices: {
        none: { label: '0', reply: 'That holds only while they trust the sender, which may never restart.' },
        one: {
          label: '1',
          reply: `${holder} starts, but could also crash halfway. So its receivers relay too.`,
        },
        two: { label: '2', reply: 'The last receiver does not know that it is the last, so it relays too.' },
        three: { label: '3', reply: 'Every node that has the message and suspects its sender relays it.' },
      },
    }),
    relayed: ({ holder, one, other, tea }: Facts) => ({
      headline: `${holder} relays ${tea}. ${one} and ${other} deliver it, and relay it too.`,
      body: 'A node relays every message whose original sender it suspects. That creates duplicates. A node recognises one by the original sender and its sequence number, not by the content, and drops it.',
    }),
    explore: () => ({
      headline: 'Can any crash point make the receivers disagree now?',
      body: 'Choose how many copies leave before the sender crashes. Look for a run in which no receiver delivers, and decide whether it violates agreement.',
    }),
    conclusion: () => ({
      headline: 'All correct nodes deliver the message, or none of them does.',
      body: 'A correct sender’s message is always delivered. This algorithm is lazy: nodes relay only once they suspect the sender. A false suspicion costs copies, but never violates agreement. What a crashed node has delivered does not count.',
    }),
  },
  experiment: ([sender]: readonly string[]) => ({
    label: `${sender} crashes after`,
    formatValue: (copies: number) => `${copies} ${copies === 1 ? 'copy' : 'copies'}`,
    describe: ({ delivered, copies }: CrashOutcome & { readonly copies: number }) => ({
      summary: `${delivered} of 3 delivered`,
      headline:
        delivered === 0
          ? `Only ${sender} delivered. No correct node did, so agreement holds.`
          : `${delivered} of 3 delivered: ${copies} from ${sender}, and ${delivered - copies} from a relay.`,
    }),
  }),
});
