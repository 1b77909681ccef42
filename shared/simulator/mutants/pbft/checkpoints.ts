import type { Mutant } from '../mutant.js';

const checkpointsFile = 'protocols/src/pbft/checkpoints';

/** Mutants of PBFT's checkpoints (section 4.3) and state transfer. */
export const checkpointMutants: readonly Mutant[] = [
  {
    name: 'stable-one-short',
    description: 'A checkpoint is stable only with statements from a quorum (4.3).',
    edits: [
      {
        file: checkpointsFile,
        find: 'findCheckpointProof(state.group.quorum, Object',
        replace: 'findCheckpointProof(state.group.quorum - 1, Object',
      },
      {
        file: checkpointsFile,
        find: 'findCheckpointProof(state.group.quorum, stable.proof',
        replace: 'findCheckpointProof(state.group.quorum - 1, stable.proof',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['stable-needs-quorum'],
  },
  {
    name: 'forget-above-the-checkpoint',
    description: 'A stable checkpoint discards only the slots at or below it (4.3).',
    edits: [
      {
        file: checkpointsFile,
        find: 'if (Number(sequence) <= stable.sequence) delete state.slots[Number(sequence)];',
        replace: 'delete state.slots[Number(sequence)];',
      },
    ],
    nodes: 4,
    maxSeeds: 40,
    foundBy: ['view-change-complete', 'committed-survives'],
  },
  {
    name: 'keep-below-the-checkpoint',
    description: 'The slots at or below the low watermark are discarded (4.3).',
    edits: [
      {
        file: checkpointsFile,
        find: 'if (Number(sequence) <= stable.sequence) delete state.slots[Number(sequence)];',
        replace: '',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['watermarks'],
  },
  {
    name: 'checkpoint-of-a-later-state',
    description:
      'A checkpoint captures the state exactly at its sequence number, so execution pauses until the snapshot is taken (4.3).',
    edits: [
      {
        file: 'protocols/src/pbft/execution',
        find: 'while (state.installing === null && !isAtCheckpoint(state)) {',
        replace: 'while (state.installing === null) {',
      },
      {
        file: 'protocols/src/pbft/execution',
        find: 'return lastSubmitted % options.checkpointInterval === 0 && lastSubmitted > taken;',
        replace: 'return lastSubmitted - (lastSubmitted % options.checkpointInterval) > taken;',
      },
      {
        file: 'protocols/src/pbft/execution',
        find: 'sequence: state.executed,',
        replace: 'sequence: state.executed - (state.executed % state.options.checkpointInterval),',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['equal-checkpoints', 'executed-in-order'],
  },
  {
    name: 'never-resend-checkpoint',
    description:
      'A lagging replica is sent the stable checkpoint with its proof (4.3; journal version, 5.2).',
    edits: [
      {
        file: 'protocols/src/pbft/extensions/status',
        find: 'turn }; resendCheckpoint(step, from, status);',
        replace: 'turn }; void resendCheckpoint;',
      },
    ],
    nodes: 4,
    maxSeeds: 200,
    foundBy: ['progress', 'convergence', 'catches-up'],
  },
];
