import type { Corpus } from '../corpus.js';

/** Mistakes in a program with no-ops, pipelining, ReadIndex and CheckQuorum. */
export const readIndexMistakes: Corpus['mistakes'] = {
  'classes: a read that earlier heartbeats confirm': {
    style: 'classes',
    edits: [['reply.round ?? 0', 'this.round']],
    test: 'stale-reads',
    report: /sent after the `get`/,
  },
  'classes: a read that shares the current round': {
    style: 'classes',
    edits: [['this.round + 1', 'this.round']],
    test: 'stale-reads',
    report: /sent after the `get`/,
  },
  'classes: a read that shares the round of a waiting read': {
    style: 'classes',
    edits: [['this.round + 1', 'this.reads[0]?.round ?? $&']],
    test: 'stale-reads',
    report: /sent after the `get`/,
  },
  'classes: a round that confirms all waiting reads': {
    style: 'classes',
    edits: [['const { id, key } = this.reads.shift();', 'for (const { id, key } of this.reads.splice(0))']],
    test: 'stale-reads',
    report: /sent after the `get`/,
  },
  'classes: a read that counts replies instead of followers': {
    style: 'classes',
    edits: [
      [
        'this.active.add(from);',
        '$& for (const read of this.reads) if (reply.round >= read.round) read.count = (read.count ?? 1) + 1;',
      ],
      ['this.agree(({ round }) => round >= this.reads[0].round)', 'isQuorum(this.reads[0].count)'],
    ],
    test: 'stale-reads',
    report: /sent after the `get`/,
  },
  'classes: confirmations that survive an election': {
    style: 'classes',
    edits: [
      ['round: 0', 'round: node.volatile[id] ?? 0'],
      ['const { match } = follower;', '$& node.volatile[from] = follower.round;'],
    ],
    test: 'stale-reads',
    report: /sent after the `get`/,
  },
  'classes: a read before the no-op commits': {
    style: 'classes',
    edits: [['if (termAt(commitIndex) !== node.durable.term) return;', '']],
    test: 'stale-reads',
    report: /arrived before this leader/,
  },
  'classes: a value from before the no-op commits': {
    style: 'classes',
    edits: [
      ['...request,', '$& value: store.get(request.key),'],
      ['{ id, key }', '{ id, value }'],
      ['store.get(key)', 'value'],
    ],
    test: 'stale-reads',
    report: /only then look up/,
  },
  'classes: ReadIndex without a no-op': {
    style: 'classes',
    edits: [['node.durable.log.push({ term: node.durable.term, command: null });', '']],
    test: 'stale-reads',
    report: /does not answer a `get`/,
  },
  'classes: reads that succeed when the leader steps down': {
    style: 'classes',
    edits: [
      [
        '{ id } of this.reads) node.reply(id, { ok: false })',
        '{ id, key } of this.reads) node.reply(id, { ok: true, value: store.get(key) ?? null })',
      ],
    ],
    test: 'stale-reads',
    report: /Linearizability/,
  },
  'classes: waiting reads that block a later term': {
    style: 'classes',
    edits: [
      ['private reads = []', 'private reads = (node.volatile.reads ??= [])'],
      [
        'for (const { id } of this.reads) node.reply(id, { ok: false });',
        'for (const read of this.reads) read.round = 1;',
      ],
      ['...request,', '$& index: node.durable.log.length,'],
      ['this.reads.length > 0', '$& && commitIndex >= this.reads[0].index'],
    ],
    test: 'stale-leader',
    report: /do not block new ones/,
  },
  'classes: a store that forgets old keys': {
    style: 'classes',
    edits: [['store.set(', 'if (store.size > 100) store.delete([...store.keys()][0]); $&']],
    test: 'long-log',
    report: /until it is overwritten/,
  },
  'classes: a read of an uncommitted value': {
    style: 'classes',
    edits: [
      ['store.get(key)', 'node.durable.log.findLast(({ command }) => command?.key === key)?.command.value'],
    ],
    test: 'requests',
    report: /no node has output/,
  },
  'classes: one waiting read at a time': {
    style: 'classes',
    edits: [['this.reads.push(', 'this.reads = Array.of(']],
    test: 'requests',
    report: /does not answer a `get`/,
  },
  'classes: a no-op instead of the commit rule': {
    style: 'classes',
    edits: [['termAt(match) === node.durable.term &&', '']],
    test: 'long-log',
    report: /earlier term committed/,
  },
  'classes: sent entries that count as stored': {
    style: 'classes',
    edits: [['reply.matchIndex', 'follower.sent']],
    test: 'requests',
    report: /without a majority/,
  },
  'classes: a pipeline that is never rewound': {
    style: 'classes',
    edits: [[/else follower.sent = .*/, '']],
    test: 'retransmission',
    report: /resends entries/,
  },
  'classes: a matchIndex that survives an election': {
    style: 'classes',
    edits: [
      ['match: 0', 'match: node.volatile[id] ?? 0'],
      ['const { match } = follower;', '$& node.volatile[from] = match;'],
    ],
    test: 'second-term',
    report: /Reset `matchIndex`/,
  },
  'classes: CheckQuorum that does not count the leader': {
    style: 'classes',
    edits: [['this.active.size + 1', 'this.active.size']],
    test: 'failover',
    report: /No stable leader/,
  },
  'classes: CheckQuorum that leaves no timer': {
    style: 'classes',
    edits: [[/restartTimeout\(\);(\s+super)/, '$1']],
    test: 'stepping-down',
    report: /steps down by itself/,
  },
  'classes: a refusal without a round that blocks all reads': {
    style: 'classes',
    edits: [['reply.round ?? 0', 'reply.round']],
    test: 'leader-changes',
    report: /Request not completed/,
  },
  'polling classes: a read that earlier heartbeats confirm': {
    style: 'classes with a ticker',
    edits: [['reply.round ?? 0', 'this.round']],
    test: 'stale-reads',
    report: /sent after the `get`/,
  },
};
