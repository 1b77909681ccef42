import { deferredSends } from '../../../corpus/common-edits.js';
import { testAssignment } from '../test/assignment-suite.js';

const relay = /node.broadcast.*\n.*/;
const ack = "node.send(from, { type: 'Ack'";

testAssignment('reliable-broadcast', {
  correct: {
    'deferred messages': deferredSends,
    'sending only from a slow timer': [
      [/node.broadcast.*/, ''],
      ['Ms = 100', 'Ms = 1000'],
    ],
    'delivery through a message to itself': [
      [
        'deliverAndRelay(node, request.id, request.value)',
        "node.send(node.id, { ...request, type: 'Data' })",
      ],
    ],
    'treating a relayed copy as an acknowledgement': [['} else {', '} {']],
  },
  mistakes: {
    'delivery without communication': {
      edits: [[relay, '']],
      test: 'no-faults',
      report: /Validity.*n\d never sent it to n\d/,
    },
    'an id of its own': {
      edits: [['(node, request.id,', '(node, node.id,']],
      test: 'no-faults',
      report: /never received that broadcast/,
    },
    'no check for duplicates': {
      edits: [[/if \(node.durable.delivered.*/, '']],
      test: 'no-faults',
      report: /delivered "r\d" twice/,
    },
    'deduplication by value': {
      edits: [[/(includes|push)\(id\)/g, '$1(value)']],
      test: 'no-faults',
      report: /even if the value is not new/,
    },
    'relaying every copy': {
      edits: [[ack, 'node.broadcast(message); $&']],
      test: 'no-faults',
      report: /keeps relaying/,
    },
    'acknowledging only the first copy': {
      edits: [[ack, 'if (!node.durable.delivered.includes(message.id)) $&']],
      test: 'no-faults',
      report: /Acknowledge duplicates too/,
    },
    'ignoring acknowledgements': {
      edits: [[/node.durable.pending = .*/, '']],
      test: 'no-faults',
      report: /still sending the `Data`/,
    },
    'no retransmission': {
      edits: [['onTimer: retransmit,', '']],
      test: 'one-missed',
      report: /Keep retransmitting/,
    },
    'an Ack that counts for every peer': {
      edits: [['to !== from || ', '']],
      test: 'one-missed',
      report: /until n\d itself has acknowledged/,
    },
    'an Ack that counts for every id': {
      edits: [[' || id !== message.id', '']],
      test: 'one-missed',
      report: /has acknowledged that id/,
    },
    'giving up after some time': {
      edits: [['node.setTimer', 'if (node.now() < 5000) $&']],
      test: 'long-partition',
      report: /Keep retransmitting/,
    },
    'no relaying': {
      edits: [
        [relay, 'if (arguments[3]) { $& }'],
        ['request.value', '$&, true'],
      ],
      test: 'sender-crash',
      report: /Agreement.*Every node must relay/,
    },
    'relaying without retransmission': {
      edits: [
        ['for (const to of', 'if (arguments[3]) $&'],
        ['request.value', '$&, true'],
      ],
      test: 'sender-crash',
      report: /Agreement.*Keep retransmitting/,
    },
    'unacknowledged copies that are not saved': {
      edits: [
        [/durable.pending/g, 'volatile.pending'],
        ['onStart', 'volatile: () => ({ pending: [] }), $&'],
      ],
      test: 'relay-restart',
      report: /since restarting/,
    },
    'deliveries that are not saved': {
      edits: [
        [/durable.delivered/g, 'volatile.delivered'],
        ['onStart', 'volatile: () => ({ delivered: [] }), $&'],
      ],
      test: 'relay-restart',
      report: /restarted, and delivered it again/,
    },
  },
  quick: [
    'deferred messages',
    'an id of its own',
    'acknowledging only the first copy',
    'an Ack that counts for every id',
    'no relaying',
    'deliveries that are not saved',
  ],
});
