import { type Counterexamples, reboot } from './counterexample.js';
import { commit, commitWithoutS3, elect, loseCopies, loseReply } from './log-steps.js';

const all = ['S1', 'S2', 'S3'];
const path = '/lunch';

export const raftCounterexamples = {
  'election-restriction': {
    nodes: 'nodes: 3',
    steps: [
      commitWithoutS3,
      async (run) => {
        await run.crash('S1');
        await elect(run, ['S3', 'S2']);
        await commit(run, 'tea', ['S3', 'S2']);
      },
    ],
  },
  // Figure 8 of the Raft paper, from (b).
  'commit-current-term-only': {
    nodes: 'S1: 1:soup 2:pizza\nS2: 1 2\nS3: 1\nS4: 1\nS5 (crashed): 1 3:tea',
    steps: [
      (run) => elect(run, all),
      async (run) => {
        await run.crash('S1');
        await run.restart('S5');
        // S2 and S3 have already voted in the term of its first attempt.
        await elect(run, ['S5']);
        await elect(run, ['S5', 'S2', 'S3', 'S4']);
        await commit(run, 'rice', ['S5', 'S2', 'S3', 'S4']);
      },
    ],
  },
  'log-consistency-check': {
    nodes: 'S1: 1:pizza\nS2: 2:tea\nS3: 2',
    steps: [(run) => elect(run, ['S2', 'S1', 'S3']), (run) => commit(run, 'soup', ['S2', 'S1', 'S3'])],
  },
  deduplication: {
    nodes: 'nodes: 3',
    steps: [
      (run) => elect(run, all),
      (run) => loseReply(run, 'S2'),
      async (run) => {
        await run.crash('S1');
        await elect(run, ['S3', 'S2']);
      },
    ],
  },
  'save-vote': {
    nodes: 'nodes: 3',
    steps: [(run) => elect(run, ['S1', 'S2']), (run) => reboot(run, 'S2'), (run) => elect(run, ['S3', 'S2'])],
  },
  'confirm-reads': {
    nodes: 'nodes: 3',
    steps: [
      async (run) => {
        await elect(run, all);
        await commit(run, { op: 'put', path, value: 'pizza' }, all);
      },
      async (run) => {
        await run.partition(['S1'], ['S2', 'S3']);
        await elect(run, ['S2', 'S3']);
        await commit(run, { op: 'put', path, value: 'tea' }, ['S2', 'S3']);
      },
      (run) => commit(run, { op: 'get', path }, ['S1']),
    ],
  },
  quorum: {
    nodes: 'nodes: 4',
    change: 'quorum: 2',
    steps: [
      async (run) => {
        await run.partition(['S1', 'S2'], ['S3', 'S4']);
        await elect(run, ['S1', 'S2']);
      },
      (run) => elect(run, ['S3', 'S4']),
    ],
  },
  'empty-disk': {
    nodes: 'nodes: 3',
    change: '',
    steps: [
      commitWithoutS3,
      loseCopies,
      async (run) => {
        await elect(run, ['S3', 'S2']);
        await commit(run, 'tea', ['S3', 'S2']);
      },
    ],
  },
} satisfies Counterexamples;
