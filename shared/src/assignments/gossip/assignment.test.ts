import { testAssignment } from '../test/assignment-suite.js';

testAssignment('gossip', {
  correct: {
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
      report: /Set the timer again/,
    },
    'digests to a fixed peer': {
      edits: [['sample(node, node.peers, 1)', '[node.peers[0]]']],
      test: 'anti-entropy',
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
  },
  quick: ['comparing only the size of a digest', 'digests to a fixed peer'],
});
