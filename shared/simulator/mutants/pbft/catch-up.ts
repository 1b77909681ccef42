import type { Mutant } from '../mutant.js';

const catchUp = 'protocols/src/pbft/extensions/catch-up';

/** Mutants of the rules by which a replica executes batches that committed without its votes. */
export const catchUpMutants: readonly Mutant[] = [
  {
    name: 'trust-forwarded-commits',
    description: 'COMMITs are unsigned, so one replica cannot pass on the COMMITs that it has received.',
    edits: [
      {
        file: catchUp,
        find: 'slot.reports[from] = proposal;',
        replace: `slot.reports[from] = proposal;
          for (const replica of state.group.replicas) if (replica !== state.self) slot.commits[replica] = proposal;
          learnFromCommits(state, slot, proposal);`,
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['learned-needs-proof', 'commit-needs-quorum'],
  },
  {
    name: 'learn-from-f-reports',
    description: 'Only f + 1 reports that a batch committed include one from a correct replica.',
    edits: [
      {
        file: catchUp,
        find: 'agreeing.length > state.group.maxFaulty',
        replace: 'agreeing.length >= state.group.maxFaulty',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['learned-needs-proof'],
  },
  {
    name: 'learn-from-too-few-commits',
    description: 'A batch of an earlier view is executed only after a quorum has sent COMMIT (4.2).',
    edits: [
      {
        file: catchUp,
        find: 'matching.length >= state.group.quorum',
        replace: 'matching.length >= state.group.quorum - 1',
      },
    ],
    nodes: 4,
    maxSeeds: 40,
    foundBy: ['learned-needs-proof'],
  },
  {
    name: 'vote-in-abandoned-view',
    description: 'A replica that has sent VIEW-CHANGE sends no COMMIT in the view that it left (4.4).',
    edits: [
      {
        file: 'protocols/src/pbft/normal-case',
        find: 'if (view < state.view) learnFromCommits(state, slot, message);',
        replace:
          'if (view < state.view) { learnFromCommits(state, slot, message); if (slot.learned !== null) broadcast(step, message); }',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['no-messages-in-old-view'],
  },
  {
    name: 'execute-learned-before-durable',
    description: 'A learned batch is executed only once it is on disk.',
    edits: [
      {
        file: 'protocols/src/pbft/execution',
        find: 'if (learned.write > state.durability.durableWrite) return null;',
        replace: '',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['learned-needs-proof'],
  },
  {
    name: 'never-report-commits',
    description: 'A replica that has left the view alone still executes what the others commit.',
    edits: [
      {
        file: catchUp,
        find: 'if (proposals.length > 0) sendToReplica',
        replace: 'if (proposals.length < 0) sendToReplica',
      },
    ],
    nodes: 4,
    maxSeeds: 40,
    foundBy: ['convergence'],
  },
];
