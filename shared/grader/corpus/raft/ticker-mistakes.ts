import type { Corpus } from '../corpus.js';

/** Mistakes in a program that polls its election deadline. */
export const tickerMistakes: Corpus['mistakes'] = {
  'ticker: a matchIndex that survives an election': {
    style: 'a ticker',
    edits: [['v.match[peer] = 0', 'v.match[peer] ??= 0']],
    test: 'second-term',
    report: /Reset `matchIndex`/,
  },
  'ticker: a matchIndex that starts at the end of the log': {
    style: 'a ticker',
    edits: [['v.match[peer] = 0', 'v.match[peer] = last(node)']],
    test: 'lagging-candidate',
    report: /Message flood/,
  },
  'ticker: a reply from an earlier term': {
    style: 'a ticker',
    edits: [["'leader' || m.term !== d.term", "'leader'"]],
    test: 'second-term',
    report: /A reply from an earlier term|TypeError/,
  },
  "ticker: a commit of an earlier term's entry": {
    style: 'a ticker',
    edits: [['&& d.log[n].term === d.term', '']],
    test: 'figure-8',
    report: /earlier term committed/,
  },
  'ticker: a leader that stops ticking': {
    style: 'a ticker',
    edits: [['&& heartbeat(node);', "$& if (v.state === 'leader') return;"]],
    test: 'stepping-down',
    report: /when a leader steps down/,
  },
  'ticker: a deposed leader without a deadline': {
    style: 'a ticker',
    edits: [
      ["v.state = 'leader';", '$& v.deadline = Infinity;'],
      ["if (node.volatile.state === 'leader') postpone(node);", ''],
    ],
    test: 'stepping-down',
    report: /when a leader steps down/,
  },
  'ticker: a refused vote that moves the deadline': {
    style: 'a ticker',
    edits: [['if (voteGranted) postpone', 'postpone']],
    test: 'timer-resets',
    report: /only if you grant/,
  },
  'ticker: a higher term that moves the deadline': {
    style: 'a ticker',
    edits: [["if (node.volatile.state === 'leader') postpone", 'postpone']],
    test: 'log-timers',
    report: /Neither a higher term/,
  },
  'ticker: an outdated leader that moves the deadline': {
    style: 'a ticker',
    edits: [['if (m.term < d.term)', 'postpone(node); $&']],
    test: 'timer-resets',
    report: /lower term must not/,
  },
  'ticker: a mismatch that does not move the deadline': {
    style: 'a ticker',
    edits: [[/(postpone\(node\);)(\s+if \(m.prev.*)/, '$2 $1']],
    test: 'log-timers',
    report: /fails the consistency check/,
  },
  'ticker: a vote that AppendEntries clears': {
    style: 'a ticker',
    edits: [["v.state = 'follower';", 'stepDown(node, m.term);']],
    test: 'two-candidates',
    report: /Two votes/,
  },
  'ticker: a refusal that uses up the vote': {
    style: 'a ticker',
    edits: [['(d.vote ?? from)', '(d.vote ??= from)']],
    test: 'log-comparison',
    report: /only by a granted vote/,
  },
  'ticker: votes that survive an election': {
    style: 'a ticker',
    edits: [['v.granted = [', 'v.granted ??= [']],
    test: 'vote-counting',
    report: /without a majority/,
  },
  'ticker: a candidate that claims its current term': {
    style: 'a ticker',
    edits: [['lastLogTerm: d.log.at(-1).term', 'lastLogTerm: d.term']],
    test: 'no-faults',
    report: /Wrong last log entry/,
  },
  'ticker: indexes that are sorted as strings': {
    style: 'a ticker',
    edits: [['(a, b) => a - b', '']],
    test: 'bare-majority',
    report: /pass a comparator/,
  },
  'ticker: the upper median': {
    style: 'a ticker',
    edits: [['-quorum(node)', 'quorum(node) - 1']],
    test: 'bare-majority',
    report: /exactly half/,
  },
  'ticker: a heartbeat without the consistency check': {
    style: 'a ticker',
    edits: [['prevTerm !== m.prevLogTerm', 'm.entries.length > 0 && $&']],
    test: 'follower',
    report: /Log Matching/,
  },
  'ticker: a conflict that leaves later entries': {
    style: 'a ticker',
    edits: [['fresh, Infinity', 'fresh, m.entries.length - fresh']],
    test: 'follower',
    report: /Wrong last log entry|Log Matching|Election restriction/,
  },
  'ticker: truncation by any request with entries': {
    style: 'a ticker',
    edits: [[/const fresh = .*/, 'const fresh = m.entries.length > 0 ? 0 : -1;']],
    test: 'follower',
    report: /Log entry lost/,
  },
  'ticker: a mismatch that deletes its whole term': {
    style: 'a ticker',
    edits: [['reject(d.log.findIndex', 'reject(d.log.length = d.log.findIndex']],
    test: 'follower',
    report: /Log entry lost/,
  },
  'ticker: a commit before the consistency check': {
    style: 'a ticker',
    edits: [['const prevTerm', 'v.commit = Math.min(m.leaderCommit, m.prevLogIndex); $&']],
    test: 'follower',
    report: /Uncommitted entry applied/,
  },
  'ticker: an acknowledgement of the whole log': {
    style: 'a ticker',
    edits: [['matchIndex: end', 'matchIndex: last(node)']],
    test: 'follower',
    report: /Wrong matchIndex/,
  },
  'ticker: no answer to an outdated leader': {
    style: 'a ticker',
    edits: [['return reject();', 'return;']],
    test: 'timer-resets',
    report: /not answered/,
  },
  "ticker: a rejection with the request's term": {
    style: 'a ticker',
    edits: [['term: d.term, success: false', 'term: m.term, success: false']],
    test: 'timer-resets',
    report: /Outdated term/,
  },
  'ticker: a nextIndex without a lower bound': {
    style: 'a ticker',
    edits: [['Math.max(v.match[from] + 1,', '(']],
    test: 'leader-changes',
    report: /TypeError/,
  },
  'ticker: a reply to an overwritten write': {
    style: 'a ticker',
    edits: [['client.id !== command?.id', 'client.type !== command?.type']],
    test: 'stale-leader',
    report: /Uncommitted write acknowledged/,
  },
  'ticker: a falsy value that is read as null': {
    style: 'a ticker',
    edits: [['?? null', '|| null']],
    test: 'keys-and-values',
    report: /are values too/,
  },
  'ticker: a lease of 100 ms': {
    style: 'a ticker',
    edits: [
      ['if (!m.success) {', 'v[from] = node.now(); $&'],
      [
        'node.durable.log.push',
        'const { durable: d, volatile: v } = node; const recent = node.peers.filter((peer) => node.now() - v[peer] < 100); $&',
      ],
      [
        'node.durable.log.push',
        "if (request.type === 'get' && d.log[v.commit].term === d.term && recent.length + 1 >= quorum(node)) return node.reply(request.id, { ok: true, value: v.data.get(request.key) ?? null }); $&",
      ],
    ],
    test: 'stale-reads',
    report: /A lease is unsafe/,
  },
  'ticks: progress that survives an election': {
    style: 'counted ticks',
    edits: [['stored: 0', 'stored: mem.progress.get(peer)?.stored ?? 0']],
    test: 'second-term',
    report: /Reset `matchIndex`/,
  },
  'ticks: a cursor without a lower bound': {
    style: 'counted ticks',
    edits: [['Math.max(0, peer.cursor - 1)', 'peer.cursor - 1']],
    test: 'leader-changes',
    report: /Wrong format/,
  },
  'ticks: a reply from an earlier term': {
    style: 'counted ticks',
    edits: [['!current || mem.leader', 'mem.leader']],
    test: 'second-term',
    report: /earlier term|Unknown log entry/,
  },
  "ticks: a commit of an earlier term's entry": {
    style: 'counted ticks',
    edits: [['&& termOf(disk, i) === disk.term', '']],
    test: 'figure-8',
    report: /earlier term committed/,
  },
  'ticks: a higher term that restarts the count': {
    style: 'counted ticks',
    edits: [['if (node.volatile.leader === node.id) rewind', 'rewind']],
    test: 'log-timers',
    report: /Neither a higher term/,
  },
  'ticks: a leader that is never forgotten': {
    style: 'counted ticks',
    edits: [['{ leader: null, supporters: null })', '{ supporters: null })']],
    test: 'failover',
    report: /Vote refused/,
  },
  'ticks: a vote that is not persisted': {
    style: 'counted ticks',
    edits: [['onStart(node) {', '$& node.durable.ballot = null;']],
    test: 'two-candidates',
    report: /restarted, and then voted/,
  },
  'ticks: a restart that drops uncommitted entries': {
    style: 'counted ticks',
    edits: [['onStart(node) {', '$& node.durable.entries.length = node.durable.committed;']],
    test: 'follower',
    report: /Log entry lost/,
  },
  'ticks: a new leader that drops uncommitted entries': {
    style: 'counted ticks',
    edits: [['for (const peer of node.peers) mem', 'disk.entries.length = disk.committed; $&']],
    test: 'stale-reads',
    report: /Log entry lost/,
  },
  'ticker: a reply to an overwritten read': {
    style: 'a ticker',
    edits: [['client.id !==', "client.type === 'put' && $&"]],
    test: 'stale-reads',
    report: /Match replies to entries/,
  },
  'ticker: a candidate that serves reads': {
    style: 'a ticker',
    edits: [
      [
        'onRequest(node, request) {',
        "$& if (request.type === 'get' && node.volatile.state === 'candidate') node.reply(request.id, { ok: true, value: node.volatile.data.get(request.key) ?? null });",
      ],
    ],
    test: 'requests',
    report: /confirmed leadership/,
  },
  'ticker: requests that postpone the heartbeat': {
    style: 'a ticker',
    edits: [[/(= request;)\s+for .*/, "$1 node.setTimer('heartbeat', 50);"]],
    test: 'requests',
    report: /No stable leader/,
  },
  'ticker: a write that is stored before it commits': {
    style: 'a ticker',
    edits: [
      ['= request;', "$& if (request.type === 'put') node.volatile.data.set(request.key, request.value);"],
    ],
    test: 'requests',
    report: /Linearizability/,
  },
  'ticker: a value that is read when the request arrives': {
    style: 'a ticker',
    edits: [
      ['= request;', '= { ...request, seen: node.volatile.data.get(request.key) };'],
      ['v.data.get(client.key)', 'client.seen'],
    ],
    test: 'stale-reads',
    report: /Linearizability/,
  },
  'ticker: a deposed leader that drops uncommitted entries': {
    style: 'a ticker',
    edits: [
      [
        "node.volatile.state = 'follower';",
        "if (node.volatile.state === 'leader') node.durable.log.length = node.volatile.commit + 1; $&",
      ],
    ],
    test: 'stale-leader',
    report: /Log entry lost/,
  },
  'ticker: a matchIndex that only AppendEntries resets': {
    style: 'a ticker',
    edits: [
      ['v.match[peer] = 0', 'v.match[peer] ??= 0'],
      [
        'if (m.term > node',
        "if (m.type === 'AppendEntries' && m.term > node.durable.term) node.volatile.match = {}; $&",
      ],
    ],
    test: 'second-term',
    report: /Reset `matchIndex`/,
  },
  'ticker: a conflict that is checked only in the first entry': {
    style: 'a ticker',
    edits: [['?.term !== entry.term', '$& && (i === 0 || m.prevLogIndex + i >= last(node))']],
    test: 'follower',
    report: /Log entry|Log Matching|Wrong last/,
  },
  'ticker: a conflict only with a later term': {
    style: 'a ticker',
    edits: [
      [
        'd.log[m.prevLogIndex + 1 + i]?.term !== entry.term',
        '!(d.log[m.prevLogIndex + 1 + i]?.term >= entry.term)',
      ],
    ],
    test: 'follower',
    report: /Log entry|Log Matching|Wrong last/,
  },
  'ticker: a consistency check that accepts a later term': {
    style: 'a ticker',
    edits: [['prevTerm !==', 'prevTerm <']],
    test: 'follower',
    report: /Log Matching/,
  },
  'ticker: a heartbeat that commits the whole log': {
    style: 'a ticker',
    edits: [['m.leaderCommit, end', 'm.leaderCommit, m.entries.length > 0 ? end : last(node)']],
    test: 'follower',
    report: /Uncommitted entry/,
  },
  'ticker: a vote without a log check in a known term': {
    style: 'a ticker',
    edits: [
      ['&& upToDate', '&& (upToDate || !m.isNew)'],
      ['if (m.term > node', 'if (m.isNew = m.term > node'],
    ],
    test: 'log-comparison',
    report: /Election restriction/,
  },
};
