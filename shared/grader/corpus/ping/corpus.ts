import type { Corpus } from '../corpus.js';

export const corpus: Corpus = {
  correct: {
    'a table': { file: 'table.js' },
    'additional fields': [["{ type: 'Pong', id", "{ type: 'Pong', at: node.now(), id"]],
  },
  mistakes: {
    'a missing Pong': {
      edits: [["node.send(from, { type: 'Pong', id: message.id });", 'return;']],
      test: 'one',
      report: /never sent n\d a `Pong`/,
    },
    'a reply that does not wait for the Pong': {
      edits: [['node.send(request.to', "node.reply(request.id, 'pong'); node.send(request.to"]],
      test: 'one',
      report: /answered the client before/,
    },
    'a Pong without an id': {
      edits: [["'Pong', id: message.id", "'Pong'"]],
      test: 'one',
      report: /`id` is `undefined`. The format is `{ type: 'Pong', id: string }`/,
    },
    'a missing reply': {
      edits: [[/else node.reply.*/, '']],
      test: 'one',
      report: /never called `node.reply`/,
    },
    'a Ping to every peer': {
      edits: [['node.send(request.to,', 'node.broadcast(']],
      test: 'many',
      report: /too early/,
    },
    'answering a Pong with a Pong': {
      edits: [
        ["if (message.type === 'Ping')", ''],
        ['else', ''],
      ],
      test: 'one',
      report: /Pong without a Ping/,
    },
    'the wrong result': { edits: [["'pong'", "'Pong'"]], test: 'one', report: /Wrong reply/ },
    'remembering only the last request': {
      style: 'a table',
      edits: [['waiting.set(', 'waiting.clear(); $&']],
      test: 'many',
      report: /never called/,
    },
    'ignoring a ping to itself': {
      style: 'a table',
      edits: [["return node.reply(id, 'pong')", 'return']],
      test: 'many',
      report: /never sent/,
    },
    'answering each peer’s pings in order': {
      style: 'a table',
      edits: [
        [/if \(waiting.get.*/, 'id = [...waiting].find(([, to]) => to === from)?.[0]; if (!id) return;'],
      ],
      test: 'many',
      report: /too early/,
    },
    'giving up after a timeout': {
      style: 'a table',
      edits: [['onTimer(node) {', '$& if (node.now() > 60000) waiting.clear();']],
      test: 'many',
      report: /never called/,
    },
  },
  quick: ['a Pong without an id', 'answering each peer’s pings in order'],
};
