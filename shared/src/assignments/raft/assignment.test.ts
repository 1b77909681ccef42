import { type Edits, testAssignment } from '../test/assignment-suite.js';

const onStart = (code: string): Edits => [
  ['onStart: resetElectionTimer', `onStart(node) { ${code}; resetElectionTimer(node); }`],
];
const consistencyCheck = 'if (termAt(node, request.prevLogIndex) !== request.prevLogTerm) return false;';

testAssignment('raft', {
  correct: {
    'no-ops, small batches and early truncation': [
      [
        "node.clearTimer('election');",
        '$& node.durable.log.push({ term: node.durable.currentTerm, command: null });',
      ],
      ['maxEntriesPerMessage = 20', 'maxEntriesPerMessage = 1'],
      [
        consistencyCheck,
        consistencyCheck.replace('return false;', '{ log.splice(request.prevLogIndex - 1); return false; }'),
      ],
    ],
    'entries that wait for the next heartbeat': [[/(command }\);)\s+sendHeartbeats\(node\);/, '$1']],
  },
  mistakes: {
    'a vote that is not persisted': {
      edits: onStart('node.durable.votedFor = null'),
      test: 'two-candidates',
      report: /restarted, and then voted for n3/,
    },
    'a log that is not persisted': {
      edits: onStart('node.durable.log = []'),
      test: 'lagging-candidate',
      report: /Keep the log in `node.durable`/,
    },
    'a vote without a log check': {
      edits: [[/if \(request.lastLogTerm[^;]*;/g, '']],
      test: 'lagging-candidate',
      report: /Election restriction/,
    },
    'a vote for the longer log': {
      edits: [
        [/if \(request.lastLogTerm <.*/, ''],
        ['request.lastLogTerm === lastLogTerm && ', ''],
      ],
      test: 'stale-leader',
      report: /Election restriction/,
    },
    'a missing consistency check': {
      edits: [[consistencyCheck, '']],
      test: 'lagging-candidate',
      report: /Log Matching/,
    },
    'a consistency check without the term': {
      edits: [[consistencyCheck, 'if (request.prevLogIndex > log.length) return false;']],
      test: 'stale-leader',
      report: /Log Matching/,
    },
    'truncation on a stale AppendEntries': {
      edits: [['let index = request.prevLogIndex;', '$& log.length = index;']],
      test: 'stale-append',
      report: /older, shorter `AppendEntries`/,
    },
    'a conflict that is not removed': {
      edits: [['log.length = index - 1;', ';']],
      test: 'stale-leader',
      report: /conflicting entries are replaced/,
    },
    'entries from a deposed leader': {
      edits: [['if (request.term < currentTerm) return false;', '']],
      test: 'stale-leader',
      report: /Reject a lower term/,
    },
    "a commit of an old term's entry": {
      edits: [[/if .* continue;\s+(const replicas)/, '$1']],
      test: 'figure-8',
      report: /earlier term committed.*Figure 8/,
    },
    'a follower that commits its whole log': {
      edits: [['request.leaderCommit, index', 'request.leaderCommit, log.length']],
      test: 'partial-append',
      report: /Uncommitted entry applied/,
    },
    "a matchIndex taken from the leader's log": {
      edits: [['reply.matchIndex)', 'node.durable.log.length)']],
      test: 'no-faults',
      report: /without a majority/,
    },
    'a leader that does not back up': {
      edits: [[/nextIndex\[follower\] -= 1;\s+.*/, '']],
      test: 'lagging-candidate',
      report: /decreases `nextIndex`/,
    },
    'a reply from an earlier term that is counted': {
      edits: [['else if (message.term < node.durable.currentTerm) return;', '']],
      test: 'stale-reply',
      report: /ignore replies from earlier terms/,
    },
    'a store that refuses most writes': {
      edits: [['node.durable.log.push({', "if (command.type === 'put' && command.key !== 'z') return; $&"]],
      test: 'no-faults',
      report: /Request not completed/,
    },
    'a read that only one follower confirms': {
      edits: [
        ['export default', 'const reads = []; $&'],
        ['node.durable.log.push({', "if (command.type === 'get') return reads.push(command); $&"],
        [
          'if (reply.success) {',
          '$& for (const { id, key } of reads.splice(0)) node.reply(id, { ok: true, value: node.volatile.store.get(key) });',
        ],
      ],
      test: 'stale-leader',
      report: /Linearizability violated: n1/,
    },
    'a reply before the commit': {
      edits: [['node.durable.log.push({', 'node.reply(command.id, { ok: true }); $&']],
      test: 'no-faults',
      report: /Uncommitted write acknowledged/,
    },
    "a read from the leader's own store": {
      edits: [
        [
          'node.durable.log.push({',
          "if (command.type === 'get') return node.reply(command.id, { ok: true, value: node.volatile.store.get(command.key) }); $&",
        ],
      ],
      test: 'stale-leader',
      report: /Linearizability violated: n1/,
    },
  },
  quick: [
    'a vote that is not persisted',
    'a vote without a log check',
    'a missing consistency check',
    'truncation on a stale AppendEntries',
    "a commit of an old term's entry",
    'a follower that commits its whole log',
    'a reply before the commit',
  ],
});
