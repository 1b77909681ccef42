import { defineText } from '../../../ui/text/language.js';
import type { NamedFacts } from '../../lesson.js';

export const text = defineText('zabDiscoveryLesson', {
  title: 'The discovery phase',
  summary:
    'How a prospective leader chooses a new epoch, and what happens to a proposal from an outdated epoch.',
  source: 'Zab paper (DSN 2011), section IV, phase 1',
  keyTerms: {
    elected: ['Prospective leader'],
    newEpoch: ['Discovery'],
    rejected: ['Outdated epoch'],
  },
  steps: {
    delayed: ({ leader, oldEpoch, tea }: NamedFacts<'leader' | 'tea', 'oldEpoch'>) => ({
      body: `${leader} is the [leader](leader) of [epoch](epoch) ${oldEpoch} and has just proposed ${tea}. Its PROPOSAL messages are delayed in the network, so no [follower](follower) has ${tea}. Next, a [network partition](partition) separates ${leader} from the others.`,
    }),
    elected: ({ leader, elected }: NamedFacts<'leader' | 'elected'>) => ({
      headline: 'A prospective leader is elected.',
      body: `The other four lost contact with ${leader} and elected ${elected}. ${elected} is only a [prospective leader](prospectiveLeader), and must complete two phases before it may propose anything. The first is [discovery](discovery). Each follower reports the last epoch that it accepted (CEPOCH), which is the number in its circle in the diagram.`,
    }),
    newEpoch: ({ elected, oldEpoch, epoch }: NamedFacts<'elected', 'oldEpoch' | 'epoch'>) => ({
      headline: 'The followers accept a new epoch.',
      body: `${elected} collected the epochs of a [quorum](quorum). The highest was ${oldEpoch}, so it proposed a higher one, ${epoch}, in a NEWEPOCH message. Each follower writes epoch ${epoch} to disk and replies (ACK-E) with the epoch in which it last synchronized and its last [zxid](zxid), which are compared in that order.`,
    }),
    predict: ({ leader, elected, oldEpoch, tea }: NamedFacts<'leader' | 'elected' | 'tea', 'oldEpoch'>) => ({
      body: `The partition heals, and the delayed PROPOSAL from epoch ${oldEpoch} is about to arrive. ${leader} still acts as the leader, and ${elected} has not finished discovery.`,
      question: `What do the four nodes do with ${tea}?`,
      choices: {
        acknowledged: {
          label: 'Acknowledge it. There is no new leader yet.',
          reply:
            'A higher epoch takes effect as soon as a node accepts it, before the new leader is established.',
        },
        rejected: {
          label: 'Reject it. They store nothing and send no ACK.',
          reply: 'Its epoch is lower than the one that they have accepted.',
        },
        stored: {
          label: `Store it, and let ${elected} decide whether to commit it.`,
          reply: 'They have already reported their last zxids. Storing more would make those reports false.',
        },
      },
    }),
    rejected: ({ leader, oldEpoch, epoch, tea }: NamedFacts<'leader' | 'tea', 'oldEpoch' | 'epoch'>) => ({
      headline: 'The outdated epoch is rejected.',
      body: `All four ignored the PROPOSAL, and their [histories](history) are unchanged. Accepting epoch ${epoch} was a promise to reject every outdated epoch, including ${oldEpoch}. ${leader} can no longer get ACKs from a quorum, so it can never [commit](commit) ${tea} in epoch ${oldEpoch}.`,
    }),
    conclusion: ({ elected }: { elected: string }) => ({
      body: `The replies show that no follower has a newer history than ${elected}, so discovery ends and [synchronization](synchronization) begins. (In the paper, the prospective leader adopts the newest history reported.) Any two quorums overlap, so once a quorum has accepted a new epoch, no earlier leader can get a new proposal committed.`,
    }),
  },
});
