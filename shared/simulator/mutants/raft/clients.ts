import type { Mutant, SourceEdit } from '../mutant.js';

const reads = 'protocols/src/raft/extensions/reads';

/**
 * An edit that stops a client from opening a new session when its sequence numbers have already been used.
 * That recovery would hide a bug that lets another client use them.
 */
const keepUsedUpSession: SourceEdit = {
  file: 'protocols/src/common/client/session',
  find: '|| isResultDiscarded(answer);',
  replace: ';',
};

/** Mutants of Raft's reads and sessions (dissertation, chapter 6). */
export const raftClientMutants: readonly Mutant[] = [
  {
    name: 'read-without-a-round',
    description:
      'A leader answers a read only after a quorum has confirmed its leadership (dissertation 6.4).',
    edits: [
      {
        file: reads,
        find: '!isQuorum(step.state, hasConfirmed)',
        replace: 'false',
      },
    ],
    nodes: 3,
    maxSeeds: 190,
    foundBy: ['fresh-reads', 'linearizability'],
  },
  {
    name: 'read-before-the-first-commit',
    description:
      'A leader answers no read before an entry of its own term is committed (8, dissertation 6.4).',
    edits: [
      {
        file: reads,
        find: 'return logs.getTermAtIndex(log, commitIndex) === currentTerm;',
        replace: 'return currentTerm > 0;',
      },
    ],
    nodes: 3,
    maxSeeds: 140,
    foundBy: ['fresh-reads', 'linearizability'],
  },
  {
    name: 'confirm-by-an-earlier-round',
    description:
      'A read waits for a heartbeat round that started after the read arrived (dissertation 6.4, step 3).',
    edits: [
      {
        file: 'protocols/src/common/log/reads',
        find: 'leader.readRound = leader.round;',
        replace: 'leader.readRound = 1;',
      },
    ],
    nodes: 3,
    maxSeeds: 190,
    foundBy: ['fresh-reads', 'linearizability'],
  },
  {
    name: 'duplicate-applied-again',
    description:
      'A repeated command returns its original result and is not executed again (8, dissertation 6.3).',
    edits: [
      {
        file: 'runtime/src/store/store',
        find: 'return repeatAnswer(known.answer, envelope);',
        replace: 'return encodeAnswer(this.execute(index, envelope));',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['linearizability'],
  },
  {
    name: 'retry-under-a-new-number',
    description: 'A client retransmits a command under its original sequence number (8, dissertation 6.3).',
    edits: [
      {
        file: 'protocols/src/common/client/sending',
        find: "if (request.mode === 'write' && request.sequence === 0) request.sequence",
        replace: "if (request.mode === 'write') request.sequence",
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['linearizability'],
  },
  {
    name: 'use-session-of-another-client',
    description:
      'Only the client that opened a session may use it. Another client would use up its sequence numbers.',
    edits: [
      {
        file: 'runtime/src/store/sessions',
        find: 'if (session?.client !== client)',
        replace: 'if (session === undefined)',
      },
      keepUsedUpSession,
    ],
    nodes: 3,
    maxSeeds: 600,
    foundBy: ['linearizability', 'progress'],
  },
  {
    name: 'impersonate-another-client',
    description: 'A server rejects a command that names a client other than its sender.',
    edits: [
      {
        file: 'protocols/src/commands/envelope',
        find: 'return command === null || command.client === client;',
        replace: 'return true;',
      },
      keepUsedUpSession,
    ],
    nodes: 3,
    maxSeeds: 600,
    foundBy: ['linearizability', 'progress'],
  },
];
