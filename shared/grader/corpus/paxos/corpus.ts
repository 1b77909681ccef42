import type { Corpus, Edits } from '../corpus.js';
import { deferredSends, directCalls } from '../corpus.js';

const forget = (field: string, initial: string): Edits => [
  ['onTimer(node)', `onStart(node) { node.durable.${field} = ${initial}; }, $&`],
];
const prepareCheck = /(function onPrepare[\s\S]*?)ballot < promised/;
const acceptCheck = /(function onAccept\([\s\S]*?)ballot < promised/;

export const corpus: Corpus = {
  correct: {
    'an inline acceptor': { file: 'inline.js' },
    'resuming a ballot': { file: 'resuming.js' },
    'a new ballot for every request': [[' && node.volatile.attempt === null', '']],
    'a short backoff after a Nack': [
      [
        "case 'Nack':",
        "$& if (message.ballot === node.volatile.attempt?.ballot) node.setTimer('retry', node.random(10, 50));",
      ],
    ],
    'ballots from the clock': [['durable.lastTried, durable', 'Math.floor(node.now()), $&']],
    'counting ballots without skipping any': [[', durable.promised, volatile.highestNack', '']],
    'announcing the decision repeatedly': [
      [
        'onTimer(node) {',
        "$& if (node.durable.decided !== null) { node.broadcast({ type: 'Decided', value: node.durable.decided }); node.setTimer('retry', 200); }",
      ],
    ],
    'an inline acceptor with deferred messages': {
      file: 'inline.js',
      edits: [
        [
          /export default ([\s\S]*);/,
          "import { defineProtocol } from 'quorate'; export default defineProtocol($1);",
        ],
        ...deferredSends,
      ],
    },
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
    'ignoring Decided': {
      edits: [["case 'Decided':", "case 'Decided': return;"]],
      test: 'one-proposer',
      report: /received `Decided`, but never output/,
    },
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
      report: /Exactly half is not enough/,
    },
    'no announcement': {
      edits: [[/node.broadcast\(\{.*/, '']],
      test: 'one-proposer',
      report: /Send `Decided`/,
    },
    'accepting any ballot': {
      edits: [[acceptCheck, '$1false']],
      test: 'acceptor',
      report: /Reject .*`Accept` below/,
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
      report: /value with the highest/,
    },
    'adopting the last reported value': {
      edits: [[' && accepted.ballot > attempt.highestAccepted', '']],
      test: 'proposer',
      report: /value with the highest/,
    },
    'a late promise that changes the value': {
      edits: [[' || isMajority(node, attempt.promises)', '']],
      test: 'proposer',
      report: /Two values in one ballot/,
    },
    'no retry': { edits: [[/node.setTimer.*/, '']], test: 'message-faults', report: /keep retrying/ },
    'ignoring its own accepted proposal': {
      edits: [...directCalls, ['accepted !== null', 'from !== node.id && $&']],
      test: 'proposer',
      report: /value not justified/,
    },
    'always accepting its own ballot': {
      edits: [...directCalls, [acceptCheck, '$& && from !== node.id']],
      test: 'proposer',
      report: /`Accept` below|promised no higher ballot/,
    },
    'not promising its own ballot': {
      edits: [...directCalls, ['node.durable.promised = ballot', 'if (from !== node.id) $&']],
      test: 'proposer',
      report: /value not justified/,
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
      report: /Ballot not new/,
    },
    'losing an empty value': {
      edits: [['= accepted.value', '$& || attempt.value']],
      test: 'proposer',
      report: /value with the highest/,
    },
    'comparing ballots as strings': {
      edits: [
        [
          'accepted.ballot > attempt.highestAccepted',
          'String(accepted.ballot) > String(attempt.highestAccepted)',
        ],
      ],
      test: 'proposer',
      report: /value with the highest/,
    },
    'a majority of at most three': {
      edits: [['return acceptors.size', 'return acceptors.size >= 3 || acceptors.size']],
      test: 'one-proposer',
      report: /without a majority/,
    },
    'a fixed timeout': {
      edits: [['node.random(150, 300)', '200']],
      test: 'long-outage',
      report: /not random/,
    },
    'giving up after 600 ballots': {
      edits: [['node.setTimer', 'if ((volatile.tries = (volatile.tries ?? 0) + 1) < 600) $&']],
      test: 'long-outage',
      report: /Termination/,
    },
    'no timeout in phase 2': {
      edits: [
        [
          'attempt.promises.add(from);',
          "$& if (isMajority(node, attempt.promises)) node.clearTimer('retry');",
        ],
      ],
      test: 'proposer',
      report: /Termination/,
    },
    'accepting only the promised ballot': {
      edits: [[/function onAccept\(.*/, '$& if (ballot !== node.durable.promised) return;']],
      test: 'acceptor',
      report: /Missing reply/,
    },
    'keeping the first accepted value': {
      edits: [['accepted = { ballot, value', '$&: node.durable.accepted?.value ?? value']],
      test: 'acceptor',
      report: /Unknown proposal/,
    },
    'swapping the fields of Nack': {
      edits: [["'Nack', ballot, promised", "'Nack', ballot: promised, promised: ballot"]],
      test: 'acceptor',
      report: /Wrong rejection/,
    },
    'silence after a decision': {
      edits: [['switch (', 'if (node.durable.decided === null) $&']],
      test: 'proposer',
      report: /Missing reply/,
    },
    'keeping the highest report but not its value': {
      edits: [
        ['highestAccepted: 0', 'highestAccepted: volatile.attempt?.highestAccepted ?? 0'],
        ['node.volatile.attempt.value', 'node.volatile.own'],
        ['request.value', '(node.volatile.own = $&)'],
      ],
      test: 'proposer',
      report: /value with the highest/,
    },
    'a request that replaces the adopted value': {
      edits: [['node.reply(', 'if (node.volatile.attempt) node.volatile.attempt.value = request.value; $&']],
      test: 'proposer',
      report: /value with the highest/,
    },
    'leaving out its own report': {
      style: 'an inline acceptor',
      edits: [['[node.id]: disk.accepted', '[node.id]: null']],
      test: 'proposer',
      report: /value not justified/,
    },
    'using its own report only if there is no other': {
      style: 'an inline acceptor',
      edits: [['[node.id]: disk.accepted', '[node.id]: disk.accepted && { ...disk.accepted, ballot: 0 }']],
      test: 'proposer',
      report: /value not justified/,
    },
    'preferring its own report': {
      style: 'an inline acceptor',
      edits: [['best?.value', 'reports[node.id]?.value ?? $&']],
      test: 'proposer',
      report: /proposal ignored/,
    },
    'not saving its own promise': {
      style: 'an inline acceptor',
      edits: [['disk.promised = ballot;', 'seen = ballot;']],
      test: 'proposer',
      report: /value not justified|even the node’s own/,
    },
    'not saving its own acceptance': {
      style: 'an inline acceptor',
      edits: [['disk.accepted = { ballot, value: proposed };', '']],
      test: 'proposer-restart',
      report: /own vote counts only/,
    },
    'counting its own acceptor after it has refused': {
      style: 'an inline acceptor',
      edits: [[/(votes.push\(node.id\);)\s+\}/, '} $1']],
      test: 'proposer',
      report: /own vote counts only/,
    },
    'lowering its promise for its own ballot': {
      style: 'an inline acceptor',
      edits: [
        ['Math.max(disk.promised, seen)', 'Math.max(disk.last ?? 0, seen)'],
        ['disk.promised = ballot', 'disk.last = $&'],
      ],
      test: 'proposer',
      report: /violated|not reported|own vote counts/,
    },
    'keeping the votes of an earlier ballot': {
      style: 'an inline acceptor',
      edits: [[/ {2}votes = \[\];/, 'votes = votes.filter((id) => id !== node.id);']],
      test: 'proposer',
      report: /Decision without a majority/,
    },
    'keeping the promises of an earlier ballot': {
      style: 'an inline acceptor',
      edits: [['{ [node.id]', '{ ...reports, [node.id]']],
      test: 'proposer',
      report: /Accept without a majority/,
    },
    'counting a duplicated Accepted': {
      style: 'an inline acceptor',
      edits: [['&& !votes.includes(from)', '']],
      test: 'proposer',
      report: /`Accepted` once, only for that ballot/,
    },
    'adopting the most frequent value': {
      style: 'an inline acceptor',
      edits: [
        ['b.ballot - a.ballot', 'tally(b) - tally(a) || $&'],
        [
          'const quorum',
          'const tally = ({ value }) => Object.values(reports).filter((r) => r?.value === value).length; $&',
        ],
      ],
      test: 'proposer',
      report: /value with the highest/,
    },
    'deciding a value that a majority reports in different ballots': {
      style: 'an inline acceptor',
      edits: [
        [
          "phase = 'accept';",
          '$& if (Object.values(reports).every((r) => r?.value === proposed)) return learn(node, proposed);',
        ],
      ],
      test: 'proposer',
      report: /Decision without a majority/,
    },
    'discarding its proposal after deciding': {
      style: 'an inline acceptor',
      edits: [['decision = value;', '$& node.durable.accepted = null;']],
      test: 'proposer-restart',
      report: /not reported/,
    },
    'giving up after a Nack': {
      style: 'an inline acceptor',
      edits: [['seen = Math.max(seen, m.promised)', "phase = 'idle'"]],
      test: 'proposer',
      report: /Termination/,
    },
    'deciding its own accepted value on Decided': {
      style: 'an inline acceptor',
      edits: [['learn(node, m.value)', 'learn(node, node.durable.accepted?.value ?? m.value)']],
      test: 'acceptor',
      report: /Decision without a majority/,
    },
    'restoring its promise from its proposal': {
      style: 'an inline acceptor',
      edits: [
        ['onStart: (node) =>', '$& void (node.durable.promised = node.durable.accepted?.ballot ?? 0) ??'],
      ],
      test: 'acceptor-restart',
      report: /restarted in between/,
    },
    'unlimited backoff': {
      style: 'resuming a ballot',
      edits: [
        ['Math.min(3000,', '('],
        ["node.setTimer('resend', 70);", ''],
      ],
      test: 'long-outage',
      report: /Limit the timeout/,
    },
    'a slowly growing backoff without a limit': {
      edits: [
        [
          'node.random(150, 300)',
          'Math.round($& * 1.5 ** (node.volatile.tries = (node.volatile.tries ?? -1) + 1))',
        ],
      ],
      test: 'late-recovery',
      report: /Limit the timeout/,
    },
    'a saved ballot that is never resumed': {
      style: 'resuming a ballot',
      edits: [['onStart: resume,', '']],
      test: 'proposer-restart',
      report: /Termination/,
    },
    'counting promises as acceptances': {
      style: 'resuming a ballot',
      edits: [['round.voters = [];', '']],
      test: 'proposer',
      report: /did not get `Accepted`|without a majority/,
    },
    'reporting its first proposal': {
      style: 'resuming a ballot',
      edits: [['at(-1)', 'at(0)']],
      test: 'acceptor',
      report: /not reported/,
    },
    'a resumed ballot that forgets its reports': {
      style: 'resuming a ballot',
      edits: [
        [
          'onStart: resume',
          'onStart(node) { if (node.durable.round) node.durable.round.best.ballot = 0; resume(node); }',
        ],
      ],
      test: 'proposer-restart',
      report: /value with the highest/,
    },
    'accepting its own ballot after a higher promise': {
      style: 'an inline acceptor',
      edits: [['disk.promised <= ballot', 'true']],
      test: 'proposer',
      report: /Promise violated|not reported/,
    },
    'saving its own acceptance although it does not count it': {
      style: 'an inline acceptor',
      edits: [['if (disk.promised <= ballot)', 'disk.accepted = { ballot, value: proposed }; $&']],
      test: 'proposer',
      report: /Promise violated|not reported/,
    },
    'counting a Nack as a promise': {
      style: 'an inline acceptor',
      edits: [["m.type === 'Promise'", "($& || m.type === 'Nack')"]],
      test: 'proposer',
      report: /Count each acceptor once/,
    },
    'a promise that expires': {
      style: 'an inline acceptor',
      edits: [
        ['disk.promised = m.ballot;', "$& node.setTimer('lease', 5000);"],
        ['onTimer(node) {', "onTimer(node, name) { if (name === 'lease') node.durable.promised = 0;"],
      ],
      test: 'acceptor',
      report: /Promise violated|not reported/,
    },
    'ignoring a request for an empty value': {
      style: 'an inline acceptor',
      edits: [['wanted = value;', '$& if (!value) return;']],
      test: 'proposer',
      report: /Termination/,
    },
    'accepting a lower ballot with the same value': {
      style: 'an inline acceptor',
      edits: [
        ['m.ballot < disk.promised', "$& && !(m.type === 'Accept' && m.value === disk.accepted?.value)"],
      ],
      test: 'acceptor',
      report: /Promise violated|not reported/,
    },
    'keeping the old ballot of the same value': {
      style: 'an inline acceptor',
      edits: [['disk.accepted = { ballot: m', 'if (disk.accepted?.value !== m.value) $&']],
      test: 'acceptor',
      report: /not reported/,
    },
    'counting an Accepted of any ballot in phase 2': {
      style: 'an inline acceptor',
      edits: [["'accept' && m.ballot === ballot", "'accept'"]],
      test: 'proposer',
      report: /`Accepted` once, only for that ballot/,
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
};
