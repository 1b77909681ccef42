import type { Mutant, MutantList } from '../mutant.js';

const folder = 'broadcast/gossip';
const neighbours = `${folder}/hyparview/neighbours`;
const views = `${folder}/hyparview/views`;
const receive = `${folder}/receipt/receive`;
const origin = `${folder}/receipt/origin`;

const messages: readonly Mutant[] = [
  {
    name: 'forget-what-was-received',
    breaks: 'A message that was received is not delivered again (Plumtree, Algorithm 1).',
    edits: [
      {
        file: `${folder}/receipt/streams`,
        find: 'return stream !== null && contains(stream.ranges, id.sequence);',
        replace: 'return stream === null && contains([], id.sequence);',
      },
    ],
    nodes: 3,
    seedsMax: 20,
    foundBy: ['no-duplication', 'own-code'],
  },
  {
    name: 'keep-own-broadcasts-from-oneself',
    breaks: 'A node delivers its own broadcasts (Plumtree, Algorithm 1).',
    edits: [
      {
        file: receive,
        find: 'if (!options.fifo) deliver(step, message);',
        replace: 'if (!options.fifo) { if (message.origin !== step.state.self) deliver(step, message); }',
      },
    ],
    nodes: 3,
    seedsMax: 20,
    foundBy: ['validity'],
  },
  {
    name: 'use-the-incarnation-before-durable',
    breaks: 'An incarnation number is on disk before a broadcast id uses it.',
    edits: [
      {
        file: origin,
        find: 'origin.claimed = readIncarnation(disk) + 1;',
        replace: 'origin.claimed = readIncarnation(disk) + 1; origin.incarnation = origin.claimed;',
      },
    ],
    nodes: 3,
    seedsMax: 20,
    foundBy: ['durable-incarnation'],
  },
  {
    name: 'keep-the-incarnation',
    breaks: 'A restarted origin uses a higher incarnation number, so that broadcast ids are not reused.',
    edits: [
      {
        file: origin,
        find: 'origin.claimed = readIncarnation(disk) + 1;',
        replace: 'origin.claimed = Math.max(1, readIncarnation(disk));',
      },
    ],
    nodes: 3,
    seedsMax: 20,
    foundBy: ['new-incarnation', 'integrity'],
  },
  {
    name: 'deliver-as-it-comes',
    breaks: 'With the fifo option, a message waits for its origin’s earlier messages.',
    edits: [{ file: receive, find: 'if (!options.fifo) deliver', replace: 'if (true) deliver' }],
    nodes: 3,
    seedsMax: 20,
    foundBy: ['fifo'],
  },
  {
    name: 'keep-everything',
    breaks: 'The message store is bounded and evicts the oldest messages.',
    edits: [
      {
        file: `${folder}/receipt/store`,
        find: 'while (receipt.order.length > options.storedMessagesMax ||',
        replace: 'while (',
      },
    ],
    nodes: 3,
    seedsMax: 20,
    foundBy: ['stores-bounded'],
  },
  {
    name: 'repair-nothing',
    breaks: 'A node sends the messages that a peer’s digest shows to be missing (anti-entropy).',
    edits: [
      {
        file: `${folder}/plumtree/anti-entropy`,
        find: 'if (missed.length > 0) send',
        replace: 'if (missed.length < 0) send',
      },
    ],
    nodes: 5,
    seedsMax: 20,
    foundBy: ['agreement'],
  },
  {
    name: 'repair-with-forgotten-lives',
    breaks:
      'Messages of forgotten incarnations are not sent in repairs. (The mutant also lowers the incarnation and repair limits to two.)',
    edits: [
      { file: `${folder}/limits`, find: 'incarnationsMax = 64', replace: 'incarnationsMax = 2' },
      { file: `${folder}/limits`, find: 'repairMessagesMax = 64', replace: 'repairMessagesMax = 2' },
      { file: `${folder}/receipt/streams`, find: 'dropStored(receipt, life);', replace: '' },
    ],
    nodes: 5,
    seedsMax: 40,
    foundBy: ['agreement'],
  },
  {
    name: 'give-up-what-is-on-its-way',
    breaks: 'A gap is abandoned only when its messages can no longer arrive.',
    edits: [{ file: `${folder}/limits`, find: 'rangesMax = 4_096;', replace: 'rangesMax = 2;' }],
    nodes: 5,
    seedsMax: 20,
    foundBy: ['agreement'],
  },
];

