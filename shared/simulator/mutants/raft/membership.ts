import type { Mutant } from '../mutant.js';

const configuration = 'protocols/src/raft/configuration';
const history = 'protocols/src/raft/extensions/configuration-history';
const membershipFile = 'protocols/src/raft/extensions/membership';

/** Mutants of Raft's membership changes (section 6; dissertation, chapter 4). */
export const membershipMutants: readonly Mutant[] = [
  {
    name: 'count-a-learner',
    description: 'A learner does not count towards a majority (dissertation 4.2.1).',
    edits: [
      {
        file: configuration,
        find: 'const reached = majorityValue(voters, value);',
        replace: 'const reached = majorityValue([...voters, ...configuration.learners], value);',
      },
    ],
    nodes: 5,
    maxSeeds: 60,
    foundBy: ['commit-needs-quorum'],
  },
  {
    name: 'joint-commit-ignores-old-voters',
    description: 'During joint consensus, a commit also requires a majority of the old configuration (6).',
    edits: [
      {
        file: configuration,
        find: 'Math.min(reached, majorityValue(incoming, value))',
        replace: 'majorityValue(incoming, value)',
      },
    ],
    nodes: 5,
    maxSeeds: 20,
    foundBy: ['commit-needs-quorum'],
  },
  {
    name: 'joint-election-ignores-old-voters',
    description: 'During joint consensus, an election also requires a majority of the old configuration (6).',
    edits: [
      {
        file: configuration,
        find: 'return isMajority(voters, predicate) && (incoming === null || isMajority(incoming, predicate));',
        replace: 'return isMajority(incoming ?? voters, predicate);',
      },
    ],
    nodes: 5,
    maxSeeds: 290,
    foundBy: ['election-needs-quorum'],
  },
  {
    name: 'joint-election-ignores-new-voters',
    description: 'During joint consensus, an election also requires a majority of the new configuration (6).',
    edits: [
      {
        file: configuration,
        find: 'return isMajority(voters, predicate) && (incoming === null || isMajority(incoming, predicate));',
        replace: 'return isMajority(voters, predicate);',
      },
    ],
    nodes: 5,
    maxSeeds: 600,
    foundBy: ['election-needs-quorum'],
  },
  {
    name: 'leave-joint-before-it-is-committed',
    description:
      'A leader enters C_new only after C_old,new is committed, and starts no change before the previous one is committed (6).',
    edits: [
      {
        file: membershipFile,
        find: 'if (leader.transfer !== null || getLatestConfiguration(state).index > commitIndex) return;',
        replace: 'if (leader.transfer !== null) return;',
      },
    ],
    nodes: 3,
    maxSeeds: 40,
    foundBy: ['one-change-at-a-time'],
  },
  {
    name: 'skip-joint-consensus',
    description: 'Voters change through a joint configuration that requires majorities of both sets (6).',
    edits: [
      {
        file: membershipFile,
        find: 'appendConfiguration(step, leader, { voters, incoming: target, learners: [] });',
        replace: 'appendConfiguration(step, leader, { voters: target, incoming: null, learners: [] });',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['joint-first'],
  },
  {
    name: 'change-before-own-commit',
    description:
      'A leader changes the configuration only once an entry of its own term is committed (the flaw of 2015 in single-server changes; dissertation 4.1).',
    edits: [
      {
        file: membershipFile,
        find: 'if (logs.getTermAtIndex(log, commitIndex) !== currentTerm) return;',
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['change-needs-own-commit'],
  },
  {
    name: 'use-configuration-only-when-committed',
    description: 'A server uses the latest configuration in its log, whether or not it is committed (6).',
    edits: [
      { file: history, find: 'state.configuration = configuration;', replace: '' },
      {
        file: 'protocols/src/raft/step',
        find: 'index, (entry) => {',
        replace:
          "index, (entry) => { if (entry.kind === 'configuration') step.state.configuration = entry.configuration;",
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['configuration-in-force'],
  },
  {
    name: 'keep-truncated-configuration',
    description: 'Truncating a configuration entry also reverts its configuration (6).',
    edits: [
      {
        file: history,
        find: 'while (latestOf(configurations).index >= index) configurations.pop();',
        replace: '',
      },
    ],
    nodes: 5,
    maxSeeds: 400,
    foundBy: ['configuration-in-force'],
  },
];
