import type { Mutant, MutantList } from '../mutant.js';

const folder = 'protocols/src/gossip';
const neighbours = `${folder}/hyparview/neighbours`;
const views = `${folder}/hyparview/views`;
const receive = `${folder}/receipt/receive`;
const origin = `${folder}/receipt/origin`;

const messages: readonly Mutant[] = [
  {
    name: 'forget-what-was-received',
    description: 'A message that was received is not delivered again (Plumtree, Algorithm 1).',
    edits: [
      {
        file: `${folder}/receipt/streams`,
        find: 'return stream !== null && rangesContain(stream.ranges, id.sequence);',
        replace: 'return stream === null && rangesContain([], id.sequence);',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['no-duplication', 'node-assertion'],
  },
  {
    name: 'skip-local-delivery',
    description: 'A node delivers its own broadcasts (Plumtree, Algorithm 1).',
    edits: [
      {
        file: receive,
        find: 'if (!options.fifo) deliver(step, message);',
        replace: 'if (!options.fifo) { if (message.origin !== step.state.self) deliver(step, message); }',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['validity'],
  },
  {
    name: 'use-the-incarnation-before-durable',
    description: 'An incarnation number is on disk before a broadcast id uses it.',
    edits: [
      {
        file: origin,
        find: 'origin.claimed = readIncarnation(disk) + 1;',
        replace: 'origin.claimed = readIncarnation(disk) + 1; origin.incarnation = origin.claimed;',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['durable-incarnation'],
  },
  {
    name: 'reuse-incarnation',
    description: 'A restarted origin uses a higher incarnation number, so that broadcast ids are not reused.',
    edits: [
      {
        file: origin,
        find: 'origin.claimed = readIncarnation(disk) + 1;',
        replace: 'origin.claimed = Math.max(1, readIncarnation(disk));',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['new-incarnation', 'integrity'],
  },
  {
    name: 'ignore-fifo-order',
    description: 'With the fifo option, a message waits for its origin’s earlier messages.',
    edits: [{ file: receive, find: 'if (!options.fifo) deliver', replace: 'if (true) deliver' }],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['fifo'],
  },
  {
    name: 'keep-everything',
    description: 'The message store is bounded and evicts the oldest messages.',
    edits: [
      {
        file: `${folder}/receipt/store`,
        find: 'while (store.order.length > options.storedMessagesMax ||',
        replace: 'while (',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['stores-bounded'],
  },
  {
    name: 'repair-nothing',
    description: 'A node sends the messages that a peer’s digest shows to be missing (anti-entropy).',
    edits: [
      {
        file: `${folder}/plumtree/anti-entropy`,
        find: 'if (missed.length > 0) send',
        replace: 'if (missed.length < 0) send',
      },
    ],
    nodes: 5,
    maxSeeds: 20,
    foundBy: ['agreement'],
  },
  {
    name: 'repair-with-forgotten-incarnations',
    description:
      'Messages of forgotten incarnations are not sent in repairs. (The mutant also lowers the incarnation and repair limits to two.)',
    edits: [
      {
        file: `${folder}/limits`,
        find: 'maxIncarnationsPerOrigin = 64',
        replace: 'maxIncarnationsPerOrigin = 2',
      },
      {
        file: `${folder}/limits`,
        find: 'maxBroadcastsPerRepair = 64',
        replace: 'maxBroadcastsPerRepair = 2',
      },
      { file: `${folder}/receipt/streams`, find: 'dropStreamMessages(store, streamId);', replace: '' },
    ],
    nodes: 5,
    maxSeeds: 40,
    foundBy: ['agreement'],
  },
  {
    name: 'abandon-gaps-too-early',
    description: 'A gap is abandoned only when its messages can no longer arrive.',
    edits: [
      { file: `${folder}/limits`, find: 'maxRangesPerStream = 4_096;', replace: 'maxRangesPerStream = 2;' },
    ],
    nodes: 5,
    maxSeeds: 20,
    foundBy: ['agreement'],
  },
];

const tree: readonly Mutant[] = [
  {
    name: 'prune-nothing',
    description: 'A link that carries a duplicate leaves the tree at both ends (Plumtree, Algorithm 1).',
    edits: [
      {
        file: `${folder}/plumtree/push`,
        find: "makeLinkLazy(tree, from); send(step, from, { type: 'prune' }); } return;",
        replace: '} return;',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['spanning-tree'],
  },
  {
    name: 'prune-at-one-end',
    description: 'A node that receives PRUNE makes the link lazy (Plumtree, Algorithm 1).',
    edits: [
      {
        file: `${folder}/plumtree/push`,
        find: 'if (!state.tree.floods) makeLinkLazy(state.tree, from);',
        replace: '',
      },
    ],
    nodes: 5,
    maxSeeds: 1_000,
    foundBy: ['spanning-tree'],
  },
  {
    name: 'graft-without-a-link',
    description: 'A node that receives GRAFT makes the link eager (Plumtree, Algorithm 2).',
    edits: [
      {
        file: `${folder}/plumtree/push`,
        find: 'makeLinkEager(tree, from); if (message === null) return;',
        replace: 'if (message === null) return;',
      },
    ],
    nodes: 5,
    maxSeeds: 60,
    foundBy: ['spanning-tree'],
  },
];

const overlay: readonly Mutant[] = [
  {
    name: 'grow-the-active-view',
    description: 'A full active view evicts a neighbour before adding another (HyParView, Algorithm 1).',
    edits: [
      {
        file: views,
        find: 'if (membership.active.length >= options.activeViewMax) dropRandom(step);',
        replace: '',
      },
    ],
    nodes: 9,
    maxSeeds: 20,
    foundBy: ['views-capped'],
  },
  {
    name: 'keep-a-neighbour-in-the-passive-view',
    description: 'The active and passive views are disjoint (HyParView).',
    edits: [
      {
        file: views,
        find: 'removeFirstOccurrence(membership.passive, node); // A lost peer',
        replace: '// A lost peer',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['views-disjoint'],
  },
  {
    name: 'keep-lazy-links-of-departed-peers',
    description: 'A departed neighbour is neither an eager nor a lazy peer (Plumtree, Algorithm 3).',
    edits: [
      {
        file: `${folder}/plumtree/links`,
        find: 'removeFirstOccurrence(tree.eager, node) || removeFirstOccurrence(tree.lazy, node);',
        replace: 'removeFirstOccurrence(tree.eager, node) || tree.lazy.includes(node);',
      },
    ],
    nodes: 5,
    maxSeeds: 20,
    foundBy: ['tree-on-active-view', 'node-assertion'],
  },
  {
    name: 'never-compare-views',
    description: 'Keepalives and DISCONNECT keep the active views symmetric.',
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
    maxSeeds: 150,
    foundBy: ['symmetry'],
  },
  {
    name: 'never-probe-lost-peers',
    description: 'Lost peers are probed, because nothing else merges two overlays after a partition heals.',
    edits: [
      { file: `${folder}/hyparview/repair`, find: 'if (membership.probeIn > 0) return;', replace: 'return;' },
    ],
    nodes: 5,
    maxSeeds: 150,
    foundBy: ['connectivity'],
  },
  {
    name: 'ask-the-same-contacts-again',
    description: 'A node without neighbours tries each contact only once per repair interval.',
    edits: [
      {
        file: `${folder}/hyparview/repair`,
        find: 'tried.push(contact);',
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 60,
    foundBy: ['bounded-connect-attempts'],
  },
  {
    name: 'refuse-all-low-priority-requests',
    description: 'An active view with free space accepts a request of any priority (HyParView).',
    edits: [
      {
        file: neighbours,
        find: 'isInActiveView(membership, from) || membership.active.length < options.activeViewMax;',
        replace: 'isInActiveView(membership, from);',
      },
    ],
    nodes: 5,
    maxSeeds: 150,
    foundBy: ['connectivity'],
  },
  {
    name: 'allow-two-neighbours',
    description:
      'Active views hold at least three neighbours. With two, the overlay can split into separate rings.',
    edits: [
      {
        file: `${folder}/options`,
        find: 'activeViewMax: { defaultValue: 5, min: 3',
        replace: 'activeViewMax: { defaultValue: 2, min: 2',
      },
    ],
    nodes: 5,
    maxSeeds: 60,
    foundBy: ['connectivity'],
  },
];

/** Deliberate bugs (mutants) in gossip broadcast, which the simulator must detect. */
export const gossipMutants: MutantList = { protocol: 'gossip', mutants: [...messages, ...tree, ...overlay] };
