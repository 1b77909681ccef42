import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('stableLeaderLesson', {
  title: 'A stable leader',
  summary: 'Slots, and when Multi-Paxos needs phase 1. Its round trips, counted beside plain Paxos.',
  source: 'Lamport, “Paxos Made Simple”, section 3',
  keyTerms: {
    prepare: ['Slot'],
    skipped: ['Skipping phase 1'],
  },
  figure: {
    phase: (phase: number) => `phase ${phase}`,
    prepare: (ballot: number, slot: number) => `Prepare ${ballot}, slots ≥ ${slot}`,
    accept: (ballot: number, slot: number) => `Accept ${ballot}, slot ${slot}`,
    slot: 'slot',
    plain: 'Plain Paxos',
    roundTrips: (count: number) => `round trips: ${count}`,
  },
  steps: {
    prepare: ({ leader }: NamedFacts<'leader'>) => ({
      headline: `A log needs a value for every slot. ${leader} begins with phase 1.`,
      body: `Paxos chooses one value, so Multi-Paxos runs an instance of it for each [slot](slot). All three nodes are [acceptors](acceptor). With a [majority](majority)’s promises, ${leader} becomes the [leader](leader), and normally the only [proposer](proposer).`,
    }),
    accept: ({ leader, pizza }: NamedFacts<'leader' | 'pizza'>) => ({
      headline: `Phase 2 chooses ${pizza} for slot 1.`,
      body: `${leader} has waited for one [round trip](roundTrip) in each phase, as in plain Paxos. It then notifies the other [learners](learner), which needs no waiting and is not drawn.`,
    }),
    predict: ({ leader, tea, soup }: NamedFacts<'leader' | 'tea' | 'soup'>) => ({
      headline: `Next, the client sends ${tea}, waits for the reply, and sends ${soup}.`,
      body: 'Each command needs its own slot. No node fails, and no other node proposes.',
      question: `How many round trips does ${leader} need to fill slot 2 and then slot 3?`,
      choices: {
        two: { label: '2', reply: `The promises that ${leader} already has cover these slots too.` },
        three: {
          label: '3',
          reply: `A new leader would need one more phase 1, but ${leader}’s promises still hold.`,
        },
        four: { label: '4', reply: 'That is plain Paxos. One Prepare can serve any number of slots.' },
      },
    }),
    skipped: ({ leader }: NamedFacts<'leader'>) => ({
      headline: `${leader} skips phase 1: its one Prepare covered every slot.`,
      body: 'A Prepare carries no value, so it can ask for [promises](promise) for all future slots at once. Each command then needs only phase 2, with the same [proposal number](proposalNumber).',
    }),
    explore: () => ({
      headline: 'What if the leader keeps changing?',
      body: 'Start again with an empty log, and choose how often another node takes over between the three commands. Each row is now a whole round trip.',
    }),
    conclusion: () => ({
      headline: 'Phase 1 runs once per election, and phase 2 once per command.',
      body: 'Over a long log, a stable leader nearly halves the round trips. A new leader first re-proposes each slot’s highest-numbered reported value, and fills gaps with no-ops. In Raft, the election plays the part of phase 1.',
    }),
  },
  experiment: () => ({
    label: 'Leader changes',
    formatValue: (count: number) => `${count}`,
    describe: ({ roundTrips }: { readonly isViolation: boolean; readonly roundTrips: number }) => ({
      summary: `${roundTrips} round trips`,
      headline: `With one phase 1 per election, three commands take ${roundTrips} round trips.`,
    }),
  }),
});
