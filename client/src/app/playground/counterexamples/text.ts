import { defineText } from '../../../ui/text/language.js';

export type CounterexampleText = {
  /** What each step does. None names an outcome that depends on the rule. */
  readonly steps: readonly string[];
  /** Replaces the second step with the standard rules, if that step loses a disk. */
  readonly keptDisk?: string;
  /** Why safety is violated with the change. */
  readonly violated: string;
  /** Why the same steps are safe without it. */
  readonly held: string;
};

const story = (text: CounterexampleText): CounterexampleText => text;

const retry = {
  violated: 'The new leader took the retry for a new command, so pizza was executed twice.',
  held: 'The retry had the same client and serial number, so pizza was executed once.',
};
const lostReply = story({
  steps: [
    'S1 times out and asks to lead.',
    'S2 submits pizza. It is committed, but the reply to S2 is lost.',
    'S1 crashes. S2 sends pizza again to the next leader.',
  ],
  ...retry,
});
const choosePizza = 'S1 proposes pizza. Its messages reach only S2.';
const chooseTea = 'S3 proposes tea with a higher ballot. Its messages reach only S2.';
const commitWithoutS3 = 'S1 is elected and commits pizza with S2. S3 misses it.';
const commitWithoutS1 = 'S2 is elected and commits pizza with S1. S3 misses it.';

