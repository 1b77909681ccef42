import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('zabSynchronizationLesson', {
  title: 'The synchronization phase',
  summary: 'What a new leader does when the histories differ: DIFF, TRUNC, SNAP and NEWLEADER.',
  source:
    'Zab paper (DSN 2011), section IV, phase 2. DIFF, TRUNC and SNAP are from ZooKeeper’s implementation',
  keyTerms: {
    diff: ['Synchronization: DIFF'],
    trunc: ['TRUNC'],
    conclusion: ['SNAP'],
  },
  figure: {
    restarted: 'restarted',
    reconnected: 'reconnected',
    report: (zxid: string) => `ACK-E last ${zxid}`,
    lacks: (zxid: string) => `has no ${zxid}`,
    snapshotUpTo: (zxid: string) => `snapshot to ${zxid}`,
    compacted: 'grey: only in a snapshot',
  },
  steps: {
    crash: ({ former, behind, pizza, tea }: NamedFacts<'former' | 'behind' | 'pizza' | 'tea'>) => ({
      headline: `${behind} lacks ${pizza}, and only the leader, ${former}, has ${tea}.`,
      body: `Slow links have left three different [histories](history). A [quorum](quorum) stores ${pizza}, so it is [committed](commit), and the client has its OK. Next, ${former} crashes.`,
    }),
    diff: ({ leader, behind, pizza }: NamedFacts<'leader' | 'behind' | 'pizza'>) => ({
      headline: `${leader} has the more recent history, and sends ${behind} what it lacks.`,
      body: `${leader} is elected, and after [discovery](discovery) it begins [synchronization](synchronization). ${behind} reports an empty history, so it is merely behind. ${leader} sends [DIFF](diff), and then ${pizza} with its original [zxid](zxid).`,
    }),
    established: ({ leader, former, soup }: NamedFacts<'leader' | 'former' | 'soup'>) => ({
      headline: `Only once a quorum shares its history may ${leader} propose ${soup}.`,
      body: `A quorum’s ACKs for NEWLEADER commit the whole inherited history, and the broadcast phase begins. Raft has no synchronization phase: its leader accepts commands at once, and repairs logs along the way. Next, ${former} restarts.`,
    }),
    predict: ({
      leader,
      former,
      epoch,
      tea,
      soup,
    }: NamedFacts<'leader' | 'former' | 'tea' | 'soup', 'epoch'>) => ({
      headline: `${former} restarts with ${tea} still on its disk.`,
      body: `${former} accepts [epoch](epoch) ${epoch}, and reports its last zxid to ${leader}. After the restart, it no longer knows which transactions are committed.`,
      question: `Which of ${tea} and ${soup} will ${former} have after synchronization?`,
      choices: {
        older: {
          label: `Only ${tea}`,
          reply: `${tea} would have survived if ${former} had returned in time to be elected. Now ${leader}’s history decides.`,
        },
        newer: {
          label: `Only ${soup}`,
          reply: `Epoch ${epoch} began without ${tea}, so that transaction can never be committed.`,
        },
        both: {
          label: 'Both',
          reply: `${tea} would come before ${soup}, which the others have already applied.`,
        },
        neither: {
          label: 'Neither',
          reply: 'A follower also receives what was committed while it was down.',
        },
      },
    }),
    trunc: ({ leader, former, tea, soup }: NamedFacts<'leader' | 'former' | 'tea' | 'soup'>) => ({
      headline: `${leader} does not have ${tea}, so ${former} deletes it and receives ${soup}.`,
      body: `[TRUNC](trunc) names the last zxid that both histories share, and ${former} deletes everything after it. That is safe: ${tea} was never committed, so no client got an OK for it.`,
    }),
    explore: ({ pizza }: NamedFacts<'pizza'>) => ({
      headline: 'What if a new epoch could start from any history?',
      body: `This goes back to the crash. With the rule off, nobody compares histories, and the node with the highest id is elected. Watch ${pizza}, which is committed.`,
    }),
    conclusion: ({ leader, behind, kimbap }: NamedFacts<'leader' | 'behind' | 'kimbap'>) => ({
      headline: 'A follower that is too far behind receives a whole snapshot.',
      body: `${behind} missed ${kimbap}, and ${leader} has since replaced its log with a snapshot of the tree. Followers always end with the leader’s state: by DIFF if behind, TRUNC if diverged, or SNAP if the missing transactions were compacted.`,
    }),
  },
  experiment: () => ({
    label: 'Start from the most recent history',
    describe: ({ isViolation, pizza }: { readonly isViolation: boolean; readonly pizza: string }) =>
      isViolation
        ? {
            summary: 'committed write lost',
            headline: `The empty history wins, and TRUNC deletes the committed ${pizza}.`,
          }
        : {
            summary: 'committed write kept',
            headline: `The more recent history wins, and ${pizza} survives.`,
          },
  }),
});
