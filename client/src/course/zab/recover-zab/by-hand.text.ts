import { defineText } from '../../../ui/text/language.js';

export const text = defineText('zabByHandRound', {
  round: {
    title: 'Run discovery by hand',
    goal: 'Three of four nodes have lost their leader and elected another. Decide what your node sends.',
    question: 'The old leader is still running. What stops it from committing?',
    choices: {
      order: { label: 'The new leader orders it to stop', reply: 'No message may be able to reach it.' },
      timeout: {
        label: 'Its timeout always expires first',
        reply: 'ZAB’s safety does not depend on clocks.',
      },
      promise: { label: 'Too few nodes still acknowledge it', reply: 'A quorum has promised a later epoch.' },
    },
    goals: {},
    verdicts: {
      discovered: {
        summary: 'A quorum promised a new epoch',
        explain: (): string =>
          'In [discovery](discovery), a quorum promised a higher [epoch](epoch), so the old leader got no more ACKs. That quorum’s most recent history included tea. It is committed once a quorum acknowledges NEWLEADER.',
      },
    },
  },
  roles: { prospective: 'prospective leader', old: 'old leader', follower: 'follower' },
  promised: (epoch: number) => `promised epoch ${epoch}`,
  wait: 'Wait',
  messages: {
    report: (zxid: string) => `ACK-E\nlast ${zxid}`,
    proposal: (epoch: number) => `PROPOSAL tea\nepoch ${epoch}`,
  },
  stories: {
    elected: (name: string, old: string) =>
      `${name} was elected without ${old}. Each follower reports its last promised [epoch](epoch) in a CEPOCH.`,
    promise: (name: string) => `The followers answer ${name}’s NEWEPOCH.`,
    late: (old: string) => `${old}’s delayed proposal reaches the followers.`,
    history: (name: string) => `${name} selects the new epoch’s initial [history](history).`,
    synchronize: (name: string) => `${name} starts to [synchronize](synchronization) the followers.`,
  },
  epoch: {
    question: 'What does a prospective leader do?',
    propose: (epoch: number) => `Propose epoch ${epoch}`,
    rule: 'It needs the epochs of a quorum: three of four, counting its own. Then it proposes one above all of them.',
    wait: {
      sentence: 'You have been elected. The first follower reports the last [epoch](epoch) that it promised.',
      reason: 'You know the epochs of only two nodes, and a quorum is three.',
    },
    next: {
      sentence: 'A second follower reports the same epoch.',
      reason: 'Any two quorums overlap, so your epoch is higher than that of every earlier leader.',
    },
  },
  commit: {
    sentence: 'You were leading when your links failed. Only you and one follower have stored tea.',
    question: 'What does a correct leader do?',
    choices: { commit: 'Commit tea', wait: 'Wait' },
    rule: 'A leader commits once a quorum has stored the proposal: three of four, counting itself.',
    reason: 'You need one more ACK. Two copies of your proposal are still on their way.',
  },
  promise: {
    sentence: (name: string, epoch: number) =>
      `${name}, the [prospective leader](prospectiveLeader), proposes epoch ${epoch}.`,
    question: 'What does a correct follower do?',
    choices: { erase: 'Promise, erase history', report: 'Promise, report history', refuse: 'Refuse' },
    rule: 'A follower promises any epoch above its last promise. The new leader must find out what may have been committed.',
    reason: 'Your ACK-E is the promise. It carries your last zxid, so that the leader can compare histories.',
  },
  proposal: {
    question: 'What does a correct follower do?',
    choices: { store: 'Store it and ACK', ignore: 'Ignore it' },
    rule: 'A follower stores proposals from the leader of the epoch that it last promised, and from no other.',
    ignore: {
      sentence: (name: string) =>
        `${name}’s proposal of tea finally arrives. It is the next one for your history.`,
      reason:
        'Your ACK would let the old leader commit something that your report to the new leader left out.',
    },
    store: {
      sentence: (name: string) => `Now ${name} sends you the same tea, with its old [zxid](zxid).`,
      reason: 'It comes from the leader that has your promise, as part of the new epoch’s initial history.',
    },
  },
  history: {
    sentence: 'Both followers have promised, and their histories end with pizza. Your tea is uncommitted.',
    question: 'Which history does the new epoch start with?',
    choices: { common: 'Only pizza', newest: 'Pizza and tea' },
    rule: 'The quorum’s most recent history wins: the latest epoch, then the highest zxid. Copies are not counted.',
    reason:
      'Yours is the most recent, so it includes everything that was committed. You send what the followers lack.',
  },
  outcome: {
    sentence: 'No more ACKs arrive, so you cannot commit tea. Its client is still waiting.',
    question: 'What do you know about that write?',
    choices: { failed: 'It has failed', unknown: 'It may still commit' },
    rule: 'One follower has stored tea, and a new leader commits its whole history.',
    reason: 'That depends on the next leader’s history. A write without an answer may still take effect.',
  },
});
