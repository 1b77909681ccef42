import type { Mutant } from '../mutant.js';

const normal = 'protocols/src/pbft/normal-case';
const recovery = 'protocols/src/pbft/extensions/recovery';

/** Mutants of PBFT that send a message before it is durable, or lose state in a restart. */
export const durabilityMutants: readonly Mutant[] = [
  {
    name: 'pre-prepare-before-durable',
    description:
      'A primary persists a PRE-PREPARE before sending it, so that it cannot contradict itself after a restart.',
    edits: [
      {
        file: normal,
        find: "broadcast(step, { type: 'prePrepare', prePrepare, batch }, state.durability.lastWrite);",
        replace: "broadcast(step, { type: 'prePrepare', prePrepare, batch });",
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'prepare-before-durable',
    description: 'A backup persists the accepted pre-prepare before sending PREPARE.',
    edits: [
      {
        file: normal,
        find: "broadcast(step, { type: 'prepare', prepare: slot.ownPrepare }, write);",
        replace: "broadcast(step, { type: 'prepare', prepare: slot.ownPrepare });",
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'commit-before-durable',
    description:
      'A replica persists the prepared certificate before sending COMMIT, because view changes must find it.',
    edits: [
      {
        file: normal,
        find: "broadcast(step, { type: 'commit', view, sequence, digest }, write);",
        replace: "broadcast(step, { type: 'commit', view, sequence, digest });",
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'view-change-before-durable',
    description: 'A replica persists that it has left the view before sending VIEW-CHANGE.',
    edits: [
      {
        file: 'protocols/src/pbft/view-change',
        find: "broadcast(step, { type: 'viewChange', viewChange }, write);",
        replace: "broadcast(step, { type: 'viewChange', viewChange }); void write;",
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'new-view-before-durable',
    description:
      'A primary persists a NEW-VIEW before sending it, so that a restart cannot produce a different one.',
    edits: [
      {
        file: 'protocols/src/pbft/new-view',
        find: 'const after = state.durability.lastWrite;',
        replace: 'const after = 0;',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'repeat-view-change-before-durable',
    description: 'A retransmitted message waits for the same disk write as the original.',
    edits: [
      {
        file: 'protocols/src/pbft/extensions/status',
        find: 'const after = durability.viewWrite;',
        replace: 'const after = 0;',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'forget-accepted-on-restart',
    description: 'A restarted replica remembers the pre-prepares that it accepted in its view.',
    edits: [
      {
        file: recovery,
        find: 'recoverAccepted(state, getOrCreateSlot(state, sequence), accepted);',
        replace: 'getOrCreateSlot(state, sequence);',
      },
    ],
    nodes: 4,
    maxSeeds: 30,
    foundBy: ['no-contradiction'],
  },
  {
    name: 'forget-prepared-on-restart',
    description: 'A restarted replica still has its certificates.',
    edits: [
      {
        file: recovery,
        find: 'if (certificate?.prePrepare.body.sequence !== sequence) return;',
        replace: 'if (certificate?.prePrepare.body.sequence !== -1) return;',
      },
    ],
    nodes: 4,
    maxSeeds: 40,
    foundBy: ['view-change-complete', 'committed-survives'],
  },
  {
    name: 'forget-view-on-restart',
    description: 'A restarted replica is still in its view.',
    edits: [
      {
        file: recovery,
        find: 'if (stored !== undefined) Object.assign(state, v.parse(viewSchema, stored));',
        replace: 'void stored;',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['view-monotonic'],
  },
  {
    name: 'propose-again-after-restart',
    description: 'A restarted primary continues after the last sequence number that it proposed in its view.',
    edits: [
      {
        file: recovery,
        find: 'state.nextSequence = (taken.at(-1)?.sequence ?? low) + 1;',
        replace: 'state.nextSequence = low + 1;',
      },
    ],
    nodes: 4,
    maxSeeds: 20,
    foundBy: ['no-contradiction'],
  },
];
