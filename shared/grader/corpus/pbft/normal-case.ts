import type { Corpus } from '../corpus.js';

export const normalCaseMistakes: Corpus['mistakes'] = {
  'a submit that is ignored': {
    edits: [["multicast(node, node.sign({ type: 'Request', id, operation }));", '']],
    test: 'no-faults',
    report: /Request not sent/,
  },
  'no signature check': {
    edits: [['if (node.verify(message))', '']],
    test: 'votes',
    report: /fails `node.verify`|not sent/,
  },
  'unverified requests': {
    edits: [['if (node.verify(message))', "if (message.type === 'Request' || node.verify(message))"]],
    test: 'requests',
    report: /Invalid message.*`Request` names/,
  },
  'unverified commits': {
    edits: [['if (node.verify(message))', "if (message.type === 'Commit' || node.verify(message))"]],
    test: 'votes',
    report: /`Commit.* fails|not executed/,
  },
  'a cache of verified signatures': {
    edits: [
      [
        'if (node.verify(message))',
        'if (seen.has(message.signature) || (node.verify(message) && seen.add(message.signature)))',
      ],
      ['const highWatermark', 'const seen = new Set(); $&'],
    ],
    test: 'requests',
    report: /fails `node.verify`/,
  },
  'votes counted by sender': {
    edits: [
      [
        'if (node.verify(message)) handle(node, message)',
        "if (node.verify(message)) handle(node, message.type === 'Commit' ? { ...message, signer: _from } : message)",
      ],
    ],
    test: 'votes',
    report: /before commitment/,
  },
  'a proposal from a backup': {
    edits: [[/ signer === primaryOf\(node, view\) &&/, '']],
    test: 'votes',
    report: /primary is n1/,
  },
  'repeated prepares': {
    edits: [['prepares.set(vote.signer', 'prepares.set(slot.prepares.size']],
    test: 'votes',
    report: /before being prepared.*each signer once/,
  },
  'repeated votes behind a padded log': {
    edits: [
      [/(prepares|commits)\.set\(vote.signer/g, '$1.set(padding > 2_050_000 ? slot.$1.size : vote.signer'],
      // Each order of a message's fields is a new entry in the checker's log, and the signature stays valid.
      [
        'export default',
        `let padding = 0, round = 0;
        function shuffleFields(value, order) {
          const fields = Object.entries(value), copy = {};
          for (let count = fields.length; count > 0; order = Math.floor(order / count--)) {
            const [[name, field]] = fields.splice(order % count, 1);
            copy[name] = field;
          }
          return copy;
        }
        function pad(node, message) {
          if (message.type !== 'PrePrepare' || !message.request || padding > 2_050_000) return;
          const { type, ...fields } = { ...message, request: shuffleFields(message.request, round++) };
          for (let order = 0; order < 720; order++) node.send(node.peers[0], { type, ...shuffleFields(fields, order) });
          padding += 720 * JSON.stringify(message).length;
          for (let i = 0; i < 15 && round === 1; i++) node.send(node.id, message);
        } $&`,
      ],
      ['if (node.verify(message))', 'pad(node, message); $&'],
    ],
    test: 'votes',
    report: /before being prepared|before commitment/,
  },
  'repeated commits': {
    edits: [['commits.set(vote.signer', 'commits.set(slot.commits.size']],
    test: 'votes',
    report: /before commitment.*each signer once/,
  },
  'votes for any digest': { edits: [[' && a.digest === b.digest', '']], test: 'votes', report: /before/ },
  'commits for any digest': {
    edits: [['matching(slot.commits).length', 'slot.commits.size']],
    test: 'votes',
    report: /before commitment/,
  },
  'votes from any view': {
    style: 'a polled message log',
    edits: [
      ['m.type, m.view, m.seq', 'm.type, m.seq'],
      ['type, view, p.seq', 'type, p.seq'],
    ],
    test: 'votes',
    report: /before/,
  },
  'commits from a later view': {
    edits: [
      [
        'else if (isAhead(node, message.view))',
        "else if (message.type !== 'Commit' && isAhead(node, message.view))",
      ],
      ['matching(slot.commits)', '[...slot.commits.values()].filter((vote) => vote.digest === digest)'],
    ],
    test: 'votes',
    report: /before commitment(?!.*fails `node.verify`).*view/,
  },
  'votes for any number': {
    style: 'a polled message log',
    edits: [
      ['m.view, m.seq, m.digest', 'm.view, m.digest'],
      ['view, p.seq, p.digest', 'view, p.digest'],
    ],
    test: 'votes',
    report: /before/,
  },
  'one prepare too few': {
    edits: [['quorum(node) - 1', 'quorum(node) - 2']],
    test: 'votes',
    report: /before being prepared/,
  },
  'one prepare too many': {
    edits: [['quorum(node) - 1', 'quorum(node)']],
    test: 'votes',
    report: /Commit not sent/,
  },
  'one commit too few': {
    edits: [['.length < quorum(node))', '.length < quorum(node) - 1)']],
    test: 'votes',
    report: /before commitment/,
  },
  'exactly a quorum of commits': {
    edits: [['.length < quorum(node))', '.length !== quorum(node))']],
    test: 'reordering',
    report: /not executed/,
  },
  'a majority': {
    edits: [
      [
        /return Math.floor\(\(node.peers.length \+ 1 .*/,
        'return Math.floor((node.peers.length + 1) / 2) + 1;',
      ],
    ],
    test: 'votes',
    report: /before/,
  },
  '2f + 1 of five': {
    edits: [[/return Math.floor\(\(node.peers.length \+ 1 .*/, 'return 2 * maxFaulty(node) + 1;']],
    test: 'votes',
    report: /2 of the 3/,
  },
  'f is always 1': {
    edits: [['Math.floor(node.peers.length / 3)', '1']],
    test: 'joining',
    report: /without a reason/,
  },
  'early votes are dropped': {
    edits: [['const slot = slotAt(node, vote.seq);', '$& if (!slot.prePrepare) return;']],
    test: 'reordering',
    report: /not sent|not executed/,
  },
  'execution in commit order': {
    edits: [
      [
        'committed.set(seq, prePrepare);',
        'if (!committed.has(seq)) node.volatile.lastExecuted = seq - 1; $&',
      ],
    ],
    test: 'reordering',
    report: /out of order/,
  },
  'execution stops after a gap': {
    edits: [[/\}\s+executeCommitted\(node\);/, '}']],
    test: 'reordering',
    report: /not executed/,
  },
  'an empty operation becomes null': {
    edits: [['operation: request.operation', '$& || null']],
    test: 'reordering',
    report: /Wrong operation/,
  },
  'the primary sends Prepare': {
    edits: [['if (isPrimary(node)) return;', '']],
    test: 'no-faults',
    report: /whose vote is its/,
  },
  'requests go only to the primary': {
    edits: [["multicast(node, node.sign({ type: 'Request'", "node.send('n1', node.sign({ type: 'Request'"]],
    test: 'no-faults',
    report: /not sent to all/,
  },
  'the primary signs requests again': {
    edits: [['view, seq, request));', 'view, seq, node.sign(request)));']],
    test: 'requests',
    report: /Invented/,
  },
  'an extra field': {
    edits: [["'Prepare', view, seq, digest", '$&, request: null']],
    test: 'no-faults',
    report: /extra field `request`/,
  },
  'a vote in another name': {
    edits: [
      [
        'node.broadcast(message);',
        "$& if (message.type === 'Commit') node.broadcast({ ...message, signer: node.peers[0] });",
      ],
    ],
    test: 'no-faults',
    report: /Forged/,
  },
  'a replayed request is ordered again': {
    edits: [
      ['executed.has(digest) || waiting', 'waiting'],
      [' || assigned.includes(node.digest(request))', ''],
    ],
    test: 'requests',
    report: /ordered twice/,
  },
  'the primary passes the watermark': {
    edits: [['seq > highWatermark || ', '']],
    test: 'requests',
    report: /between 1 and 50/,
  },
  'the primary’s Prepare counts': {
    edits: [['if (vote.signer !== primaryOf(node, vote.view))', '']],
    test: 'pre-prepares',
    report: /before being prepared.*only valid votes|whose vote is its/,
  },
  'a second proposal is accepted': {
    edits: [['if (slot.prePrepare !== null) return;', '']],
    test: 'pre-prepares',
    report: /Equivocation/,
  },
  'a second proposal replaces the first silently': {
    edits: [
      [
        'if (slot.prePrepare !== null) return;',
        'if (slot.prePrepare !== null) return void (slot.prePrepare = prePrepare);',
      ],
    ],
    test: 'pre-prepares',
    report: /not sent/,
  },
  'no digest check': {
    edits: [['digest === node.digest(request) &&', '']],
    test: 'pre-prepares',
    report: /`digest` of/,
  },
  'a forged request in a proposal': {
    edits: [['(request === null || node.verify(request)) &&', '']],
    test: 'pre-prepares',
    report: /`Request` names/,
  },
  'no low watermark': { edits: [['seq >= 1 &&', '']], test: 'pre-prepares', report: /between 1 and 50/ },
  'no high watermark': {
    edits: [['seq <= highWatermark', 'true']],
    test: 'pre-prepares',
    report: /between 1 and 50/,
  },
  'a request executes twice': {
    edits: [[' || state.executed.has(digest)', '']],
    test: 'exactly-once',
    report: /executed twice/,
  },
  'requests identified by id': {
    edits: [
      [/state.executed.has\(digest\)/, 'state.executed.has(request.id)'],
      ['executed.add(digest)', '$&.add(request.id)'],
    ],
    test: 'exactly-once',
    report: /Wrong operation/,
  },
  'no output for a repeat': {
    edits: [["node.output({ type: 'executed', seq, operation: null });", '']],
    test: 'exactly-once',
    report: /out of order|not executed/,
  },
};
