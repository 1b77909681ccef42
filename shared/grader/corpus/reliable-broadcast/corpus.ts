import type { Corpus } from '../corpus.js';
import { deferredSends } from '../corpus.js';

const relay = /node.broadcast.*\n.*/;
const ack = "node.send(from, { type: 'Ack'";

export const corpus: Corpus = {
  correct: {
    backoff: { file: 'backoff.js' },
    'uniform delivery': { file: 'uniform.js' },
    'stop and wait': { file: 'stop-and-wait.js' },
    'retransmitting everything every 20 ms': [
      ['Ms = 100', 'Ms = 20'],
      ['Size = 8', 'Size = 999'],
    ],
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
    'retransmitting only the 100 oldest copies': {
      edits: [['pending.filter(({ to }) =>', 'pending.slice(0, 100).filter(({ to }) =>']],
      test: 'backlog-loss',
      report: /Missing retransmission/,
    },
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
      report: /Keep retransmitting/,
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
    'giving up after 10 s': {
      edits: [
        ['push({ to,', '$& at: node.now(),'],
        ['({ to }) => to === peer', '({ to, at }) => to === peer && node.now() - at < 10000'],
      ],
      test: 'long-partition',
      report: /Keep retransmitting/,
    },
    'retransmitting every 2 s': {
      edits: [['Ms = 100', 'Ms = 2000']],
      test: 'long-partition',
      report: /more than 1 s/,
    },
    'retransmitting every 10 ms': {
      edits: [['Ms = 100', 'Ms = 10']],
      test: 'long-partition',
      report: /too frequent/,
    },
    'a timer that every request postpones': {
      edits: [['node.reply(', "node.setTimer('retransmit', 100); $&"]],
      test: 'late-duplicates',
      report: /postpones it/,
    },
    'remembering only 299 ids': {
      edits: [
        [
          'node.durable.delivered.push(id);',
          'if (node.durable.delivered.push(id) > 299) node.durable.delivered.shift();',
        ],
      ],
      test: 'late-duplicates',
      report: /twice/,
    },
    'a bounded queue of copies': {
      edits: [['node.durable.pending.push', 'if (node.durable.pending.length < 50) $&']],
      test: 'backlog',
      report: /Keep retransmitting/,
    },
    'retransmitting only the first 64 copies': {
      edits: [['pending.filter(({ to })', 'pending.slice(0, 64).filter(({ to })']],
      test: 'backlog-loss',
      report: /Keep retransmitting/,
    },
    'one window for all peers': {
      edits: [['pending.filter(({ to })', 'pending.slice(0, 8).filter(({ to })']],
      test: 'bare-majority',
      report: /Keep retransmitting/,
    },
    'an Ack that matches a prefix of the id': {
      edits: [['id !== message.id', '!id.startsWith(message.id)']],
      test: 'one-missed',
      report: /Keep retransmitting/,
    },
    'an Ack that matches a prefix of the peer': {
      edits: [['to !== from', '!to.startsWith(from)']],
      test: 'one-missed',
      report: /Keep retransmitting/,
    },
    'ids in one string': {
      edits: [['delivered.includes', 'delivered.join().includes']],
      test: 'one-missed',
      report: /did receive it/,
    },
    'unlimited backoff': {
      style: 'backoff',
      edits: [['Math.min(1000,', '(']],
      test: 'long-partition',
      report: /more than 1 s/,
    },
    'giving up after 500 attempts': {
      style: 'backoff',
      edits: [['this.waiting.size === 0', '$& || (this.attempts = (this.attempts ?? 0) + 1) > 500']],
      test: 'long-partition',
      report: /Keep retransmitting/,
    },
    'an empty value that counts as unseen': {
      style: 'backoff',
      edits: [['id in node.durable.log', 'node.durable.log[id]']],
      test: 'values',
      report: /a value may be empty/,
    },
    'forgetting a broadcast a minute later': {
      style: 'backoff',
      edits: [
        [
          'return flights.delete(this.data.id)',
          "return flights.delete(this.data.id) && node.setTimer('clean', 60000)",
        ],
        ['flights.get(id)?.transmit(node)', "(id === 'clean' ? (node.durable.log = {}) : $&)"],
      ],
      test: 'late-duplicates',
      report: /twice/,
    },
    'resuming only the last broadcast': {
      style: 'backoff',
      edits: [['entries(node.durable.log)', '$&.slice(-1)']],
      test: 'values',
      report: /since restarting/,
    },
    'resuming only after the first restart': {
      style: 'backoff',
      edits: [
        ['onStart(node) {', '$& if ((node.durable.starts = (node.durable.starts ?? 0) + 1) > 2) return;'],
      ],
      test: 'relay-restart',
      report: /since restarting/,
    },
    'waiting for every node': {
      style: 'uniform delivery',
      edits: [['2 * entry.holders.length <=', 'entry.holders.length <']],
      test: 'bare-majority',
      report: /Validity/,
    },
    'stopping once a majority has a copy': {
      style: 'uniform delivery',
      edits: [['holders.length > node', '2 * holders.length > 1 + node']],
      test: 'one-missed',
      report: /Keep retransmitting/,
    },
    'counting a duplicated Ack': {
      style: 'uniform delivery',
      edits: [['if (!entry.holders.includes(holder))', '']],
      test: 'bare-majority',
      report: /Keep retransmitting/,
    },
    'advancing on any Ack': {
      style: 'stop and wait',
      edits: [['?.id === message.id', '']],
      test: 'one-missed',
      report: /Keep retransmitting/,
    },
    'skipping the backlog after a restart': {
      style: 'stop and wait',
      edits: [['??= 0', '= node.durable.log.length']],
      test: 'relay-restart',
      report: /since restarting/,
    },
    'trimming values': {
      style: 'stop and wait',
      edits: [['log.push({ id, value', '$&: value.trim()']],
      test: 'values',
      report: /Integrity/,
    },
  },
  quick: [
    'an id of its own',
    'acknowledging only the first copy',
    'an Ack that counts for every id',
    'no relaying',
    'deliveries that are not saved',
  ],
};
