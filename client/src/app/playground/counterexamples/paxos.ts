import { type Counterexamples, reboot } from './counterexample.js';
import { commit, commitWithoutS3, elect, loseCopies, loseReply } from './log-steps.js';
import type { MessageFate, ScriptedRun } from './scripted-run.js';

/**
 * Lets a proposer exchange messages with S2, the only acceptor that both sides reach. S2 never learns the outcome,
 * or it would answer the next proposer with the chosen value.
 */
function exchangeWithS2(run: ScriptedRun, proposer: string, accept: MessageFate = 'deliver'): Promise<void> {
  return run.exchange([proposer, 'S2'], ({ kind, from, to }) => {
    if (to !== 'S2') return false;
    if (kind === 'Accept') return from === proposer ? accept : 'wait';
    return kind !== 'Prepare' && 'lose';
  });
}

async function propose(
  run: ScriptedRun,
  proposer: string,
  value: string,
  accept?: MessageFate,
): Promise<void> {
  await run.submit(proposer, value);
  await exchangeWithS2(run, proposer, accept);
}

async function resend(run: ScriptedRun, proposer: string): Promise<void> {
  await run.fire(proposer, 'ballot');
  await exchangeWithS2(run, proposer);
}

const choosePizza = (run: ScriptedRun): Promise<void> => propose(run, 'S1', 'pizza');
const chooseTea = (run: ScriptedRun): Promise<void> => propose(run, 'S3', 'tea');

export const paxosCounterexamples = {
  'adopt-accepted-value': { nodes: 'nodes: 3', steps: [choosePizza, chooseTea] },
  'keep-promise': {
    nodes: 'nodes: 3',
    steps: [(run) => propose(run, 'S1', 'pizza', 'wait'), chooseTea, (run) => exchangeWithS2(run, 'S1')],
  },
  'save-promises': {
    nodes: 'nodes: 3',
    steps: [
      async (run) => {
        await propose(run, 'S1', 'pizza', 'lose');
        await propose(run, 'S3', 'tea', 'lose');
      },
      (run) => reboot(run, 'S2'),
      async (run) => {
        await resend(run, 'S1');
        await resend(run, 'S3');
      },
    ],
  },
  quorum: { nodes: 'nodes: 3', change: 'q1: 1', steps: [choosePizza, chooseTea] },
  'empty-disk': {
    nodes: 'nodes: 3',
    change: '',
    steps: [choosePizza, (run, isChanged) => reboot(run, 'S2', isChanged), chooseTea],
  },
} satisfies Counterexamples;

const all = ['S1', 'S2', 'S3'];

/** Longer than the lease that an acceptor grants to the leader. */
const leaseMs = 400;

async function electAfterLease(run: ScriptedRun): Promise<void> {
  await run.runFor(leaseMs);
  await run.exchange(['S2', 'S3']);
}

export const multiPaxosCounterexamples = {
  deduplication: {
    nodes: 'nodes: 3',
    steps: [
      (run) => elect(run, all),
      (run) => loseReply(run, 'S2'),
      async (run) => {
        await run.crash('S1');
        await electAfterLease(run);
      },
    ],
  },
  'empty-disk': {
    nodes: 'nodes: 3',
    change: '',
    steps: [
      commitWithoutS3,
      loseCopies,
      async (run) => {
        await electAfterLease(run);
        await commit(run, 'tea', ['S3', 'S2']);
      },
    ],
  },
} satisfies Counterexamples;
