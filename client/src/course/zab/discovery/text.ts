import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('zabDiscoveryLesson', {
  title: 'The discovery phase',
  summary:
    'How a prospective leader chooses a new epoch, and what happens to a proposal from an outdated epoch.',
  source:
    'Zab paper (DSN 2011), section IV, phase 1. There, the leader fetches the most recent history. Here, as in ZooKeeper, its holder is elected, and ACK-E carries the last zxid instead.',
  keyTerms: {
    newEpoch: ['Prospective leader', 'Discovery'],
    rejected: ['Outdated epoch'],
  },
  figure: {
    rejected: (epoch: number, accepted: number) => `${epoch} < ${accepted}: reject`,
    notFollower: 'not a follower',
    currentEpochs: (reported: string, own: string) => `first, current epoch: ${reported} vs ${own}`,
    lastZxids: (reported: string, own: string) => `then, last zxid: ${reported} vs ${own}`,
  },
  steps: {
    delayed: ({ former, oldEpoch, tea }: NamedFacts<'former' | 'tea', 'oldEpoch'>) => ({
      headline: `${former} proposes ${tea} in epoch ${oldEpoch}, but the messages are delayed.`,
      body: `Only the [leader](leader), ${former}, has ${tea} in its [history](history). Next, a [network partition](partition) separates ${former} from its [followers](follower).`,
    }),
    newEpoch: ({ elected, follower, epoch }: NamedFacts<'elected' | 'follower', 'epoch'>) => ({
      headline: `The other two elect ${elected}, and accept a new epoch, ${epoch}.`,
      body: `${elected} is only a [prospective leader](prospectiveLeader), and begins [discovery](discovery). It collects the last accepted [epochs](epoch) of a [quorum](quorum) (CEPOCH), and proposes a higher one (NEWEPOCH). ${follower} writes it to disk.`,
    }),
    report: ({ elected, follower }: NamedFacts<'elected' | 'follower'>) => ({
      headline: `${follower} reports its last synchronized epoch and its last zxid.`,
      body: `An accepted epoch becomes a node’s current epoch only in [synchronization](synchronization). The higher current epoch marks the more recent history, and the last [zxid](zxid) breaks a tie. Here both are equal, so ${elected}’s history will start the new epoch.`,
    }),
    predict: ({ former, elected, follower, tea }: NamedFacts<'former' | 'elected' | 'follower' | 'tea'>) => ({
      headline: `The partition heals, and ${former}’s PROPOSAL is about to arrive.`,
      body: `${former} still acts as the leader. ${elected} is not established yet, and has proposed no transaction.`,
      question: `When the delayed PROPOSAL arrives, who else stores ${tea}?`,
      choices: {
        neither: { label: 'Neither', reply: 'Both have already accepted a higher epoch.' },
        follower: {
          label: `Only ${follower}`,
          reply: `${follower} no longer follows ${former}. Storing it now would make ${follower}’s report false.`,
        },
        elected: {
          label: `Only ${elected}`,
          reply: 'The new epoch’s history comes from a quorum’s reports, never from a late proposal.',
        },
        both: {
          label: 'Both',
          reply: 'An epoch binds a node as soon as it is accepted, even before its leader is established.',
        },
      },
    }),
    rejected: ({ former, oldEpoch, epoch, tea }: NamedFacts<'former' | 'tea', 'oldEpoch' | 'epoch'>) => ({
      headline: `Both have accepted epoch ${epoch}, so they reject a proposal of epoch ${oldEpoch}.`,
      body: `Accepting an epoch is a promise to reject all earlier ones. They store nothing and send no ACK, so ${former} can never [commit](commit) ${tea} in epoch ${oldEpoch}.`,
    }),
    explore: ({ tea }: NamedFacts<'tea'>) => ({
      headline: 'What if followers accepted older epochs?',
      body: `This time the old leader was replaced because it was slow, and no link broke. Switch the follower’s rule off. Watch the client’s reply, and then ${tea}.`,
    }),
    conclusion: ({
      former,
      elected,
      follower,
      oldEpoch,
    }: NamedFacts<'former' | 'elected' | 'follower', 'oldEpoch'>) => ({
      headline: `Even without ${elected}, ${follower} refuses to return to epoch ${oldEpoch}.`,
      body: `In Quorate, a late ACK makes ${former} resend its stale NEWEPOCH, which ${follower} rejects. Any two quorums overlap, so once a quorum accepts a new epoch, no earlier epoch can commit a new proposal.`,
    }),
  },
  experiment: () => ({
    label: 'Reject older epochs',
    describe: ({ isViolation, tea }: { readonly isViolation: boolean; readonly tea: string }) =>
      isViolation
        ? {
            summary: 'committed write lost',
            headline: `The client gets OK for ${tea}, and then the new epoch deletes it.`,
          }
        : { summary: 'proposal rejected', headline: `${tea} is rejected, and the client gets no OK.` },
  }),
});
