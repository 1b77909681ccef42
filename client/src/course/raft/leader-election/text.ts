import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

type Succession = NamedFacts<'leader' | 'successor', 'term'>;
type Result = ExperimentResult & {
  readonly outcome: 'unchanged' | 'replaced' | 'leaderless';
  readonly term: number;
};

export const text = defineText('leaderElectionLesson', {
  title: 'Leader election',
  summary: 'Followers, candidates and leaders; terms, heartbeats, the election timeout and the quorum.',
  source: 'Raft paper, sections 5.1 and 5.2. The lesson holds back a second timeout during an election.',
  keyTerms: {
    followers: ['Follower', 'Election timeout'],
    candidate: ['Candidate', 'Term'],
    elected: ['Leader'],
    predict: ['Heartbeat'],
    replaced: ['Quorum'],
  },
  steps: {
    followers: () => ({
      headline: 'Every node starts as a follower, and waits for a leader.',
      body: 'Raft reaches [consensus](consensus) by letting one server, the [leader](leader), put all writes in order. These three servers, or nodes, have no leader yet. Each [follower](follower) waits a random time, its [election timeout](electionTimeout). The rings count down.',
    }),
    candidate: ({ candidate, term }: NamedFacts<'candidate', 'term'>) => ({
      headline: `${candidate} times out first, and asks the others for their votes.`,
      body: `${candidate} is now a [candidate](candidate). Every election starts a numbered period called a [term](term). This is term ${term}. ${candidate} votes for itself, and sends the others a RequestVote message.`,
    }),
    elected: ({ leader, term }: NamedFacts<'leader', 'term'>) => ({
      headline: `A majority of the votes makes ${leader} the leader.`,
      body: `Each node has one vote per term, and ${leader} asked first. A candidate wins as soon as it has a [majority](majority): more than half of the nodes. Any rival candidate in term ${term} then follows the winner.`,
    }),
    predict: ({ leader, early, late }: NamedFacts<'leader' | 'early' | 'late'>) => ({
      headline: `${leader}’s heartbeats keep restarting the followers’ timers.`,
      body: `A [heartbeat](heartbeat) is a regular message that shows that the leader is running. Each one restarts a follower’s timer with a new random length. Next, ${leader} crashes: it stops without warning.`,
      question: `If ${leader} crashes now, who becomes the leader?`,
      choices: {
        late: {
          label: `Only ${late}`,
          reply: `${late} has more time left, and is asked to vote before it runs out.`,
        },
        early: {
          label: `Only ${early}`,
          reply: `${early} has the least time left, and so asks for votes first.`,
        },
        both: {
          label: 'Both of them',
          reply: 'Each would need two votes, and a node votes only once per term.',
        },
        neither: {
          label: 'Neither of them',
          reply: 'A candidate’s own vote counts, so one more makes two of three, a majority.',
        },
      },
    }),
    replaced: ({ successor, term }: Succession) => ({
      headline: `Without heartbeats, ${successor} times out and wins term ${term}.`,
      body: `${successor} has its own vote and one more. That is a [quorum](quorum), enough nodes to decide. In Raft, a quorum is a majority of all nodes, including crashed ones.`,
    }),
    explore: () => ({
      headline: 'Which crashes can three nodes survive?',
      body: 'In this separate run, the nodes have just elected their first leader. Choose who crashes, and watch the rings. Can you leave them without a leader?',
    }),
    conclusion: ({ leader, successor, term }: Succession) => ({
      headline: `${leader} restarts, adopts term ${term}, and follows ${successor}.`,
      body: 'Messages carry their sender’s term. A node adopts a higher term, and rejects requests from a lower one. A term never has two leaders: any two majorities share a node, which votes only once per term.',
    }),
  },
  experiment: () => ({
    label: 'Who crashes?',
    formatValue: (target: 'follower' | 'leader' | 'both') =>
      ({ follower: 'A follower', leader: 'The leader', both: 'Leader and follower' })[target],
    describe: ({ outcome, term }: Result) =>
      ({
        unchanged: { summary: 'same leader', headline: 'The heartbeats continue, so there is no election.' },
        replaced: {
          summary: 'new leader',
          headline: `Two of three nodes remain, and elect a leader for term ${term}.`,
        },
        leaderless: {
          summary: 'no leader',
          headline: 'Crashed nodes still count, so one vote of three never wins.',
        },
      })[outcome],
  }),
});
