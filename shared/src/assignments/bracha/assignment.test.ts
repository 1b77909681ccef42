import { deferredSends, directCalls } from '../../../corpus/common-edits.js';
import { testAssignment } from '../test/assignment-suite.js';

testAssignment('bracha', {
  correct: {
    'deferred messages': deferredSends,
    'counting its own messages directly': directCalls,
    'echoing together with Ready': [
      [
        'instance.sentReady = true;',
        "$& if (!instance.sentEcho) sendToAll(node, { type: 'Echo', origin, id, value }); instance.sentEcho = true;",
      ],
    ],
    'counting an equivocating sender for both values': [[/\.(has|set)\(from/g, '$& + value']],
    'ignoring a broadcast after its delivery': [['const { echoes', 'if (instance.delivered) return; $&']],
  },
  mistakes: {
    'delivery without communication': {
      edits: [["sendToAll(node, { type: 'Initial'", "node.output({ type: 'deliver'"]],
      test: 'no-faults',
      report: /when it had 0 `Ready`/,
    },
    'delivery after f + 1 Ready': {
      edits: [['>= 2 * f + 1', '>= f + 1']],
      test: 'no-faults',
      report: /Delivery without a quorum/,
    },
    'repeated delivery': { edits: [['instance.delivered = true;', '']], test: 'no-faults', report: /twice/ },
    'a simple majority of Echo': {
      edits: [['(n + f) / 2', 'n / 2']],
      test: 'no-faults',
      report: /It needs 4 `Echo`/,
    },
    'Ready after f Ready': {
      edits: [['>= f + 1', '>= f']],
      test: 'reordering',
      report: /Ready without a quorum/,
    },
    'counting messages instead of senders': {
      edits: [[/\.set\(from/g, '.set({}']],
      test: 'reordering',
      report: /Count each sender once/,
    },
    'not counting its own Ready': {
      edits: [["type === 'Ready'", '$& && from !== node.id']],
      test: 'silence',
      report: /Count its own/,
    },
    'echoing a forged Initial': {
      edits: [[' && from === origin', '']],
      test: 'impersonation',
      report: /`origin` equals `from`/,
    },
    'identifying a broadcast only by its id': {
      edits: [[/const key = .*/, 'const key = id;']],
      test: 'impersonation',
      report: /each pair of `origin` and `id`/,
    },
    'counting all values together': {
      edits: [['vote === value', 'true']],
      test: 'impersonation',
      report: /separately for each origin, id and value/,
    },
    'no amplification': {
      edits: [[' || count(readies, value) >= f + 1', '']],
      test: 'partial',
      report: /Agreement.*did not send its own/,
    },
    'waiting for the Initial': {
      edits: [['!instance.sentReady', 'instance.sentEcho && $&']],
      test: 'partial',
      report: /echoed another value or none/,
    },
    'echoing every Initial': {
      edits: [[' && !instance.sentEcho', '']],
      test: 'equivocation',
      report: /sent `Echo` for .* with both/,
    },
  },
  quick: [
    'counting its own messages directly',
    'delivery after f + 1 Ready',
    'a simple majority of Echo',
    'echoing a forged Initial',
    'no amplification',
    'echoing every Initial',
  ],
});
