import type { Mutant, MutantList } from '../mutant.js';

const server = 'protocols/src/best-effort/best-effort';

const mutants: readonly Mutant[] = [
  {
    name: 'forget-what-was-delivered',
    description: 'A duplicate is acknowledged again but not delivered again (algorithm 2.2).',
    edits: [
      {
        file: server,
        find: 'if (!addSequenceNumber(origin.received, sequence)) return;',
        replace: 'addSequenceNumber(origin.received, sequence);',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['no-duplication'],
  },
  {
    name: 'send-only-once',
    description: 'A message that is not acknowledged in time is retransmitted (algorithm 2.1).',
    edits: [
      {
        file: server,
        find: 'if (sentAtMs === null || step.now - sentAtMs >= options.retransmitMs)',
        replace: 'if (sentAtMs === null)',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['validity'],
  },
  {
    name: 'reuse-incarnation',
    description: 'A restarted origin uses a higher incarnation number, so that broadcast ids are not reused.',
    edits: [
      {
        file: server,
        find: 'state.incarnation = readIncarnation(event.disk) + 1;',
        replace: 'state.incarnation = Math.max(1, readIncarnation(event.disk));',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['new-incarnation', 'integrity'],
  },
  {
    name: 'use-the-incarnation-before-durable',
    description: 'An incarnation number is on disk before a broadcast id uses it.',
    edits: [
      {
        file: server,
        find: '} else if (state.isIncarnationDurable) {',
        replace: '} else if (state.incarnation > 0) {',
      },
    ],
    nodes: 3,
    maxSeeds: 200,
    foundBy: ['new-incarnation', 'integrity'],
  },
  {
    name: 'skip-gaps-below-received',
    description: 'A receiver skips only the sequence numbers below the sender’s base.',
    edits: [
      {
        file: server,
        find: 'else addSequenceNumbersUpTo(origin.received, base - 1);',
        replace: 'else addSequenceNumbersUpTo(origin.received, sequence - 1);',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['validity'],
  },
  {
    name: 'drop-pending-on-disconnect',
    description: 'No message is lost when a link closes and reopens (module 2.3, reliable delivery).',
    edits: [
      {
        file: server,
        find: 'if (peer !== undefined) peer.isUp = false;',
        replace: 'if (peer !== undefined) { peer.isUp = false; peer.pending.splice(0); }',
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['validity'],
  },
  {
    name: 'name-the-wrong-incarnation',
    description: 'A delivery carries the id that its origin assigned.',
    edits: [
      {
        file: server,
        find: "output: { type: 'delivery', origin: from, originIncarnation, sequence, payload },",
        replace:
          "output: { type: 'delivery', origin: from, originIncarnation: originIncarnation + 1, sequence, payload },",
      },
    ],
    nodes: 3,
    maxSeeds: 20,
    foundBy: ['integrity'],
  },
];

/** Deliberate bugs (mutants) in best-effort broadcast and its links, which the simulator must detect. */
export const bestEffortMutants: MutantList = { protocol: 'best-effort', mutants };
