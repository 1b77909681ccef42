import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const labels = defineText('membershipChangeLabels', {
  names: { old: 'old', new: 'new', joint: 'old+new' },
  removed: 'removed',
  commit: (index: number) => `commit of #${index}`,
  majorityOf: (name: string) => `${name} majority`,
  needs: (name: string, quorum: number, total: number) => `${name} voters: ${quorum} of ${total} needed`,
  count: (name: string, count: number, total: number, isMajority: boolean) =>
    `${name} voters: ${count} of ${total}, ${isMajority ? 'a majority' : 'no majority'}`,
});

export const text = defineText('membershipChangeLesson', {
  title: 'Changing the members',
  summary: 'Why a cluster cannot switch its configuration at once, and how joint consensus works.',
  source: 'Extended Raft paper, section 6 and Figures 10 and 11',
  keyTerms: {
    plan: ['Membership change'],
    joint: ['Joint consensus'],
  },
  steps: {
    plan: ({ fourth, fifth }: NamedFacts<'fourth' | 'fifth'>) => ({
      headline: 'The cluster is to shrink from five voters to three, without stopping.',
      body: `An operator wants to retire ${fourth} and ${fifth}. The set of voters is the cluster’s configuration, and it defines what a [majority](majority) is.`,
    }),
    disjoint: ({ leader, follower }: NamedFacts<'leader' | 'follower'>) => ({
      headline: 'The danger: an old and a new majority need not overlap.',
      body: `Nodes cannot all switch at the same instant. If ${leader} and ${follower} switched first, they would be a majority, and so would the other three. Adding or removing just one voter would keep the overlap.`,
    }),
    joint: ({ leader }: NamedFacts<'leader'>) => ({
      headline: `${leader} first appends “old+new”, which needs both majorities.`,
      body: 'This is joint consensus: elections and [commits](commit) need a majority of the old voters and a majority of the new. A node uses the latest configuration in its own log, even an uncommitted one, as shown under its name.',
    }),
    predict: ({ leader, follower, rival }: NamedFacts<'leader' | 'follower' | 'rival'>) => ({
      headline: `The network splits, and the entry reaches only ${follower}.`,
      body: `Next, ${rival} times out and asks for votes. On each side of the [partition](partition), a client submits a command.`,
      question: 'Which side can commit a command during the partition?',
      choices: {
        leader: {
          label: `Only ${leader}’s`,
          reply: 'Two of the three new voters are not enough. “old+new” also needs three of the old five.',
        },
        rival: {
          label: `Only ${rival}’s`,
          reply: 'That side still uses the old configuration, and has three of its five voters.',
        },
        both: {
          label: 'Both',
          reply: 'That would happen after a direct switch. Here both sides need an old majority.',
        },
        neither: {
          label: 'Neither',
          reply: `That could happen if ${rival}’s side had received “old+new”. It still uses the old configuration.`,
        },
      },
    }),
    blocked: ({ leader, rival }: NamedFacts<'leader' | 'rival'>) => ({
      headline: `${rival} is elected and commits. ${leader} lacks the old majority.`,
      body: `Both leaders need a majority of the old voters, and only one side can have it. When the network heals, ${leader}’s uncommitted entries will be overwritten, and the change must start again.`,
    }),
    explore: ({ leader }: NamedFacts<'leader'>) => ({
      headline: 'What if the leader switched straight to the new voters?',
      body: `Switch joint consensus off, so that ${leader} appends “new” at once. The same partition follows. Compare the two logs at index 2.`,
    }),
    conclusion: () => ({
      headline: 'In a run without the partition, “old+new” commits, and then “new”.',
      body: 'Once “old+new” commits with both majorities, no node without it can be elected. Only then does the leader append “new”. When that commits, the removed nodes can shut down. At no time could old and new both decide alone.',
    }),
  },
  experiment: ([leader, , rival]: readonly string[]) => ({
    label: 'Joint consensus',
    describe: ({ isViolation }: ExperimentResult) =>
      isViolation
        ? {
            summary: 'both sides commit',
            headline: `${leader} and ${rival} each have a majority, and commit different entries.`,
          }
        : {
            summary: 'one side commits',
            headline: `Only ${rival} commits, because ${leader} needs both majorities.`,
          },
  }),
});
