import { testAssignment } from '../test/assignment-suite.js';

testAssignment('ping', {
  correct: { 'additional fields': [["{ type: 'Pong', id", "{ type: 'Pong', at: node.now(), id"]] },
  mistakes: {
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
  },
});
