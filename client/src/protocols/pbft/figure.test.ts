import type { Observation, SequenceNumberProgress } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import { newNodeView } from '../../cluster/state/view-state/reduce.js';
import { emptyViewState, type ViewState } from '../../cluster/state/view-state/state.js';
import { findBlockingSequenceNumber } from './figure.js';

/**
 * Builds a view state from each PBFT replica's last executed sequence number and its batch digest at sequence
 * number 7.
 */
function view(replicas: Readonly<Record<string, readonly [executed: number, batch: string]>>): ViewState {
  const shown: readonly SequenceNumberProgress[] = [];
  const slots = (executed: number) => ({ low: 0, high: 256, executed, last: 9, quorum: 3, shown });
  const all = Object.entries(replicas);
  const node = (id: string, executed: number) =>
    [
      id,
      { ...newNodeView(id, 1), observation: { slots: slots(executed) } as unknown as Observation },
    ] as const;
  return {
    ...emptyViewState('r'),
    nodes: new Map(all.map(([id, [executed]]) => node(id, executed))),
    batches: new Map(all.map(([id, [, batch]]) => [id, new Map([[7, batch]])])),
  };
}
const nodes = ['a', 'b', 'c', 'd'];

test('reports a replica with a conflicting batch as blocked once the others have executed that sequence number', () => {
  const before = view({ a: [6, 'x'], b: [6, 'x'], c: [6, 'y'], d: [6, 'x'] });
  expect(findBlockingSequenceNumber(before, nodes, 'c')).toBeNull();
  const after = view({ a: [9, 'x'], b: [9, 'x'], c: [6, 'y'], d: [9, 'x'] });
  expect(nodes.map((id) => findBlockingSequenceNumber(after, nodes, id))).toEqual([null, null, 7, null]);
});

test('does not report a lagging replica as blocked if it has the same batch as the others', () => {
  const late = view({ a: [9, 'x'], b: [9, 'x'], c: [6, 'x'], d: [9, 'x'] });
  expect(findBlockingSequenceNumber(late, nodes, 'c')).toBeNull();
});