export const counterexamplesText = defineText('counterexamples', {
  title: 'Counterexample',
  play: (step: number, count: number) => `Play ${step}\u00a0of\u00a0${count}`,
  playing: (step: number, count: number) => `Playing ${step}\u00a0of\u00a0${count}`,
  takenOver: 'The run is yours now. The script has stopped.',
  startAgain: 'Start again',
  again: {
    rule: { standard: 'Again with rule on', changed: 'Again with rule off' },
    quorum: { standard: 'Again with usual size', changed: 'Again with small size' },
    disk: { standard: 'Again with disk kept', changed: 'Again with disk lost' },
  },
  stories: {
    raft: {
      'election-restriction': story({
        steps: [commitWithoutS3, 'S1 crashes. S3 times out with an empty log, and submits tea.'],
        violated: 'S2 voted for a log that lacks the committed pizza, and tea overwrote it.',
        held: 'S2 refused its vote, because S3’s log lacks pizza. No leader can lose it.',
      }),
      'commit-current-term-only': story({
        steps: [
          'Figure 8: S1 is elected, and copies pizza from term 2 to S3.',
          'S1 crashes. S5 returns with tea from term 3, is elected, and submits rice.',
        ],
        violated: 'Three copies committed pizza, yet S5’s later term won the vote and overwrote it.',
        held: 'Pizza was overwritten, but S1 had never committed it: it was from an older term.',
      }),
      'log-consistency-check': story({
        steps: ['S2 is elected. S1 still has an uncommitted pizza where S2 has tea.', 'S2 submits soup.'],
        violated: 'S1 appended soup without checking entry 1, so it executed pizza and the others tea.',
        held: 'S1 rejected S2’s AppendEntries until tea had replaced pizza.',
      }),
      deduplication: lostReply,
      'save-vote': story({
        steps: [
          'S1 times out, and S2 votes for it in term 1. S3 receives nothing.',
          'S2 crashes and restarts.',
          'S3 times out, and asks S2 for its vote in term 1.',
        ],
        violated: 'S2 forgot its vote and voted again, so term 1 has two leaders.',
        held: 'S2 read its vote from its disk and refused S3. Term 1 has one leader.',
      }),
      'confirm-reads': story({
        steps: [
          'S1 is elected, and sets /lunch to pizza.',
          'S1 is partitioned. S2 is elected, and sets /lunch to tea.',
          'S1, still a leader in its old term, is asked to read /lunch.',
        ],
        violated: 'S1 answered pizza without checking that it still leads. Tea was already committed.',
        held: 'S1 holds the read, because no majority confirms that it still leads.',
      }),
      quorum: story({
        steps: ['The network splits in halves. S1 times out.', 'S3 times out on the other side.'],
        violated: 'Two quorums of 2 need not share a node, so each half elected a leader in term 1.',
        held: 'Neither half has 3 votes. The cluster waits, and stays safe.',
      }),
      'empty-disk': story({
        steps: [
          commitWithoutS3,
          'S1 crashes, and S2 restarts with an empty disk.',
          'S3 times out, and submits tea.',
        ],
        keptDisk: 'S1 crashes, and S2 restarts from its disk.',
        violated: 'S2 had forgotten pizza and voted for S3, so a committed entry is lost.',
        held: 'S2 still had pizza, and refused to vote for a log without it.',
      }),
    },
    paxos: {
      'adopt-accepted-value': story({
        steps: [choosePizza, chooseTea],
        violated: 'S2 reported pizza, but S3 kept its own value. Two values are chosen.',
        held: 'S2 reported pizza, so S3 had to propose pizza too.',
      }),
      'keep-promise': story({
        steps: [
          'S1 proposes pizza. S2 promises, but S1’s Accept is delayed.',
          chooseTea,
          'S1’s old Accept reaches S2.',
        ],
        violated: 'S2 accepted a ballot below its promise. Two values are chosen.',
        held: 'S2 kept its promise to S3, and rejected the old Accept.',
      }),
      'save-promises': story({
        steps: [
          'S2 promises S1 (pizza), and then S3 (tea). Both Accepts are lost.',
          'S2 crashes and restarts.',
          'S1 sends its Accept again, and then S3 does.',
        ],
        violated: 'S2 forgot its promise to S3 and accepted both. Two values are chosen.',
        held: 'S2 read its promise from its disk, and rejected S1’s Accept.',
      }),
      quorum: story({
        steps: [choosePizza, chooseTea],
        violated: 'S3’s own promise ended phase 1, so it missed pizza: 1 + 2 is not above 3.',
        held: 'S3 needed S2’s promise too, which reported pizza.',
      }),
      'empty-disk': story({
        steps: [choosePizza, 'S2 crashes, and restarts with an empty disk.', chooseTea],
        keptDisk: 'S2 crashes, and restarts from its disk.',
        violated: 'S2 had forgotten pizza and reported nothing. Two values are chosen.',
        held: 'S2 reported pizza from its disk, so S3 had to propose pizza too.',
      }),
    },
    'multi-paxos': {
      deduplication: lostReply,
      'empty-disk': story({
        steps: [
          commitWithoutS3,
          'S1 crashes, and S2 restarts with an empty disk.',
          'S2 and S3 elect a leader, and S3 submits tea.',
        ],
        keptDisk: 'S1 crashes, and S2 restarts from its disk.',
        violated: 'No promise reported pizza, so tea was chosen for the same slot.',
        held: 'S2 still had pizza, so tea took the next slot.',
      }),
    },
    zab: {
      'most-recent-history': story({
        steps: [commitWithoutS1, 'S2 crashes. S1 and S3 elect a leader, and tea is submitted.'],
        violated: 'The new epoch started from S3’s empty history, so the committed pizza is lost.',
        held: 'The new epoch started from S1’s history, which has pizza.',
      }),
      'reject-older-epochs': story({
        steps: [
          'S2 is elected and proposes pizza. The proposal is delayed.',
          'S1 and S3 time out, and accept a new epoch under S3.',
          'S2’s old proposal reaches S1.',
          'S3 synchronizes S1 with its history, and submits tea.',
        ],
        violated: 'S1 acknowledged the old epoch, so S2 committed pizza. The new history lacks it.',
        held: 'S1 rejected the old epoch’s proposal, so pizza was never committed.',
      }),
      deduplication: story({
        steps: [
          'The nodes elect S2.',
          'S3 submits pizza. It is committed, but the reply to S3 is lost.',
          'S2 crashes. S3 sends pizza again in the next epoch.',
        ],
        ...retry,
      }),
      'empty-disk': story({
        steps: [
          commitWithoutS1,
          'S2 crashes, and S1 restarts with an empty disk.',
          'S1 and S3 elect a leader, and tea is submitted.',
        ],
        keptDisk: 'S2 crashes, and S1 restarts from its disk.',
        violated: 'Neither history had pizza any more, so a committed transaction is lost.',
        held: 'The new epoch started from S1’s history, which has pizza.',
      }),
    },
    pbft: {
      quorum: story({
        steps: [
          'S1, the primary, turns Byzantine. Pizza and tea are submitted.',
          'S1 sends pizza to S2 and tea to S3, with PRE-PREPARE and COMMIT.',
        ],
        violated: 'Both quorums of 2 shared only the Byzantine S1. S2 executed pizza, and S3 tea.',
        held: 'Neither value has 3 votes. Two quorums of 3 would share a correct replica.',
      }),
      'commit-phase': story({
        steps: [
          'S1 proposes pizza. So many messages are lost that only S3 is prepared.',
          'Without S3, the others change the view, and S2 proposes tea.',
        ],
        violated: 'S3 executed pizza, which no other replica had prepared. The new view never saw it.',
        held: 'S3 waited for 3 COMMITs, which would prove that every view change reports pizza.',
      }),
      'check-new-view': story({
        steps: [
          'S2 is Byzantine. The others prepare pizza, and only S1 receives the COMMITs.',
          'Tea is submitted. Without S1, the backups ask S2 to start view 1.',
          'S2 proposes tea in place of pizza, against the certificates.',
        ],
        violated: 'The backups trusted the NEW-VIEW. S1 executed pizza, and they executed tea.',
        held: 'The backups checked the NEW-VIEW against the signed certificates, and rejected it.',
      }),
      'empty-disk': story({
        steps: [
          'S1, S2 and S3 execute pizza. S4 misses it.',
          'S1 and S2 restart with empty disks.',
          'S1 proposes tea. S3 misses it.',
        ],
        keptDisk: 'S1 and S2 restart from their disks.',
        violated: 'Two lost disks are two faults, and f is 1. Tea took pizza’s sequence number.',
        held: 'S1 and S2 remembered pizza, so tea could not take its sequence number.',
      }),
    },
  },
});
