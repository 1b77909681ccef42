import type { Corpus } from '../corpus.js';

export const corpus: Corpus = {
  correct: {
    'a tree': { file: 'tree.js' },
    'pulling only': { file: 'pull-only.js' },
    'pushing through a hub, with rare digests': [
      ['sample(node, node.peers, fanOut)', "node.id === 'n1' ? node.peers : ['n1']"],
      ['antiEntropyMs = 500', 'antiEntropyMs = 1000'],
    ],
    'relaying only to fixed neighbours': [
      [
        'sample(node, node.peers, fanOut)',
        "[0, 3, 8].map((k) => 'n' + ((Number(node.id.slice(1)) + k) % (node.peers.length + 1) + 1))",
      ],
    ],
  },
  mistakes: {
    'storing relayed items without delivering them': {
      edits: [['deliver(node, rumour)', 'node.volatile.known.set(rumour.id, rumour)']],
      test: 'anti-entropy',
      report: /Item not delivered/,
    },
    'delivery without communication': {
      edits: [[/node.send\(/g, 'void (']],
      test: 'no-faults',
      report: /It never reached n\d/,
    },
    'delivery of a guessed item': {
      edits: [["node.setTimer('pull'", "deliver(node, { id: 'r1', value: 'pizza' }); $&"]],
      test: 'no-faults',
      report: /never received that broadcast/,
    },
    'no check for duplicates': {
      edits: [['if (known.has(id)) return;', '']],
      test: 'no-faults',
      report: /delivered "r\d" twice/,
    },
    'comparing only the size of a digest': {
      edits: [['items.length > 0', 'ids.size < node.volatile.known.size']],
      test: 'anti-entropy',
      report: /did not send that item back/,
    },
    'a digest timer that fires only once': {
      edits: [["node.setTimer('pull', antiEntropyMs);", '']],
      test: 'anti-entropy',
      report: /whenever it fires/,
    },
    'digests to a fixed peer': {
      edits: [['sample(node, node.peers, 1)', '[node.peers[0]]']],
      test: 'peer-choice',
      report: /random peer/,
    },
    'pushing to every peer': {
      edits: [['fanOut = 3', 'fanOut = 24']],
      test: 'budget',
      report: /in batches, to a few peers/,
    },
    'no batching': {
      edits: [['batch.push({ id, value });', '$& push(node);']],
      test: 'budget',
      report: /in batches, to a few peers/,
    },
    'batches that wait too long': {
      edits: [['batchMs = 120', 'batchMs = 600']],
      test: 'budget',
      report: /Relay new items sooner/,
    },
    'no digest without items': {
      edits: [["node.send(peer, { type: 'Digest'", 'if (ids.length > 0) $&']],
      test: 'peer-choice',
      report: /even if there are no items/,
    },
    'a digest every 2 s': {
      edits: [['antiEntropyMs = 500', 'antiEntropyMs = 2000']],
      test: 'peer-choice',
      report: /more than 1 s/,
    },
    'a digest timer that new items postpone': {
      edits: [['batch.push(', "node.setTimer('pull', 900); $&"]],
      test: 'budget',
      report: /postpones it/,
    },
    'a digest of only the latest ids': {
      edits: [['known.keys()]', '$&.slice(-599)']],
      test: 'catch-up',
      report: /Incomplete digest/,
    },
    'a digest of values': {
      edits: [['known.keys()]', 'known.values()].map(({ value }) => value)']],
      test: 'anti-entropy',
      report: /Wrong digest/,
    },
    'an answer of unlimited length': {
      edits: [['sample(node, items, maxItems)', 'items']],
      test: 'catch-up',
      report: /Wrong format/,
    },
    'an answer with one item': {
      edits: [['items, maxItems)', 'items, 1)']],
      test: 'anti-entropy',
      report: /not answered/,
    },
    'ignoring an empty digest': {
      edits: [['items.length > 0', '$& && ids.size > 0']],
      test: 'anti-entropy',
      report: /not answered/,
    },
    'digests only to its neighbours': {
      style: 'a tree',
      edits: [['[...node.peers]', '[...outboxes.keys()]']],
      test: 'peer-choice',
      report: /never chosen/,
    },
    'stopping at the first known item': {
      style: 'a tree',
      edits: [['continue', 'return']],
      test: 'anti-entropy',
      report: /has received the item.*Keep every item/,
    },
    'an empty value that counts as unseen': {
      style: 'a tree',
      edits: [['id in store', 'store[id]']],
      test: 'anti-entropy',
      report: /twice/,
    },
    'matching a prefix of an id': {
      style: 'a tree',
      edits: [['ids.includes', 'ids.join().includes']],
      test: 'anti-entropy',
      report: /not answered/,
    },
    'sending each item to a peer only once': {
      style: 'a tree',
      edits: [
        [
          'from, missing)',
          'from, missing.filter((id) => !node.volatile[from + id] && (node.volatile[from + id] = true)))',
        ],
      ],
      test: 'anti-entropy',
      report: /not answered/,
    },
    'no digests after a minute': {
      style: 'a tree',
      edits: [['node.now() < digestDueMs', '$& || node.now() > 60000']],
      test: 'peer-choice',
      report: /No anti-entropy/,
    },
    'never choosing the last peer': {
      style: 'pulling only',
      edits: [['node.peers.length', '($& - 1)']],
      test: 'peer-choice',
      report: /never chosen/,
    },
    'limiting an answer before filtering it': {
      style: 'pulling only',
      edits: [['items.filter', 'items.slice(0, 500).filter']],
      test: 'catch-up',
      report: /not answered/,
    },
    'keeping only 500 items': {
      style: 'pulling only',
      edits: [['node.output', 'node.durable.items = node.durable.items.slice(-500); $&']],
      test: 'catch-up',
      report: /twice/,
    },
  },
  quick: ['comparing only the size of a digest', 'a digest every 2 s'],
};
