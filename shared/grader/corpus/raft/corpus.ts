import type { Corpus } from '../corpus.js';
import { readIndexMistakes } from './read-index-mistakes.js';
import { consistencyCheck, referenceMistakes } from './reference-mistakes.js';
import { tickerMistakes } from './ticker-mistakes.js';

const appendNoOp = [
  "node.clearTimer('election');",
  '$& node.durable.log.push({ term: node.durable.currentTerm, command: null });',
] as const;

export const corpus: Corpus = {
  correct: {
    'no-ops, small batches and early truncation': [
      appendNoOp,
      ['maxEntriesPerMessage = 20', 'maxEntriesPerMessage = 1'],
      [
        consistencyCheck,
        consistencyCheck.replace('return false;', '{ log.splice(request.prevLogIndex - 1); return false; }'),
      ],
    ],
    'refusals until the no-op commits': [
      appendNoOp,
      [
        /(?=\)\s+return node.reply\(command.id, { ok: false)/,
        ' || termAt(node, node.volatile.commitIndex) !== node.durable.currentTerm',
      ],
    ],
    'vote replies that a timer sends': [
      ['export default', 'const replies = []; $&'],
      [
        /node.send\(candidate, ({[^}]*})\);/,
        "if (replies.push([candidate, $1]) === 1) node.setTimer('heartbeat', 10);",
      ],
      [
        'function sendHeartbeats(node: Server) {',
        `$& for (const [to, reply] of replies.splice(0)) if (reply.term === node.durable.currentTerm) node.send(to, reply);
          if (node.volatile.role !== 'leader') return;`,
      ],
      ["node.clearTimer('heartbeat');", ''],
    ],
    'entries that wait for the next heartbeat': [[/(command }\);)\s+sendHeartbeats\(node\);/, '$1']],
    'a late first heartbeat': [
      [/(clearTimer\('election'\);[^}]*?)sendHeartbeats\(node\);/, "$1 node.setTimer('heartbeat', 50);"],
    ],
    'leader stickiness by the clock': [
      ['export default', 'let lastContactMs = -Infinity; $&'],
      ['if (request.term === term) {', '$& lastContactMs = node.now();'],
      [
        'if (message.term > node',
        `if (message.type === 'RequestVote' && node.now() - lastContactMs < 150)
          return node.send(from, { type: 'RequestVoteReply', term: node.durable.currentTerm, voteGranted: false }); $&`,
      ],
    ],
    'a ticker': { file: 'ticker.js' },
    'a ticker with everyday globals': {
      file: 'ticker.js',
      edits: [
        [/node\.now\(\)/g, 'Date.now()'],
        ['node.random(150, 300)', '150 + Math.random() * 150'],
        ['.sort(', '.toSorted('],
        ['d.log.slice(prev + 1)', 'structuredClone($&)'],
        ['d.term++;', "$& console.log('Election in term', d.term, v);"],
      ],
    },
    classes: { file: 'classes.ts' },
    'classes with a ticker': {
      file: 'classes.ts',
      edits: [
        [/node.setTimer\('election', /g, 'node.volatile.deadline = node.now() + ('],
        ['node = self;', "$& node.setTimer('election', 20);"],
        [
          'role[name]?.()',
          `{ if (name === 'election') node.setTimer(name, 20);
            if (name !== 'election' || node.now() >= node.volatile.deadline) $&; }`,
        ],
      ],
    },
    'reads that half of the nodes confirm': {
      file: 'classes.ts',
      edits: [
        [
          /this.agree(\(\({ round }.*?\.round\))/,
          '2 * this.followers.filter$1.length + 1 >= node.peers.length',
        ],
      ],
    },
    'counted ticks': { file: 'ticks.js' },
  },
  mistakes: { ...referenceMistakes, ...tickerMistakes, ...readIndexMistakes },
  quick: [
    'a vote without a log check',
    'a matchIndex that survives an election',
    'ticker: a higher term that moves the deadline',
    "ticker: a commit of an earlier term's entry",
    'classes: a read that earlier heartbeats confirm',
  ],
};
