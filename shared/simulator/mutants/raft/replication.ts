import type { Mutant } from '../mutant.js';

const follower = 'protocols/src/raft/follower';
const durability = 'protocols/src/common/log/durability';

/** Mutants of Raft's log replication and of followers' acknowledgements (section 5.3). */
export const replicationMutants: readonly Mutant[] = [
  {
    name: 'append-without-consistency-check',
    description:
      'A follower refuses entries whose predecessor it does not hold with the same term (5.3, rule 2 of AppendEntries).',
    edits: [
      {
        file: follower,
        find: 'if (conflictTerm === prevLogTerm) return null;',
        replace: 'if (conflictTerm !== undefined) return null;',
      },
    ],
    nodes: 3,
    maxSeeds: 140,
    foundBy: ['log-matching', 'state-machine-safety'],
  },
  {
    name: 'stale-rejection-invalidates-match-index',
    description: 'matchIndex remains valid, even if a rejection is delayed or duplicated (Figure 2).',
    edits: [
      {
        file: 'protocols/src/raft/replication',
        find: 'return round > matchRound && conflictIndex <= prevLogIndex;',
        replace: 'return conflictIndex <= prevLogIndex;',
      },
    ],
    nodes: 3,
    maxSeeds: 40,
    foundBy: ['match-index-monotonic'],
  },
  {
    name: 'keep-conflicting-entries',
    description:
      'An entry that conflicts with a new one is deleted, and all that follow it (5.3, rule 3 of AppendEntries).',
    edits: [
      {
        file: follower,
        find: 'logs.getTermAtIndex(log, prevLogIndex + known + 1) === entries[known]?.term',
        replace: 'logs.getTermAtIndex(log, prevLogIndex + known + 1) !== null',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['commit-needs-quorum', 'durable-before-send', 'log-matching', 'state-machine-safety'],
  },
  {
    name: 'truncate-always',
    description:
      'Only a conflict truncates the log, because an old message implies nothing about later entries (5.3, rule 3).',
    edits: [
      {
        file: follower,
        find: 'if (known === entries.length) return 0;',
        replace:
          'if (known === entries.length) { const end = prevLogIndex + known; if (end >= state.commitIndex && end < logs.lastIndex(log)) truncateLog(step, end + 1); return 0; }',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['commit-needs-quorum', 'leader-completeness'],
  },
  {
    name: 'ack-before-durable',
    description: 'A follower acknowledges entries once they are on stable storage (Figure 2).',
    edits: [
      {
        file: follower,
        find: 'sendWhenDurable(step, from, response, write);',
        replace: 'sendWhenDurable(step, from, response);',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'ack-retransmitted-entries-before-durable',
    description:
      'Retransmitted entries that are still being written are acknowledged only once they are durable (Figure 2).',
    edits: [
      {
        file: follower,
        find: 'const matchIndex = write > 0 ? matched : Math.min(matched, state.durability.durableIndex);',
        replace: 'const matchIndex = matched;',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'ack-the-whole-log',
    description:
      'A follower acknowledges only the entries that the message confirmed, not its whole log (5.3).',
    edits: [
      {
        file: follower,
        find: 'const matchIndex = write > 0 ? matched : Math.min(matched, state.durability.durableIndex);',
        replace: 'const matchIndex = write > 0 ? matched : state.durability.durableIndex;',
      },
    ],
    nodes: 3,
    maxSeeds: 2900,
    foundBy: ['commit-needs-quorum'],
  },
  {
    name: 'count-truncated-entries-as-durable',
    description: 'Truncated entries no longer count as durable (Figure 2).',
    edits: [
      {
        file: durability,
        find: 'durability.durableIndex = Math.min(durability.durableIndex, index - 1);',
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 550,
    foundBy: ['durable-before-send', 'commit-needs-quorum'],
  },
  {
    name: 'count-truncated-writes-as-durable',
    description:
      'A write of entries that have since been truncated does not make their replacements durable (Figure 2).',
    edits: [
      {
        file: durability,
        find: 'for (const unstable of durability.unstable) unstable.lastIndex = Math.min(unstable.lastIndex, index - 1);',
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 400,
    foundBy: ['durable-before-send', 'commit-needs-quorum'],
  },
  {
    name: 'leader-truncates-its-log',
    description: 'A leader never deletes entries of its log, committed or not (5.3).',
    edits: [
      {
        file: 'protocols/src/raft/leader',
        find: 'commitUpTo,',
        replace: 'commitUpTo, truncateLog,',
      },
      {
        file: 'protocols/src/raft/leader',
        find: 'leader.round += 1;',
        replace: `leader.round += 1;
          const { log, commitIndex } = step.state;
          if (logs.lastIndex(log) > commitIndex) truncateLog(step, commitIndex + 1);`,
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['leader-append-only', 'node-assertion'],
  },
];
