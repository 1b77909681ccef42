import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

type Facts = NamedFacts<'leader' | 'follower' | 'lagging' | 'pizza' | 'tea'>;
type Result = ExperimentResult & {
  readonly outcome: 'lost' | 'unconfirmed' | 'confirmed';
  readonly tea: string;
};

export const text = defineText('logReplicationLesson', {
  title: 'Log replication',
  summary: 'How AppendEntries, the write to disk and the commit keep the state machines equal.',
  source: 'Raft paper, section 5.3',
  keyTerms: {
    log: ['State machine'],
    predict: ['Log replication'],
    applied: ['Commit by majority'],
    notified: ['Commit index'],
  },
  steps: {
    log: ({ pizza }: Facts) => ({
      headline: 'Each node keeps a log of writes, and the value that results.',
      body: `A client wrote ${pizza}. That command is the first [entry](logEntry) in every node’s log, marked t1 for [term](term) 1. Each node has applied it: its [state machine](stateMachine), the value in its circle, is now ${pizza}.`,
    }),
    append: ({ leader, pizza, tea }: Facts) => ({
      headline: `The client writes ${tea}, and the leader adds it to its log.`,
      body: `${leader}, the [leader](leader), saves the entry on disk, where it survives a crash. It does so without waiting for the followers. Its value is still ${pizza}: storing an entry is not applying it.`,
    }),
    predict: ({ leader, follower, lagging, tea }: Facts) => ({
      headline: `${follower} saves the entry on disk, and only then replies.`,
      body: `${leader} copies entries to its [followers](follower) in [AppendEntries](appendEntries) messages. ${follower} has stored ${tea}, but its reply has not arrived yet. Next, ${lagging} crashes before receiving its copy.`,
      question: `Just after ${follower}’s reply arrives, whose value is ${tea}?`,
      choices: {
        leader: {
          label: `Only ${leader}’s`,
          reply: 'Only the leader counts the copies, so it is the first to know that there are enough.',
        },
        follower: {
          label: `Only ${follower}’s`,
          reply:
            'Storing is not applying. A follower waits until the leader reports that the entry is committed.',
        },
        both: {
          label: 'Both',
          reply: `Not yet. ${follower} does not count copies, and needs another message from ${leader}.`,
        },
        neither: {
          label: 'Neither',
          reply: 'The leader does not wait for every follower, and its own copy counts.',
        },
      },
    }),
    applied: ({ leader, tea }: Facts) => ({
      headline: `Two copies are a majority, so ${leader} applies ${tea} and answers OK.`,
      body: `An entry is [committed](commit) once a [majority](majority) stores it during the term in which it was created: it can no longer be lost. ${leader} learns this from the reply. A filled cell means that the node knows.`,
    }),
    notified: ({ follower, tea }: Facts) => ({
      headline: `${follower} learns that ${tea} is committed, and applies it too.`,
      body: `Every AppendEntries, including [heartbeats](heartbeat), carries the leader’s [commit index](commitIndex), its last committed position. Followers apply up to there, but only as far as their logs match.`,
    }),
    explore: ({ tea }: Facts) => ({
      headline: `From which moment does ${tea} survive the leader’s crash?`,
      body: `Go back to before ${tea} was written, and choose when the leader crashes. The others then elect a new leader, which takes one more write. Look for ${tea} in their logs.`,
    }),
    conclusion: ({ leader, lagging, pizza, tea }: Facts) => ({
      headline: `${lagging} catches up. Applying equal logs gives equal values.`,
      body: `Back in the first run, ${leader} retries until ${lagging} has the missing entry. Every node has now applied ${pizza} and then ${tea}. State machines must be deterministic: the same commands in the same order give the same state.`,
    }),
  },
  experiment: () => ({
    label: 'The leader crashes after',
    formatValue: (point: 'oneDisk' | 'twoDisks' | 'replied') =>
      ({ oneDisk: 'One copy', twoDisks: 'Two copies', replied: 'Answering OK' })[point],
    describe: ({ outcome, tea }: Result) =>
      ({
        lost: {
          summary: 'lost, no OK',
          headline: `The entry ${tea} is lost, but the client never got an OK for it.`,
        },
        unconfirmed: {
          summary: 'survives, no OK',
          headline: `The entry ${tea} survives: it was committed, but no node knew.`,
        },
        confirmed: {
          summary: 'survives',
          headline: `The entry ${tea} survives, like every write that got an OK.`,
        },
      })[outcome],
  }),
  figure: {
    write: (value: string) => `write ${value}`,
    stored: 'stored',
    onDisk: (value: string) => `${value} on disk`,
    copies: (count: number) => `${count} confirmed`,
    commitIndex: (index: number) => `commit index ${index}`,
  },
});
