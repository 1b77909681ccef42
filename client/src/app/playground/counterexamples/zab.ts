import { type Counterexamples, reboot } from './counterexample.js';
import { commit, loseReply } from './log-steps.js';
import type { MessageFate, ScriptedRun, WaitingMessage } from './scripted-run.js';

/* Among equal histories, the highest id wins an election. The ids of these names rank S2, S3, S1. */

const all = ['S1', 'S2', 'S3'];
const survivors = ['S3', 'S1'];
/** Longer than a follower waits for its leader. */
const silenceMs = 1_000;

/** Lets these nodes elect a leader and adopt its history. */
async function establish(run: ScriptedRun, names: readonly string[]): Promise<void> {
  await run.runFor(0);
  await run.exchange(names);
  for (const name of names) await run.fire(name, 'settle');
  await run.exchange(names);
}

/** Delays the old leader's proposal to S1, and the synchronization that would make S1 ignore it. */
function delayProposal({ kind, to }: WaitingMessage): MessageFate | false {
  return (kind === 'Propose' ? to === 'S1' : kind === 'Diff' || kind === 'NewLeader') && 'wait';
}

async function commitWithoutS3(run: ScriptedRun): Promise<void> {
  await establish(run, all);
  await commit(run, 'pizza', ['S2', 'S1']);
}

export const zabCounterexamples = {
  'most-recent-history': {
    nodes: 'nodes: 3',
    steps: [
      commitWithoutS3,
      async (run) => {
        await run.crash('S2');
        await establish(run, survivors);
        await commit(run, 'tea', survivors);
      },
    ],
  },
  'reject-older-epochs': {
    nodes: 'nodes: 3',
    steps: [
      async (run) => {
        await establish(run, all);
        await run.submit('S2', 'pizza');
      },
      async (run) => {
        await run.exchange([], delayProposal);
        for (const name of survivors) await run.skipTime(name, silenceMs);
        for (const name of survivors) await run.fire(name, 'tick');
        await run.exchange(survivors, delayProposal);
        for (const name of survivors) await run.fire(name, 'settle');
        await run.exchange(survivors, delayProposal);
      },
      async (run) => {
        await run.exchange(['S2', 'S1'], ({ from, kind }) =>
          from === 'S3' ? 'wait' : kind === 'Commit' && 'lose',
        );
      },
      async (run) => {
        await run.exchange(survivors);
        // A follower whose history has changed repeats its ACK-E at a tick, and the leader its NEWLEADER.
        for (const name of ['S1', 'S3', 'S1']) {
          await run.fire(name, 'tick');
          await run.exchange(survivors);
        }
        await commit(run, 'tea', survivors);
      },
    ],
  },
  deduplication: {
    nodes: 'nodes: 3',
    steps: [
      (run) => establish(run, all),
      (run) => loseReply(run, 'S3'),
      async (run) => {
        await run.crash('S2');
        await establish(run, survivors);
      },
    ],
  },
  'empty-disk': {
    nodes: 'nodes: 3',
    change: '',
    steps: [
      commitWithoutS3,
      async (run, isChanged) => {
        await run.crash('S2');
        await reboot(run, 'S1', isChanged);
      },
      async (run) => {
        await establish(run, survivors);
        await commit(run, 'tea', survivors);
      },
    ],
  },
} satisfies Counterexamples;
