import type { Mutant, MutantList } from '../mutant.js';

const folder = 'protocols/src/reliable';
const delivery = `${folder}/delivery`;
const links = `${folder}/links`;

/** Mutants that send or deliver before the disk write has completed, or lose state in a restart. */
const durability: readonly Mutant[] = [
  {
    name: 'send-before-durable',
    description: 'A broadcast is on disk before it is sent.',
    edits: [
      {
        file: links,
        find: 'peer.cursor < state.durableIndex',
        replace: 'peer.cursor < state.offset + state.entries.length',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'acknowledge-before-durable',
    description:
      'A message is acknowledged only once it is on disk, because peers then stop sending it and count this copy.',
    edits: [
      {
        file: `${folder}/store`,
        find: 'origin.writing.push(message.sequence);',
        replace: 'addSequenceNumber(origin.have, message.sequence);',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['durable-before-send'],
  },
  {
    name: 'indicate-before-durable',
    description: 'A uniform delivery is on disk before it is indicated (algorithm 3.8, logged delivery).',
    edits: [
      {
        file: delivery,
        find: "appendEntry(step, { kind: 'delivered', origin: name, sequence });",
        replace:
          "appendEntry(step, { kind: 'delivered', origin: name, sequence }); deliver(step, origin, origin.messages[sequence]);",
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['delivery-needs-disk'],
  },
  {
    name: 'forget-deliveries-on-restart',
    description: 'A message delivered before a crash is not delivered again after it (no duplication).',
    edits: [
      {
        file: `${folder}/reliable`,
        find: 'recoverFromDisk(state, event.disk); return onStart(step);',
        replace: `recoverFromDisk(state, event.disk); onStart(step);
          if (state.options.uniform) for (const { delivered } of Object.values(state.origins)) { delivered.upTo = 0; delivered.ahead = []; }
          return;`,
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['no-duplication'],
  },
  {
    name: 'reuse-incarnation',
    description: 'A restarted origin uses a higher incarnation number.',
    edits: [
      {
        file: `${folder}/reliable`,
        find: 'state.incarnation += 1;',
        replace: 'state.incarnation = Math.max(1, state.incarnation);',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['new-incarnation'],
  },
  {
    name: 'reset-sequence-on-restart',
    description: 'A restarted origin continues numbering after its last broadcast on disk.',
    edits: [
      {
        file: `${folder}/recovery`,
        find: 'state.lastSequence = own.have.upTo;',
        replace: 'state.lastSequence = 0;',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['agreement', 'uniform-agreement', 'validity', 'fifo-order', 'node-assertion', 'progress'],
  },
];

/** Mutants of retransmission, relaying and anti-entropy. */
const relaying: readonly Mutant[] = [
  {
    name: 'relay-nothing',
    description: 'Every node relays the messages of a suspected origin (algorithm 3.2).',
    edits: [
      {
        file: links,
        find: 'origin === state.self || isSuspected(state, origin)',
        replace: 'origin === state.self',
      },
    ],
    nodes: 5,
    maxSeeds: 200,
    foundBy: ['agreement', 'uniform-agreement'],
  },
  {
    name: 'send-only-once',
    description: 'A message that is not acknowledged in time is retransmitted (algorithm 2.1).',
    edits: [{ file: links, find: 'now - sent.sentAtMs < waitMs', replace: 'now >= 0' }],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['agreement', 'uniform-agreement', 'validity', 'progress'],
  },
  {
    name: 'leave-digests-unanswered',
    description: 'A digest that asks for a reply is answered.',
    edits: [
      {
        file: `${folder}/anti-entropy`,
        find: 'if (asks) sendDigest(step, from, false);',
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['agreement', 'uniform-agreement', 'validity', 'progress'],
  },
  {
    name: 'never-report-dropped-messages',
    description: 'A peer that lacks dropped messages is notified that they will not arrive.',
    edits: [
      {
        file: `${folder}/anti-entropy`,
        find: "if (holdings.length > 0) send(step, to, { type: 'dropped', holdings });",
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['agreement', 'uniform-agreement', 'validity', 'progress'],
  },
];

/** Mutants that break the rules for when a node may deliver a message. */
const deliveries: readonly Mutant[] = [
  {
    name: 'accept-duplicates',
    description: 'A duplicate is acknowledged again but not delivered again (no duplication).',
    edits: [
      {
        file: delivery,
        find: 'if (hasSequenceNumber(origin.have, sequence) || origin.writing.includes(sequence)) return true;',
        replace: 'if (origin.writing.includes(sequence)) return true;',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['no-duplication'],
  },
  {
    name: 'deliver-without-a-majority',
    description: 'A uniform delivery waits until a majority has the message on disk (algorithm 3.5).',
    edits: [
      { file: delivery, find: 'holders.length >= majority(voters.length)', replace: 'holders.length >= 1' },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['delivery-needs-majority'],
  },
  {
    name: 'count-one-vote-short',
    description: 'A majority is more than half of the voters (algorithm 3.5).',
    edits: [
      {
        file: delivery,
        find: 'holders.length >= majority(voters.length)',
        replace: 'holders.length >= majority(voters.length) - 1',
      },
    ],
    nodes: 5,
    maxSeeds: 20,
    foundBy: ['delivery-needs-majority'],
  },
  {
    name: 'ignore-fifo-order',
    description: 'With FIFO order, a message waits for the earlier ones (algorithm 3.12).',
    edits: [
      { file: delivery, find: 'if (!state.options.fifo) {', replace: 'if (state.voters.length > 0) {' },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['fifo-order'],
  },
  {
    name: 'drop-undelivered-messages',
    description: 'The store drops only delivered messages.',
    edits: [
      {
        file: `${folder}/store`,
        find: 'if (index > state.durableIndex || !canDrop(state, getLogEntry(state, index))) break;',
        replace: 'if (index > state.durableIndex) break;',
      },
    ],
    nodes: 3,
    maxSeeds: 40,
    foundBy: ['node-assertion', 'uniform-agreement', 'validity'],
  },
];

/** Deliberate bugs (mutants) in reliable broadcast, which the simulator must detect. */
export const reliableMutants: MutantList = {
  protocol: 'reliable',
  mutants: [...durability, ...relaying, ...deliveries],
};
