import { deferredSends, directCalls } from '../../../corpus/common-edits.js';
import { type Edits, testAssignment } from '../test/assignment-suite.js';

const forget = (field: string, initial: string): Edits => [
  ['onTimer(node)', `onStart(node) { node.durable.${field} = ${initial}; }, $&`],
];
const prepareCheck = /(function onPrepare[\s\S]*?)ballot < promised/;
const acceptCheck = /(function onAccept\([\s\S]*?)ballot < promised/;

testAssignment('paxos', {
  correct: {
    'deferred messages': deferredSends,
    'direct calls to its own acceptor': directCalls,
    'slow retries without Nack': [
      [/node.send\(from, \{ type: 'Nack'.*/g, ';'],
      ['150, 300', '500, 1000'],
    ],
    'rejecting a repeated Prepare': [[prepareCheck, '$1ballot <= promised']],
    'answering with Decided': [
      [
        'switch (',
        `if (node.durable.decided !== null && ['Prepare', 'Accept'].includes(message.type))
          return node.send(from, { type: 'Decided', value: node.durable.decided }); $&`,
      ],
    ],
    'every learner counting Accepted': [
      ["node.send(from, { type: 'Accepted'", "sendToAll(node, { type: 'Accepted'"],
      [
        /(function onAccepted.*\n).*/,
        '$1const attempt = (node.volatile[ballot] ??= { ballot, accepts: new Set() });',
      ],
    ],
  },
  mistakes: {
    'a decision without communication': {
      edits: [['prepare(node, request.value)', 'decide(node, request.value)']],
      test: 'one-proposer',
      report: /Decision without a majority/,
    },
    'a constant value': {
      edits: [['request.value', "'rice'"]],
      test: 'one-proposer',
      report: /Validity violated/,
    },
    'ballots that are not unique': {
      edits: [[/return Math.ceil.*/, 'return ballot + 1;']],
      test: 'one-proposer',
      report: /belongs to n1/,
    },
    'a huge ballot that every node uses': {
      edits: [[/return Math.ceil.*/, 'return 2 ** 51;']],
      test: 'one-proposer',
      report: /belongs to n/,
    },
    'half of the nodes as a majority': {
      edits: [['size >', 'size >=']],
      test: 'one-proposer',
      report: /a majority is 3 nodes/,
    },
    'no announcement': {
      edits: [[/node.broadcast\(\{.*/, '']],
      test: 'one-proposer',
      report: /Send `Decided`/,
    },
    'accepting any ballot': {
      edits: [[acceptCheck, '$1false']],
      test: 'acceptor',
      report: /Reject an `Accept` below/,
    },
    'promising any ballot': {
      edits: [[prepareCheck, '$1false']],
      test: 'acceptor',
      report: /accepted the lower ballot/,
    },
    'accepting without raising the promise': {
      edits: [[/node.durable.promised = ballot;\s+(node.durable.accepted)/, '$1']],
      test: 'acceptor',
      report: /raise that ballot when accepting/,
    },
    'reporting the promised ballot as accepted': {
      edits: [['ballot, accepted }', 'ballot, accepted: accepted && { ...accepted, ballot: promised } }']],
      test: 'acceptor',
      report: /separately from the promised ballot/,
    },
    'counting a duplicated promise': {
      edits: [['promises.add(from)', 'promises.add({})']],
      test: 'proposer',
      report: /Accept without a majority/,
    },
    'counting a stale promise': {
      edits: [['attempt?.ballot !== ballot ||', '!attempt ||']],
      test: 'proposer',
      report: /Accept without a majority/,
    },
    'counting a stale Accepted': {
      edits: [['(attempt?.ballot !== ballot)', '(!attempt)']],
      test: 'proposer',
      report: /Decision without a majority/,
    },
    'always proposing its own value': {
      edits: [['attempt.value = accepted.value;', '']],
      test: 'proposer',
      report: /Accepted proposal ignored/,
    },
    'adopting the last reported value': {
      edits: [[' && accepted.ballot > attempt.highestAccepted', '']],
      test: 'proposer',
      report: /n3 reported another value/,
    },
    'a late promise that changes the value': {
      edits: [[' || isMajority(node, attempt.promises)', '']],
      test: 'proposer',
      report: /Two values in one ballot/,
    },
    'no retry': { edits: [[/node.setTimer.*/, '']], test: 'message-faults', report: /keep retrying/ },
    'ignoring its own accepted proposal': {
      edits: [...directCalls, ['accepted !== null', 'from !== node.id && $&']],
      test: 'competition',
      report: /Agreement violated.*own acceptor/,
    },
    'always accepting its own ballot': {
      edits: [...directCalls, [acceptCheck, '$& && from !== node.id']],
      test: 'competition',
      report: /even the node’s own/,
    },
    'not promising its own ballot': {
      edits: [...directCalls, ['node.durable.promised = ballot', 'if (from !== node.id) $&']],
      test: 'competition',
      report: /Agreement violated.*own acceptor/,
    },
    'waiting for every acceptor': {
      edits: [['(node.peers.length + 1) / 2', 'node.peers.length']],
      test: 'proposer-crash',
      report: /as soon as a majority/,
    },
    'a promise that is not saved': {
      edits: forget('promised', '0'),
      test: 'acceptor-restart',
      report: /promised ballot in `node.durable`/,
    },
    'an accepted proposal that is not saved': {
      edits: forget('accepted', 'null'),
      test: 'acceptor-restart',
      report: /Keep the accepted proposal/,
    },
    'using a ballot again after a restart': {
      edits: [...forget('lastTried', '0'), ['durable.promised, volatile', 'volatile']],
      test: 'proposer-restart',
      report: /Two values in one ballot/,
    },
  },
  quick: [
    'direct calls to its own acceptor',
    'a decision without communication',
    'a huge ballot that every node uses',
    'promising any ballot',
    'counting a stale promise',
    'adopting the last reported value',
    'ignoring its own accepted proposal',
    'an accepted proposal that is not saved',
  ],
});
