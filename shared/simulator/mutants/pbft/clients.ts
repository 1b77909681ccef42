import type { Mutant } from '../mutant.js';

/** Mutants of PBFT's client (section 4.1) and sessions. */
export const pbftClientMutants: readonly Mutant[] = [
  {
    name: 'retry-under-a-new-number',
    description: 'A client retransmits a command under its original number (4.1).',
    edits: [
      {
        file: 'protocols/src/pbft/client',
        find: 'if (inFlight !== null && inFlight.resendAt <= now) transmit(step, inFlight, group.replicas);',
        replace:
          'if (inFlight !== null && inFlight.resendAt <= now) { state.waiting.unshift(...listInFlight(state)); state.inFlight = null; }',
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
        file: 'runtime/src/store/sessions',
        find: "if (answer !== undefined) return { kind: 'duplicate', answer };",
        replace: '',
      },
    ],
    nodes: 4,
    maxSeeds: 150,
    foundBy: ['linearizability'],
  },
];
