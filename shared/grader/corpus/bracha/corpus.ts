import type { Corpus } from '../corpus.js';
import { deferredSends, directCalls } from '../corpus.js';

export const corpus: Corpus = {
  correct: {
    classes: { file: 'classes.js' },
    'a plain object of values': {
      file: 'classes.js',
      edits: [['this.byValue.get(value)', '((this.table ??= {})[value] ??= new Set())']],
    },
    'a polled log': { file: 'polled-log.js' },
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
    'messages that skip the last peer': {
      edits: [
        ['node.broadcast(message);', 'for (const peer of node.peers.slice(0, -1)) node.send(peer, message);'],
      ],
      test: 'thresholds',
      report: /Missing step/,
    },
    'an Initial that reaches no peer': {
      edits: [["sendToAll(node, { type: 'Initial'", "node.send(node.id, { type: 'Initial'"]],
      test: 'no-faults',
      report: /Validity violated/,
    },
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
    'a third of the nodes as f': {
      edits: [['(n - 1) / 3', 'n / 3']],
      test: 'thresholds',
      report: /Missing step/,
    },
    'an f of at most two': {
      edits: [['(n - 1) / 3', 'Math.min(2, $&)']],
      test: 'thresholds',
      report: /without a quorum/,
    },
    'Ready after 2f + 1 Echo': {
      edits: [['> (n + f) / 2', '> 2 * f']],
      test: 'thresholds',
      report: /Ready without a quorum/,
    },
    'amplification after 2f Ready': {
      edits: [['>= f + 1', '>= 2 * f']],
      test: 'thresholds',
      report: /did not send its own/,
    },
    'no Echo after Ready': {
      edits: [['!instance.sentEcho', '$& && !instance.sentReady']],
      test: 'thresholds',
      report: /never sent `Echo`/,
    },
    'a forged Initial that blocks the real one': {
      edits: [['const { echoes', "if (type === 'Initial' && from !== origin) instance.sentEcho = true; $&"]],
      test: 'thresholds',
      report: /never sent `Echo`/,
    },
    'ignoring a request whose id it has seen': {
      edits: [
        [
          "sendToAll(node, { type: 'Initial'",
          'if (!node.volatile.instances.has(JSON.stringify([node.id, id]))) $&',
        ],
      ],
      test: 'thresholds',
      report: /did not send its `Initial`/,
    },
    'keeping only 100 broadcasts': {
      edits: [
        [
          'return instance;',
          'const all = node.volatile.instances; if (all.size > 100) all.delete(all.keys().next().value); $&',
        ],
      ],
      test: 'late-messages',
      report: /twice|Missing step/,
    },
    'comparing values without case': {
      edits: [['vote === value', 'vote.toLowerCase() === value.toLowerCase()']],
      test: 'values',
      report: /without a quorum/,
    },
    'no check after its own Echo': {
      style: 'classes',
      edits: [['this.onEcho(node, node.id, value)', 'this.echoes.add(value, node.id)']],
      test: 'thresholds',
      report: /did not send `Ready`/,
    },
    'no check after its own Ready': {
      style: 'classes',
      edits: [['this.onReady(node, node.id, value)', 'this.readies.add(value, node.id)']],
      test: 'thresholds',
      report: /`Ready` that it needs/,
    },
    'forgetting a delivered broadcast': {
      style: 'classes',
      edits: [['finished.add(this.key);', '']],
      test: 'thresholds',
      report: /twice|Equivocation/,
    },
    'an empty value that counts as no Echo': {
      style: 'classes',
      edits: [['this.echoed !== null', 'this.echoed']],
      test: 'values',
      report: /Equivocation/,
    },
    'joining the origin and the id without a separator': {
      edits: [['JSON.stringify([origin, id])', 'origin + id']],
      test: 'values',
      report: /without a|Missing step/,
    },
    'joining the id and the value into one key': {
      style: 'classes',
      edits: [
        [
          'this.echoes.add(value,',
          "(active.echoes ??= new Tally()).add([this.fields.origin, this.fields.id, value].join('|'),",
        ],
      ],
      test: 'values',
      report: /without a quorum/,
    },
    'counting an Initial as its origin’s Echo': {
      style: 'classes',
      edits: [['this.echoed = value;', '$& this.echoes.add(value, from);']],
      test: 'thresholds',
      report: /Ready without a quorum/,
    },
    'delivering the value that it echoed': {
      style: 'classes',
      edits: [["'deliver', ...this.fields, value", '$&: this.echoed ?? value']],
      test: 'thresholds',
      report: /Delivery without a quorum/,
    },
    'counting its own Echo for a second Initial': {
      style: 'classes',
      edits: [
        [
          'onInitial(node, from, value) {',
          '$& if (from === this.fields.origin) this.echoes.add(value, node.id);',
        ],
      ],
      test: 'thresholds',
      report: /Ready without a quorum/,
    },
    'banning a peer for a duplicate': {
      style: 'a polled log',
      edits: [['&& earlier.value !== value', '']],
      test: 'thresholds',
      report: /Missing step/,
    },
    'dropping the broadcasts of a banned origin': {
      style: 'a polled log',
      edits: [['banned.has(from)', '$& || banned.has(origin)']],
      test: 'thresholds',
      report: /Missing step/,
    },
    'counting only the first value': {
      style: 'a polled log',
      edits: [['votes.find(', 'votes.slice(0, 1).find(']],
      test: 'thresholds',
      report: /Missing step/,
    },
    'recovering the id from a key': {
      style: 'a polled log',
      edits: [['{ origin, id, log: []', "{ origin, id: key.split(':')[1], log: []"]],
      test: 'values',
      report: /without a|Equivocation|Missing step/,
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
};
