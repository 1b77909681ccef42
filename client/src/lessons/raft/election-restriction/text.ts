import { defineText } from '../../../ui/text/language.js';
import type { NamedFacts } from '../../lesson.js';

export const text = defineText('electionRestrictionLesson', {
  title: 'The election restriction',
  summary: 'What RequestVote carries, and what happens to a candidate with an outdated log.',
  source: 'Raft paper, section 5.4.1',
  keyTerms: {
    refused: ['RequestVote’s fields', 'Election restriction'],
  },
  steps: {
    missing: ({ leader, behind, tea, index }: NamedFacts<'leader' | 'behind' | 'tea', 'index'>) => ({
      body: `The link between the [leader](leader), ${leader}, and ${behind} is cut, so ${behind} has not received ${tea} at index ${index}. ${leader} replicated that [entry](logEntry) on a [majority](majority), four of five, and [committed](commit) it.`,
    }),
    crash: ({ leader }: NamedFacts<'leader'>) => ({
      body: `Now ${leader} crashes. Without its [heartbeats](heartbeat), the [followers](follower) will time out and hold an election. Any of them may time out first.`,
    }),
    predict: ({ behind, term, tea }: NamedFacts<'behind' | 'tea', 'term'>) => ({
      body: `${behind}’s [election timeout](electionTimeout) expired first, so ${behind} is a [candidate](candidate) for [term](term) ${term} and sends RequestVote to the others. Nobody else has asked for their votes. Select a RequestVote in the diagram to see its fields.`,
      question: `Will ${behind} win the election?`,
      choices: {
        first: {
          label: 'Yes. The first candidate to ask gets the votes.',
          reply: 'Asking first is not enough. A voter also compares the candidate’s log with its own.',
        },
        fetch: {
          label: `Yes, and then ${behind} fetches ${tea} from the others.`,
          reply: 'A Raft leader never fetches entries. They flow only from the leader to its followers.',
        },
        refused: {
          label: 'No. The others refuse to vote.',
          reply: 'No node votes for a candidate whose log is behind its own.',
        },
      },
    }),
    refused: ({
      behind,
      lastIndex,
      index,
      lastTerm,
    }: NamedFacts<'behind', 'lastIndex' | 'index' | 'lastTerm'>) => ({
      headline: 'The voters refuse the candidate.',
      body: `RequestVote carries the index and term of the candidate’s last log entry. The log with the higher last term is more up to date. With equal terms, as here, the longer one is. ${behind}’s log is shorter, so all three refuse. This is the [election restriction](electionRestriction).`,
      table: [
        ['', 'lastLogTerm', 'lastLogIndex'],
        ['RequestVote', `${lastTerm}`, `${lastIndex}`],
        ['Voters’ logs', `${lastTerm}`, `${index}`],
      ],
    }),
    conclusion: ({ successor, behind, tea }: NamedFacts<'successor' | 'behind' | 'tea'>) => ({
      body: `${successor} timed out next, won, and sent ${tea} to ${behind}. A committed entry is stored on a majority, and a leader needs the votes of a majority. The two overlap, so with the election restriction, every new leader already has every committed entry.`,
    }),
  },
});
