import type { Mutant } from '../mutant.js';

const instance = 'runtime/src/node/instance';
const authorisation = 'runtime/src/node/messages/authorisation';
const sendAfterWriteQueue = 'runtime/src/node/messages/send-after-write-queue';

/**
 * Mutants (deliberate bugs) in the runtime that executes protocols. Each breaks one guarantee documented in
 * `shared/protocols/src/core/process.ts`.
 */
export const runtimeMutants: readonly Mutant[] = [
  {
    name: 'runtime-sends-without-waiting',
    description: 'A message that waits for a write is sent only once the write is durable (`send.after`).',
    edits: [
      {
        file: sendAfterWriteQueue,
        find: 'if (after === undefined || after <= this.durableUpTo)',
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['commit-needs-quorum', 'election-needs-quorum'],
  },
  {
    name: 'runtime-releases-all-at-any-write',
    description:
      'A completed write releases only the messages that waited for it or for earlier writes (`send.after`).',
    edits: [
      {
        file: sendAfterWriteQueue,
        find: 'const held = this.held.get(write) ?? [];',
        replace: 'const held = [...this.held.values()].flat(); this.held.clear();',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['commit-needs-quorum', 'election-needs-quorum'],
  },
  {
    name: 'runtime-reports-persisted-too-early',
    description: 'The `persisted` event is delivered only once the write is durable.',
    edits: [
      {
        file: instance,
        find: "options.ports.disk.write(this.area, ops, (error) => { if (this.loop.isClosed()) return; if (error !== null) return runtime.fail('its disk could not write', error);",
        replace:
          'const early = (done) => { options.ports.disk.write(this.area, ops, () => undefined); done(null); }; early((error) => { if (this.loop.isClosed()) return;',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['durability', 'commit-needs-quorum', 'durable-before-send'],
  },
  {
    name: 'runtime-skips-snapshot-restore',
    description: 'After a restart, the store is restored from the snapshot on disk.',
    edits: [
      { file: 'runtime/src/node/store/instance-store', find: 'this.store.restore(data);', replace: '' },
    ],
    nodes: 3,
    maxSeeds: 30,
    foundBy: ['node-assertion'],
  },
  {
    name: 'disk-hides-a-failed-write',
    description: 'A failed write is reported as failed, and so are all later writes (`Disk.write`).',
    edits: [
      {
        file: 'runtime/src/node/disk/group-disk',
        find: "this.failure = error instanceof DiskError ? error : new DiskError('io', error.message, error);",
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 60,
    foundBy: ['durability'],
  },
  {
    name: 'crash-on-malformed-entry',
    description:
      'Applying an entry never crashes a node, whatever a client has put into it and whether or not tracing is on.',
    edits: [
      {
        file: 'runtime/src/store/entry-contents',
        find: "if (!result?.ok || result.op !== 'put' || result.index !== index) return null;",
        replace: '',
      },
    ],
    nodes: 5,
    maxSeeds: 200,
    foundBy: ['node-assertion'],
  },
  {
    name: 'never-release-received-snapshots',
    description:
      'A received snapshot is released after the step that handles it, which frees its slot for the next.',
    edits: [
      {
        file: 'runtime/src/node/snapshots/snapshot-transfer',
        find: 'if (receiving !== undefined) receiving.isWaiting = false;',
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 800,
    foundBy: ['progress'],
  },
  {
    name: 'runtime-skips-administrator-check',
    description: 'Only an administrator may change the voters or the leader.',
    edits: [
      {
        file: authorisation,
        find: 'requester === null || (this.runtime.isAdministrator?.(requester) ?? true)',
        replace: 'true',
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['administrators'],
  },
  {
    name: 'accept-server-messages-from-anyone',
    description: 'Server-to-server messages count only from the servers of the run.',
    edits: [
      {
        file: authorisation,
        find: 'return servers.includes(node) && (protocol.voters.canChange || voters.includes(node));',
        replace: 'return true;',
      },
    ],
    nodes: 3,
    maxSeeds: 60,
    foundBy: ['commit-needs-quorum', 'log-matching', 'state-machine-safety', 'node-assertion'],
  },
];
