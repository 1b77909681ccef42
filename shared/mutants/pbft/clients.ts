import type { Mutant } from '../mutant.js';

/** Mutants of PBFT's client (section 4.1), sessions and read-only requests (section 5.1). */
export const pbftClientMutants: readonly Mutant[] = [
  {
    name: 'retry-under-a-new-number',
    description: 'A client retransmits a command under its original number (4.1).',
    edits: [
      {
        file: 'protocols/pbft/client/retries',
        find: 'if (sent.request === null) retryReadThroughConsensus(step, sent); else transmit(step, shouldReissue(state, sent) ? reissue(state, sent) : sent, state.group.replicas);',
        replace: 'retryReadThroughConsensus(step, sent);',
      },
    ],
    nodes: 4,
    maxSeeds: 200,
    foundBy: ['linearizability', 'progress'],
  },
  {
    name: 'duplicate-applied-again',
    description: 'A command that is ordered again returns its original result and is not executed again.',
    edits: [
      {
        file: 'store/sessions',
        find: "if (answer !== undefined) return { kind: 'duplicate', answer };",
        replace: '',
      },
    ],
    nodes: 4,
    maxSeeds: 150,
    foundBy: ['linearizability'],
  },
  {
    name: 'read-without-a-quorum',
    description: 'A read-only request needs a quorum of matching replies (5.1).',
    edits: [
      {
        file: 'protocols/pbft/client/votes',
        find: 'if (ofView.length >= group.quorum) return result;',
        replace: 'if (ofView.length >= group.maxFaulty) return result;',
      },
    ],
    nodes: 4,
    maxSeeds: 60,
    foundBy: ['linearizability'],
  },
  {
    name: 'read-before-catching-up',
    description: 'A restarted replica serves no reads until its store has caught up.',
    edits: [
      {
        file: 'protocols/pbft/extensions/reads',
        find: 'state.installing !== null || state.lastSubmitted < state.readsFrom;',
        replace: 'state.installing !== null;',
      },
    ],
    nodes: 4,
    maxSeeds: 1000,
    foundBy: ['linearizability'],
  },
];
