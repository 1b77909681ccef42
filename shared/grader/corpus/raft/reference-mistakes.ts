import type { Corpus, Edits } from '../corpus.js';

const onStart = (code: string): Edits => [
  ['onStart: resetElectionTimer', `onStart(node) { ${code}; resetElectionTimer(node); }`],
];
export const consistencyCheck =
  'if (termAt(node, request.prevLogIndex) !== request.prevLogTerm) return false;';

export const referenceMistakes: Corpus['mistakes'] = {
  'a follower that ignores leaderCommit in heartbeats': {
    edits: [
      [
        'const committed = Math.min(request.leaderCommit, index);',
        'const committed = request.entries.length === 0 ? 0 : Math.min(request.leaderCommit, index);',
      ],
    ],
    test: 'requests',
    report: /does not catch up/,
  },
  'a follower that never applies entries': {
    edits: [['Math.max(node.volatile.commitIndex, committed)', '0']],
    test: 'follower',
    report: /Committed entries not applied/,
  },
  'a leader that never sends its commit index': {
    edits: [['leaderCommit: node.volatile.commitIndex', 'leaderCommit: 0']],
    test: 'requests',
    report: /does not catch up/,
  },
  'a vote that is not persisted': {
    edits: onStart('node.durable.votedFor = null'),
    test: 'two-candidates',
    report: /restarted, and then voted for/,
  },
  'a log that is not persisted': {
    edits: onStart('node.durable.log = []'),
    test: 'lagging-candidate',
    report: /Keep the log in `node.durable`/,
  },
  'a vote without a log check': {
    edits: [[/if \(request.lastLogTerm[^;]*;/g, '']],
    test: 'log-comparison',
    report: /Election restriction/,
  },
  'a vote for the longer log': {
    edits: [
      [/if \(request.lastLogTerm <.*/, ''],
      ['request.lastLogTerm === lastLogTerm && ', ''],
    ],
    test: 'log-comparison',
    report: /Election restriction/,
  },
  'a missing consistency check': {
    edits: [[consistencyCheck, '']],
    test: 'follower',
    report: /Log Matching/,
  },
  'a consistency check without the term': {
    edits: [[consistencyCheck, 'if (request.prevLogIndex > log.length) return false;']],
    test: 'follower',
    report: /Log Matching/,
  },
  'truncation on a stale AppendEntries': {
    edits: [['let index = request.prevLogIndex;', '$& log.length = index;']],
    test: 'follower',
    report: /a shorter `AppendEntries`/,
  },
  'a conflict that is not removed': {
    edits: [['log.length = index - 1;', ';']],
    test: 'follower',
    report: /conflicting entries are replaced/,
  },
  'entries from a deposed leader': {
    edits: [['if (request.term < currentTerm) return false;', '']],
    test: 'follower',
    report: /Reject a lower term/,
  },
  "a commit of an old term's entry": {
    edits: [[/if .* continue;\s+(const replicas)/, '$1']],
    test: 'figure-8',
    report: /earlier term committed.*Figure 8/,
  },
  'a follower that commits its whole log': {
    edits: [['request.leaderCommit, index', 'request.leaderCommit, log.length']],
    test: 'follower',
    report: /Uncommitted entry applied/,
  },
  "a matchIndex taken from the leader's log": {
    edits: [['reply.matchIndex)', 'node.durable.log.length)']],
    test: 'requests',
    report: /without a majority/,
  },
  'a leader that does not back up': {
    edits: [[/nextIndex\[follower\] -= 1;\s+.*/, '']],
    test: 'lagging-candidate',
    report: /decreases `nextIndex`/,
  },
  'a reply from an earlier term that is counted': {
    edits: [['else if (message.term < node.durable.currentTerm) return;', '']],
    test: 'second-term',
    report: /A reply from an earlier term/,
  },
  'a store that refuses most writes': {
    edits: [['node.durable.log.push({', "if (command.type === 'put' && command.key !== 'last') return; $&"]],
    test: 'requests',
    report: /Request not completed/,
  },
  'a read that only one follower confirms': {
    edits: [
      ['export default', 'const reads = []; $&'],
      ['node.durable.log.push({', "if (command.type === 'get') return reads.push(command); $&"],
      [
        'if (reply.success) {',
        '$& for (const { id, key } of reads.splice(0)) node.reply(id, { ok: true, value: node.volatile.store.get(key) ?? null });',
      ],
    ],
    test: 'stale-leader',
    report: /sent after the `get`/,
  },
  'a reply before the commit': {
    edits: [
      ['node.durable.log.push({', "if (command.type === 'put') node.reply(command.id, { ok: true }); $&"],
    ],
    test: 'requests',
    report: /Uncommitted write acknowledged/,
  },
  "a read from the leader's own store": {
    edits: [
      [
        'node.durable.log.push({',
        "if (command.type === 'get') return node.reply(command.id, { ok: true, value: node.volatile.store.get(command.key) ?? null }); $&",
      ],
    ],
    test: 'stale-leader',
    report: /sent after the `get`/,
  },
  'a matchIndex that survives an election': {
    edits: [['matchIndex[peer] = 0', 'matchIndex[peer] ??= 0']],
    test: 'second-term',
    report: /Reset `matchIndex`/,
  },
  'a nextIndex that survives an election': {
    edits: [['nextIndex[peer] =', 'nextIndex[peer] ??=']],
    test: 'second-term',
    report: /resets both `nextIndex`/,
  },
  'a deposed leader without an election timer': {
    edits: [[/(clearTimer\('heartbeat'\);)\s+resetElectionTimer\(node\);/, '$1']],
    test: 'stepping-down',
    report: /when a leader steps down/,
  },
  'a refused vote that resets the timer': {
    edits: [['if (voteGranted) reset', 'reset']],
    test: 'timer-resets',
    report: /only if you grant/,
  },
  'a higher term that resets the timer': {
    edits: [['node.durable.votedFor = null;', '$& resetElectionTimer(node);']],
    test: 'log-timers',
    report: /Neither a higher term/,
  },
  'a granted vote that does not reset the timer': {
    edits: [['if (voteGranted) resetElectionTimer(node);', '']],
    test: 'timer-resets',
    report: /when you grant one/,
  },
  'a higher term that is ignored in replies': {
    edits: [['message.term > node.durable.currentTerm', "$& && message.type !== 'AppendEntriesReply'"]],
    test: 'stepping-down',
    report: /must adopt a higher term/,
  },
  'a vote only for a longer log': {
    edits: [['lastLogIndex < log.length', 'lastLogIndex <= log.length']],
    test: 'no-faults',
    report: /an equal log is enough/,
  },
  'no vote for a shorter log with a later term': {
    edits: [['request.lastLogTerm === lastLogTerm &&', '']],
    test: 'log-comparison',
    report: /shorter log with a later last term/,
  },
  'a log comparison with the commit index': {
    edits: [['lastLogIndex < log.length', 'lastLogIndex < node.volatile.commitIndex']],
    test: 'log-comparison',
    report: /Election restriction/,
  },
  'a commit on half of the nodes': {
    edits: [['isMajority(node, replicas)', '2 * replicas >= node.peers.length + 1']],
    test: 'bare-majority',
    report: /exactly half/,
  },
  'a commit quorum of at most three': {
    edits: [['isMajority(node, replicas)', '$& || replicas >= 3']],
    test: 'bare-majority',
    report: /3 of the 4 replicas/,
  },
  'a commit that does not count the leader': {
    edits: [['1 + node.peers.filter', 'node.peers.filter']],
    test: 'bare-majority',
    report: /counts itself/,
  },
  'a commit rule that checks the term of the last entry': {
    edits: [
      ['termAt(node, index) !== node.durable', 'termAt(node, node.durable.log.length) !== node.durable'],
    ],
    test: 'figure-8',
    report: /earlier term committed/,
  },
  'a commit rule that stops at an earlier term': {
    edits: [['currentTerm) continue;', 'currentTerm) break;']],
    test: 'bare-majority',
    report: /Request not completed/,
  },
  'a store that is lost in a restart': {
    edits: [
      ['node.volatile.lastApplied += 1;', 'node.durable.applied = $&'],
      [
        'onStart: resetElectionTimer',
        'onStart(node) { node.volatile.lastApplied = node.durable.applied ?? 0; resetElectionTimer(node); }',
      ],
    ],
    test: 'bare-majority',
    report: /both durable or both volatile/,
  },
  'a falsy value that is read as null': {
    edits: [['?? null', '|| null']],
    test: 'keys-and-values',
    report: /are values too/,
  },
  'a missing key without a value': {
    edits: [['?? null', '']],
    test: 'keys-and-values',
    report: /Always include `value`/,
  },
  'values that are converted to numbers': {
    edits: [['command.value)', 'Number(command.value))']],
    test: 'keys-and-values',
    report: /key and value unchanged/,
  },
  'a store for three keys': {
    edits: [["command.type === 'put'", "$& && ['x', 'y', 'z'].includes(command.key)"]],
    test: 'keys-and-values',
    report: /Linearizability/,
  },
  'a log of at most 100 entries': {
    edits: [["node.volatile.role !== 'leader'", '$& || node.durable.log.length >= 100']],
    test: 'long-log',
    report: /Request not completed/,
  },
  'a follower that ignores clients': {
    edits: [['return node.reply(command.id, { ok: false })', 'return']],
    test: 'requests',
    report: /never answered/,
  },
  'a candidate that appends requests': {
    edits: [["node.volatile.role !== 'leader'", "node.volatile.role === 'follower'"]],
    test: 'requests',
    report: /Wrong format/,
  },
  'a follower that cannot apply a no-op': {
    edits: [['if (command === null) continue;', '']],
    test: 'follower',
    report: /TypeError/,
  },
  'an entry that is applied with the current term': {
    edits: [[/term,(\s+command,)/, 'term: node.durable.currentTerm,$1']],
    test: 'follower',
    report: /Log entry changed/,
  },
  'a leaderCommit at the end of the log': {
    edits: [['leaderCommit: node.volatile.commitIndex', 'leaderCommit: node.durable.log.length']],
    test: 'requests',
    report: /without a majority/,
  },
  'a lease of 100 ms': {
    edits: [
      ['export default', 'const lastReplyMs = {}; $&'],
      ['if (reply.success) {', '$& lastReplyMs[follower] = node.now();'],
      [
        'node.durable.log.push({',
        'const { commitIndex, store } = node.volatile; const recent = node.peers.filter((peer) => node.now() - lastReplyMs[peer] < 100); $&',
      ],
      [
        'node.durable.log.push({',
        "if (command.type === 'get' && termAt(node, commitIndex) === node.durable.currentTerm && isMajority(node, recent.length + 1)) return node.reply(command.id, { ok: true, value: store.get(command.key) ?? null }); $&",
      ],
    ],
    test: 'stale-reads',
    report: /A lease is unsafe/,
  },
};