const tree: readonly Mutant[] = [
  {
    name: 'prune-nothing',
    breaks:
      'A link that carries a duplicate leaves the tree at both ends (Plumtree, Algorithm 1).',
    edits: [
      {
        file: `${folder}/plumtree/push`,
        find: "makeLazy(tree, from); send(step, from, { type: 'prune' }); } return;",
        replace: '} return;',
      },
    ],
    nodes: 3,
    seedsMax: 20,
    foundBy: ['spanning-tree'],
  },
  {
    name: 'prune-at-one-end',
    breaks:
      'A node that receives PRUNE makes the link lazy (Plumtree, Algorithm 1).',
    edits: [
      {
        file: `${folder}/plumtree/push`,
        find: 'if (!state.tree.floods) makeLazy(state.tree, from);',
        replace: '',
      },
    ],
    nodes: 5,
    seedsMax: 1_000,
    foundBy: ['spanning-tree'],
  },
  {
    name: 'graft-without-a-link',
    breaks:
      'A node that receives GRAFT makes the link eager (Plumtree, Algorithm 2).',
    edits: [
      {
        file: `${folder}/plumtree/push`,
        find: 'makeEager(tree, from); if (message === null) return;',
        replace: 'if (message === null) return;',
      },
    ],
    nodes: 5,
    seedsMax: 60,
    foundBy: ['spanning-tree'],
  },
];

const overlay: readonly Mutant[] = [
  {
    name: 'grow-the-active-view',
    breaks: 'A full active view evicts a neighbour before adding another (HyParView, Algorithm 1).',
    edits: [
      {
        file: views,
        find: 'if (membership.active.length >= options.activeViewMax) dropRandom(step);',
        replace: '',
      },
    ],
    nodes: 9,
    seedsMax: 20,
    foundBy: ['views-capped'],
  },
  {
    name: 'keep-a-neighbour-in-the-passive-view',
    breaks: 'The active and passive views are disjoint (HyParView).',
    edits: [{ file: views, find: 'remove(membership.passive, node); // A peer', replace: '// A peer' }],
    nodes: 3,
    seedsMax: 20,
    foundBy: ['views-disjoint'],
  },
  {
    name: 'keep-lazy-links-of-who-has-gone',
    breaks: 'A departed neighbour is neither an eager nor a lazy peer (Plumtree, Algorithm 3).',
    edits: [
      {
        file: `${folder}/plumtree/links`,
        find: 'remove(tree.eager, node) || remove(tree.lazy, node);',
        replace: 'remove(tree.eager, node) || tree.lazy.includes(node);',
      },
    ],
    nodes: 5,
    seedsMax: 20,
    foundBy: ['tree-on-active-view', 'own-code'],
  },
  {
    name: 'never-compare-views',
    breaks:
      'Keepalives and DISCONNECT keep the active views symmetric.',
    edits: [
      {
        file: neighbours,
        find: "else send(step, from, { type: 'disconnect' });",
        replace: '',
      },
      {
        file: `${folder}/hyparview/keepalives`,
        find: 'silentRounds > options.keepaliveMissesMax + 1',
        replace: 'silentRounds > 1000',
      },
    ],
    nodes: 9,
    seedsMax: 150,
    foundBy: ['symmetry'],
  },
  {
    name: 'look-for-nobody-who-was-lost',
    breaks:
      'Lost peers are probed, because nothing else merges two overlays after a partition heals.',
    edits: [
      { file: `${folder}/hyparview/repair`, find: 'if (membership.probeIn > 0) return;', replace: 'return;' },
    ],
    nodes: 5,
    seedsMax: 150,
    foundBy: ['connectivity'],
  },
  {
    name: 'ask-the-same-contacts-again',
    breaks: 'A node without neighbours tries each contact only once per repair interval.',
    edits: [
      {
        file: `${folder}/hyparview/repair`,
        find: 'tried.push(contact);',
        replace: '',
      },
    ],
    nodes: 3,
    seedsMax: 60,
    foundBy: ['few-tries'],
  },
  {
    name: 'accept-nobody-by-low-priority',
    breaks: 'An active view with free space accepts a request of any priority (HyParView).',
    edits: [
      {
        file: neighbours,
        find: 'isActive(membership, from) || membership.active.length < options.activeViewMax;',
        replace: 'isActive(membership, from);',
      },
    ],
    nodes: 5,
    seedsMax: 150,
    foundBy: ['connectivity'],
  },
  {
    name: 'allow-two-neighbours',
    breaks:
      'Active views hold at least three neighbours. With two, the overlay can split into separate rings.',
    edits: [
      {
        file: `${folder}/options`,
        find: 'activeViewMax: { byDefault: 5, min: 3',
        replace: 'activeViewMax: { byDefault: 2, min: 2',
      },
    ],
    nodes: 5,
    seedsMax: 60,
    foundBy: ['connectivity'],
  },
];

/** The mutants of gossip broadcast, each of which breaks one rule. */
export const gossip: MutantList = { protocol: 'gossip', mutants: [...messages, ...tree, ...overlay] };
