import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export type ZabFacts = NamedFacts<
  'pizza' | 'path' | 'first' | 'firstValue' | 'node' | 'value' | 'leader' | 'oldLeader',
  'index' | 'epoch' | 'oldEpoch'
>;

const quorumHint: string =
  'An election needs a majority that is running and connected. Restart followers and restore their links.';

const remarks = {
  leaderCut: ({ oldLeader }: ZabFacts) =>
    `${oldLeader}’s links are cut. In this round, only its crash starts an election.`,
  followerDown: ({ node }: ZabFacts) =>
    `${node} is down, but it was only a follower. The election may need it.`,
};

const committedEarly = {
  summary: 'The old leader committed it',
  explain: ({ oldLeader, pizza }: ZabFacts) =>
    `${oldLeader} was still running when a [quorum](quorum) acknowledged ${pizza}, and committed it. This round needs a crash before that.`,
};

export const text = defineText('recoverZabLab', {
  title: 'Recover ZAB',
  summary: 'Crash the leader in the middle of a write, and find out what the next epoch keeps.',
  conclusion:
    'In [discovery](discovery), a quorum promises a new epoch, which starts from that quorum’s most recent history. [Synchronization](synchronization) commits everything in that history, and deletes everything else. A committed write always survives, and an uncommitted one may.',
  writeValue: (value: string) => `Overwrite it with ${value}`,
  receive: 'Receive the proposal',
  write: {
    title: 'Write to the tree',
    goal: 'Write to the same znode from two nodes.',
    question: 'Two nodes each write once. How does ZAB number their writes?',
    choices: {
      clock: {
        label: 'With each writer’s time of day',
        reply: 'A zxid contains no time. A write that is sent first but delayed comes second.',
      },
      zxid: {
        label: 'With one counter, at the leader',
        reply: 'The order is that in which the writes reach the leader.',
      },
      writer: {
        label: 'With a counter for each writer',
        reply: 'Both would be number 1, and the nodes could not tell which comes last.',
      },
    },
    goals: {
      write: () => ({
        body: 'Submit a value, and watch it become a [znode](znode) in the tree.',
        hint: 'Press any value. The leader sends a PROPOSAL, and a COMMIT once a quorum has sent an ACK.',
      }),
      overwrite: ({ first, firstValue }: ZabFacts) => ({
        body: `Overwrite ${first}’s ${firstValue} from another node, and compare the [zxids](zxid).`,
        hint: `Press Overwrite at any node but ${first}. In the logs, 1:2 is the second transaction of epoch 1.`,
      }),
    },
    remarks: {
      otherZnode: ({ path }: ZabFacts) =>
        `Submit writes to each node’s own znode. Use Overwrite to change ${path}.`,
    },
    verdicts: {
      ordered: {
        summary: 'One order on every node',
        explain: ({ node, value, first, firstValue }: ZabFacts) =>
          `The leader gives each write a [zxid](zxid): its [epoch](epoch) and a counter. ${node}’s ${value} got a higher one than ${first}’s ${firstValue}. Every node applies the writes in that order, so all end up with the same tree.`,
      },
    },
  },
  keep: {
    title: 'Interrupt a write',
    goal: 'Crash the leader after a follower has stored its proposal, but before any ACK arrives.',
    question: 'What does a new leader do with an uncommitted proposal in its history?',
    choices: {
      commits: {
        label: 'It commits the proposal',
        reply: 'It cannot know whether the old leader committed it.',
      },
      deletes: {
        label: 'It deletes the proposal',
        reply: 'For all it knows, a client has already received OK.',
      },
      counts: {
        label: 'It keeps it only if a quorum has it',
        reply: 'It cannot count the copies on nodes that are down.',
      },
    },
    goals: {
      copy: ({ oldLeader, pizza }: ZabFacts) => ({
        body: `Only the leader, ${oldLeader}, has ${pizza}. Let one follower receive the proposal.`,
        hint: 'The copies are waiting. Press Receive at a follower that is connected to the leader.',
      }),
      crash: ({ oldLeader }: ZabFacts) => ({
        body: `The ACKs are delayed, so ${oldLeader} counts only its own copy. Crash ${oldLeader}.`,
        turns: { oldLeader: 'The ACKs are delayed, so you count only your own copy. Crash your node.' },
        hint: `Crash ${oldLeader}, and keep the followers running.`,
      }),
      recover: ({ pizza }: ZabFacts) => ({
        body: `Let a quorum start a new [epoch](epoch). Who is elected, and what happens to ${pizza}?`,
        hint: quorumHint,
      }),
    },
    remarks: {
      ...remarks,
      unacknowledged: (): string => 'A copy counts towards the quorum only once its ACK reaches the leader.',
    },
    verdicts: {
      survived: {
        summary: 'The proposal survived',
        explain: ({ leader, pizza, epoch }: ZabFacts) =>
          `The election prefers the most recent [history](history), and ${leader}’s included ${pizza}. A new leader copies its whole history to a quorum and commits it. So epoch ${epoch} kept ${pizza}, with its old [zxid](zxid).`,
      },
      discarded: {
        summary: 'The new leader lacks the proposal',
        explain: ({ leader, epoch, pizza }: ZabFacts) =>
          `${leader} started epoch ${epoch} without ${pizza}, so that proposal can never be committed. A node that has stored it must take part in the election.`,
      },
      committedEarly,
    },
  },
  discard: {
    title: 'Bring back the old leader',
    goal: 'Crash the leader before its proposal leaves, and restart it in the next epoch.',
    question: 'The old leader returns with a proposal that the new leader lacks. What happens?',
    choices: {
      leads: {
        label: 'It leads again, with the longer history',
        reply: 'A later epoch counts for more than a longer history.',
      },
      merged: { label: 'The new leader adds the proposal', reply: 'An epoch’s initial history is final.' },
      deleted: { label: 'It deletes the proposal', reply: 'Every follower takes on the leader’s history.' },
    },
    goals: {
      crash: ({ oldLeader, pizza }: ZabFacts) => ({
        body: `Only the leader, ${oldLeader}, has ${pizza}. Crash it, and leave it down.`,
        turns: { oldLeader: `Only you have ${pizza}. Close this tab or press Crash, and stay down.` },
        hint: `If ${oldLeader} restarts at once, it takes part in the election.`,
      }),
      recover: ({ oldLeader }: ZabFacts) => ({
        body: `Let the others start a new [epoch](epoch) without ${oldLeader}.`,
        hint: quorumHint,
      }),
      rejoin: ({ leader, epoch, oldLeader, pizza }: ZabFacts) => ({
        body: `${leader} started epoch ${epoch}. Bring ${oldLeader} back, and watch its ${pizza}.`,
        hint: `Restart ${oldLeader}. It needs a link to a leader that has a quorum.`,
      }),
    },
    remarks: {
      ...remarks,
      stillCut: ({ oldLeader }: ZabFacts) => `${oldLeader} cannot synchronize while its links are cut.`,
    },
    verdicts: {
      truncated: {
        summary: 'The proposal was discarded',
        explain: ({ epoch, pizza, oldLeader }: ZabFacts) =>
          `Epoch ${epoch} started without ${pizza}, so [TRUNC](trunc) made ${oldLeader} delete it. That is safe: the proposal was never committed, so no client received OK for it.`,
      },
      survived: {
        summary: 'The new leader has the proposal',
        explain: ({ leader, pizza, epoch }: ZabFacts) =>
          `${leader} had ${pizza} in its [history](history) and was elected, so epoch ${epoch} committed it. Keep the old leader down until the others have a new one.`,
      },
      committedEarly,
    },
  },
});
