import type { MutantList } from './mutant.js';

/** The mutants of the failure detector, each of which breaks one of its rules. */
export const detectorMutants: MutantList = {
  protocol: 'detector',
  mutants: [
    {
      name: 'forget-incarnation-on-restart',
      description: 'After a restart, a node uses an incarnation number above all its earlier ones.',
      edits: [
        {
          file: 'protocols/src/detector/incarnation',
          find: 'reserve(step, nextCounterValue(limit));',
          replace: 'reserve(step, 1);',
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['incarnation-rises'],
    },
    {
      name: 'use-incarnation-before-durable',
      description: 'A node uses an incarnation number only after reserving it on disk.',
      edits: [
        {
          file: 'protocols/src/detector/detector',
          find: "if (event.type === 'start') recoverIncarnation(current, event.disk);",
          replace:
            "if (event.type === 'start') { recoverIncarnation(current, event.disk); state.incarnation.current = state.incarnation.writing.wanted; startProbing(current); }",
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['incarnation-needs-disk'],
    },
    {
      name: 'older-suspicion-overrides',
      description: 'A suspicion at an older incarnation number never overrides a newer status (SWIM 4.2).',
      edits: [
        {
          file: 'protocols/src/detector/members',
          find: 'if (update.incarnation !== known.incarnation) return update.incarnation > known.incarnation;',
          replace:
            "if (update.incarnation !== known.incarnation && update.status === 'alive') return update.incarnation > known.incarnation;",
        },
      ],
      nodes: 5,
      maxSeeds: 20,
      foundBy: ['status-monotonic'],
    },
    {
      name: 'never-recover-confirmed-node',
      description: 'A node that is confirmed as failed can return with a higher incarnation number.',
      edits: [
        {
          file: 'protocols/src/detector/members',
          find: 'return update.incarnation > known.incarnation;',
          replace: "return known.status !== 'confirmed' && update.incarnation > known.incarnation;",
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['accuracy'],
    },
    {
      name: 'accused-does-not-refute',
      description: 'A running node refutes a suspicion with a higher incarnation number (SWIM 4.2).',
      edits: [
        {
          file: 'protocols/src/detector/incarnation',
          find: 'if (to <= incarnation.current) return;',
          replace: 'if (to >= 0) return;',
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['accuracy'],
    },
    {
      name: 'raise-the-incarnation-of-others',
      description: 'Only a node itself raises its incarnation number (SWIM 4.2).',
      edits: [
        {
          file: 'protocols/src/detector/suspicion',
          find: "applyMemberUpdate(step, { node, status: 'suspect', incarnation }, true)",
          replace: "applyMemberUpdate(step, { node, status: 'suspect', incarnation: incarnation + 1 }, true)",
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['incarnation-is-own'],
    },
    {
      name: 'suspect-without-helpers',
      description: 'A node is probed indirectly before it is suspected (SWIM 3.1).',
      edits: [
        {
          file: 'protocols/src/detector/suspicion',
          find: 'return isRefused || now >= probe.startedAt + state.options.indirectTimeoutMs;',
          replace: 'return true;',
        },
      ],
      nodes: 5,
      maxSeeds: 20,
      foundBy: ['helpers-before-suspicion'],
    },
    {
      name: 'suspect-after-first-helper-failure',
      description: 'An indirect probe ends early only if all helpers report failure.',
      edits: [
        {
          file: 'protocols/src/detector/suspicion',
          find: 'const isRefused = probe.asked.every((helper) => probe.refused.includes(helper));',
          replace: 'const isRefused = probe.asked.length === 0 || probe.refused.length > 0;',
        },
      ],
      nodes: 5,
      maxSeeds: 20,
      foundBy: ['helpers-before-suspicion'],
    },
    {
      name: 'count-slept-time',
      description: 'Time for which a node was paused does not count as its peers’ silence.',
      edits: [
        {
          file: 'protocols/src/detector/awake-time',
          find: 'if (now <= latest) return now;',
          replace: 'return now;',
        },
      ],
      nodes: 3,
      maxSeeds: 30,
      foundBy: ['silence-before-suspicion'],
    },
    {
      name: 'suspect-at-the-lower-threshold',
      description: 'A node is suspected only when phi reaches the suspect threshold (Hayashibara 4).',
      edits: [
        {
          file: 'protocols/src/detector/state',
          find: 'suspectDeviations: deviationsForPhi(options.suspectPhiTenths)',
          replace: 'suspectDeviations: deviationsForPhi(options.probePhiTenths)',
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['silence-before-suspicion'],
    },
    {
      name: 'confirm-without-waiting',
      description: 'A suspicion is confirmed only after the time allowed for refuting it (SWIM 4.2).',
      edits: [
        {
          file: 'protocols/src/detector/suspicion',
          find: 'const isOver = step.now >= confirmAt(state, member);',
          replace: 'const isOver = true;',
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['refutation-has-time'],
    },
    {
      name: 'trust-reported-suspicion',
      description: 'Another node’s suspicion is indicated only if the suspect is also silent locally.',
      edits: [
        {
          file: 'protocols/src/detector/members',
          find: "if (status !== 'suspect' || isOwnSuspicion) return status !== 'alive';",
          replace: "if (node !== '') return status !== 'alive';",
        },
      ],
      nodes: 5,
      maxSeeds: 20,
      foundBy: ['reported-suspicion-needs-silence'],
    },
    {
      name: 'piggyback-updates-forever',
      description: 'An update is piggybacked on a limited number of messages (SWIM 4.1).',
      edits: [{ file: 'protocols/src/detector/step', find: 'member.toSend -= 1;', replace: '' }],
      nodes: 5,
      maxSeeds: 20,
      foundBy: ['bounded-dissemination'],
    },
    {
      name: 'omit-suspicion-from-messages',
      description: 'Every message to a suspected node carries the suspicion until the node refutes it.',
      edits: [
        {
          file: 'protocols/src/detector/step',
          find: 'suspectedIncarnation: suspectedIncarnation(state.members[to]),',
          replace: 'suspectedIncarnation: null,',
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['accuracy'],
    },
    {
      name: 'watch-all-nodes',
      description: 'The number of watched nodes stays within its limit.',
      edits: [
        {
          file: 'protocols/src/detector/monitoring',
          find: 'while (Object.keys(watches).length < options.watchedMax) {',
          replace: 'while (true) {',
        },
      ],
      nodes: 5,
      maxSeeds: 20,
      foundBy: ['within-limits'],
    },
    {
      name: 'keep-all-intervals',
      description: 'The sampling window keeps only the newest intervals (Hayashibara 5.1).',
      edits: [
        {
          file: 'protocols/src/detector/phi',
          find: 'if (intervals.length > options.windowSize) intervals.shift();',
          replace: '',
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['within-limits'],
    },
    {
      name: 'repeat-suspect-indication',
      description: 'A suspicion is indicated once.',
      edits: [
        {
          file: 'protocols/src/detector/members',
          find: 'if (isSuspected === member.isSuspected) return;',
          replace: 'if (!isSuspected && !member.isSuspected) return;',
        },
      ],
      nodes: 3,
      maxSeeds: 20,
      foundBy: ['indications-alternate'],
    },
    {
      name: 'reset-confirmed-to-suspect',
      description: 'A confirmed failure remains until the node refutes it. Another report does not reset it.',
      edits: [
        {
          file: 'protocols/src/detector/members',
          find: "return update.status === 'suspect' && known.status === 'alive';",
          replace: "return update.status === 'suspect' && known.status !== 'suspect';",
        },
      ],
      nodes: 5,
      maxSeeds: 20,
      foundBy: ['status-monotonic'],
    },
  ],
};
