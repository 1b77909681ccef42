// @module-tag seeded

import { isLeader, type NodeId, type Observation } from '@quorate/protocols/core';
import { listProtocolNames } from '@quorate/protocols/manifest';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { expect, test } from 'vitest';
import { checkNarrationInSimulations } from '../../testing/narration/simulated.js';
import { getNodeAppearance, type NodeAppearance } from '../cluster/state/membership/member.js';
import { applyEventsToViewState } from '../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../cluster/state/view-state/state.js';
import { isDown } from '../room/observation/nodes/node-table.js';
import { getProtocolView } from './registry.js';

test.each(
  (['log', 'decision', 'broadcast'] as const)
    .flatMap((kind) => listProtocolNames(kind))
    .filter((name) => isFull || name === 'raft'),
)('%s: each node’s appearance, and each reported crash and restart, matches the simulated nodes', (name) => {
  const seen = new Set<string>();
  for (const seed of listSeeds(name === 'raft' ? [1, 22] : [1], 25)) {
    let view = emptyViewState(null);
    let ledEpoch = 0;
    checkNarrationInSimulations(name, [seed], ({ events, when, recent }) => {
      const actual = [...(recent.at(-1)?.nodes ?? [])];
      for (const [id, state] of actual)
        if (state !== null && isLeader(id, state)) ledEpoch = Math.max(ledEpoch, state.epoch);
      const down = actual.flatMap(([id, state]) => (state === null ? id : []));
      const batch = { run: null, events, nowMs: when.atMs, down, hasSharedClock: true };
      view = applyEventsToViewState(getProtocolView(name).trace, view, batch);
      for (const id of view.nodes.keys()) {
        const look = getNodeAppearance(view.narration.nodeTable, id, false);
        seen.add(look);
        if (!recent.some(({ nodes }) => isTrue(look, id, nodes.get(id) ?? null, ledEpoch)))
          expect.fail(`Seed ${seed}, ${when.atMs} ms: ${id} is wrongly shown as ${look}.`);
      }
      for (const [id, known] of view.narration.nodeTable)
        if (isDown(known) && !recent.some(({ nodes }) => nodes.get(id) === null))
          expect.fail(`Seed ${seed}, ${when.atMs} ms: ${id} is wrongly reported as crashed.`);
    });
  }
  if (isSweep || name !== 'raft') return;
  for (const look of ['leader', 'stale-leader', 'candidate', 'crashed']) expect(seen).toContain(look);
});

/** `ledEpoch` is the highest epoch in which a node has really been the leader. */
function isTrue(look: NodeAppearance, id: NodeId, state: Observation | null, ledEpoch: number): boolean {
  if (look === 'unknown') return true;
  if (state === null) return look === 'crashed' || look === 'stopped';
  if (isLeader(id, state)) return look === (state.epoch < ledEpoch ? 'stale-leader' : 'leader');
  return look === (state.votes === undefined ? 'running' : 'candidate');
}
