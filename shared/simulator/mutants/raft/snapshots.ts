import type { Mutant } from '../mutant.js';

const snapshotsFile = 'protocols/src/raft/extensions/snapshots';

/** Mutants of how Raft takes, sends and installs snapshots (section 7). */
export const snapshotMutants: readonly Mutant[] = [
  {
    name: 'snapshot-with-a-later-configuration',
    description: 'A snapshot carries the configuration of its last included index (7).',
    edits: [
      {
        file: snapshotsFile,
        find: 'const configuration = getConfigurationAtIndex(state, index);',
        replace: 'const configuration = state.configurations.at(-1);',
      },
    ],
    nodes: 3,
    maxSeeds: 60,
    foundBy: ['configuration-in-force'],
  },
  {
    name: 'ack-a-snapshot-before-durable',
    description: 'A follower acknowledges a snapshot once it is on stable storage (7).',
    edits: [
      {
        file: snapshotsFile,
        find: "step.effects.push({ type: 'installSnapshot', index, meta, ops });",
        replace:
          "step.effects.push({ type: 'installSnapshot', index, meta, ops }); sendWhenDurable(step, from, { type: 'installSnapshotResponse', term: state.currentTerm, matchIndex: index });",
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'snapshot-without-sessions',
    description: 'A snapshot includes the sessions, because they are part of the state (dissertation 6.3).',
    edits: [
      { file: 'runtime/src/store/store', find: 'sessions: this.sessions.state(),', replace: 'sessions: [],' },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['equal-stores', 'node-assertion'],
  },
  {
    name: 'install-a-stale-snapshot',
    description: 'A snapshot of entries that are already committed is ignored (7).',
    edits: [
      {
        file: snapshotsFile,
        find: 'state.installing !== null || index <= state.commitIndex) {',
        replace: 'state.installing !== null) {',
      },
    ],
    nodes: 3,
    maxSeeds: 600,
    foundBy: ['commit-monotonic', 'node-assertion'],
  },
];
