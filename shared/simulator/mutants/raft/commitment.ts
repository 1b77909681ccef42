import type { Mutant } from '../mutant.js';

const configuration = 'protocols/src/raft/configuration';
const leader = 'protocols/src/raft/leader';
const applying = 'protocols/src/common/log/apply-state';

/** Mutants of how Raft commits and applies entries (sections 5.3 and 5.4.2). */
export const commitmentMutants: readonly Mutant[] = [
  {
    name: 'commit-old-term-by-count',
    description:
      'Only entries of the leader’s current term are committed by counting replicas (5.4.2, Figure 8).',
    edits: [
      {
        file: leader,
        find: 'logs.getTermAtIndex(log, index) !== term',
        replace: 'false',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['commit-needs-quorum'],
  },
  {
    name: 'commit-one-copy-short',
    description: 'An entry is committed once a majority holds it (5.3).',
    edits: [
      {
        file: configuration,
        find: 'return kthLargest(nodes.map(value), majority(nodes.length));',
        replace: 'return kthLargest(nodes.map(value), Math.max(1, majority(nodes.length) - 1));',
      },
    ],
    nodes: 5,
    maxSeeds: 20,
    foundBy: ['commit-needs-quorum'],
  },
  {
    name: 'count-own-unwritten-entries',
    description: "The leader's own copy counts once it is on its own disk (dissertation 10.2.1).",
    edits: [
      {
        file: leader,
        find: 'node === self ? durability.durableIndex : getReplicatedIndex(getFollowerProgress(leader, node))',
        replace:
          'node === self ? logs.lastIndex(log) : getReplicatedIndex(getFollowerProgress(leader, node))',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['commit-needs-quorum'],
  },
  {
    name: 'commit-beyond-the-last-new-entry',
    description:
      'A follower’s commit index never passes the last entry that the message confirmed (Figure 2, rule 5).',
    edits: [
      {
        file: 'protocols/src/raft/follower',
        find: 'const commitIndex = Math.min(leaderCommit, matched);',
        replace: 'const commitIndex = Math.min(leaderCommit, logs.lastIndex(state.log));',
      },
    ],
    nodes: 3,
    maxSeeds: 130,
    foundBy: ['state-machine-safety'],
  },
  {
    name: 'apply-before-commit',
    description: 'A server applies only committed entries (5.3).',
    edits: [
      {
        file: applying,
        find: 'state.commitIndex <= state.dispatchedIndex) return;',
        replace: 'log.offset + log.entries.length <= state.dispatchedIndex) return;',
      },
      {
        file: applying,
        find: 'index <= state.commitIndex; index++',
        replace: 'index <= log.offset + log.entries.length; index++',
      },
      {
        file: applying,
        find: 'state.dispatchedIndex = state.commitIndex;',
        replace: 'state.dispatchedIndex = log.offset + log.entries.length;',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['index-order', 'state-machine-safety'],
  },
];
