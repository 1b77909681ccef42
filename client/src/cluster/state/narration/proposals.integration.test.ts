// @module-tag seeded

import type { Observation } from '@quorate/protocols/core';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import type { TraceEvent } from '@quorate/runtime/trace';
import { faultKinds, findSimulatedProtocol, runSeedSimulation } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { createNodeTable } from '../../../../testing/api-fixtures.js';
import { computePbftPrepareProgress } from '../../../protocols/pbft/narration.js';
import { protocolViews } from '../../../protocols/registry.js';
import { applyTraceEvent } from './narration.js';
import { emptyNarration, type Narration } from './narration-state.js';
import { addProposal, hasEquivocated } from './proposals.js';

type Event = Extract<TraceEvent, { readonly type: 'proposed' }>;

const proposed = (node: string, sequence: number, digest: string, ...values: readonly string[]): Event => ({
  type: 'proposed',
  node,
  sequence,
  digest,
  epoch: 0,
  entries: values.map((value) => [value === 'tea' ? 'kim' : 'oto', `put /lunch ${value}`, '1/1'] as const),
  incarnation: 1,
  seq: 1,
  count: 1,
  run: 'r',
  instance: 'server',
  clock: 1,
  atMs: 0,
  wallMs: 0,
});

function showsEquivocation(events: readonly Event[]): boolean {
  const proposals = events.reduce(
    (before, event) => addProposal(before, event.node, event, 0),
    emptyNarration.proposals,
  );
  return hasEquivocated(proposals, 0, 'ada');
}

test('detects equivocation by finding two replicas that received different proposals for one sequence number', () => {
  const same = [
    proposed('ada', 1, 'a', 'tea'),
    proposed('jun', 1, 'a', 'tea'),
    proposed('lea', 1, 'a', 'tea'),
  ];
  expect(showsEquivocation(same)).toBe(false);
  const first = [
    ...same,
    proposed('ada', 2, 'b', 'tea'),
    proposed('lea', 2, 'n'),
    proposed('jun', 2, 'b', 'tea'),
  ];
  expect(showsEquivocation(first)).toBe(true);
});

test('does not treat the primary’s own copy of a proposal as evidence of equivocation', () => {
  expect(showsEquivocation([proposed('ada', 1, 'a', 'tea'), proposed('jun', 1, 'b', 'pizza')])).toBe(false);
});

test('the PREPARE count shown for a pending command is the lowest that any replica has collected', () => {
  const withProposals = ['ada', 'jun', 'lea'].reduce<Narration>(
    (narration, node) =>
      applyTraceEvent(
        protocolViews.pbft.trace,
        narration,
        proposed(node, 3, node === 'lea' ? 'b' : 'a', 'tea'),
        {
          atMs: 0,
          seenMs: 0,
        },
      ),
    emptyNarration,
  );
  const at = (executed: number) => {
    const state = (digest: string, prepares: number) =>
      ({ slots: { executed, shown: [{ sequence: 3, digest, prepares }] } }) as unknown as Observation;
    const nodeTable = createNodeTable({ ada: state('a', 2), jun: state('a', 3), lea: state('b', 1) });
    return { ...withProposals, nodeTable };
  };
  expect(computePbftPrepareProgress(at(2))).toMatchObject([{ command: { text: 'tea' }, votes: 2 }]);
  expect(computePbftPrepareProgress(at(3))).toEqual([]);
});

test('attributes equivocation only to the Byzantine node, under every kind of fault', () => {
  const protocol = findSimulatedProtocol('pbft');
  if (protocol === null) throw new Error('The simulator has no protocol named pbft.');
  const [byzantineNode, strategies] = ['node1', ['equivocating']] as const;
  const faults = new Set(faultKinds);
  let equivocations = 0;
  for (const seed of listSeeds([1], 100)) {
    let narration: Narration = emptyNarration;
    const onTrace = (events: readonly TraceEvent[]): void => {
      for (const event of events)
        narration = applyTraceEvent(protocolViews.pbft.trace, narration, event, {
          atMs: event.atMs,
          seenMs: event.atMs,
        });
    };
    const byzantineNodes = new Map([[byzantineNode, { strategies, plan: seed, colluders: [byzantineNode] }]]);
    runSeedSimulation({ protocol, nodes: 4, seed, steps: 1_500, faults, byzantineNodes, onTrace });
    for (const event of narration.events) {
      if (event.kind !== 'equivocation') continue;
      equivocations += 1;
      expect(event.node, `seed ${seed}`).toBe(byzantineNode);
    }
  }
  if (!isSweep) expect(equivocations).toBeGreaterThan(0);
});
