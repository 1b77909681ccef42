import type { NodeId } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { emptyViewState, findCurrentLeader, type NodeView, type ViewState } from '../view-state/state.js';

function viewOf(
  ...nodes: readonly (readonly [id: NodeId, role: string, epoch: number, leader: NodeId | null])[]
): ViewState {
  const views = nodes.map(([id, role, epoch, leader]): [NodeId, NodeView] => [
    id,
    {
      id,
      incarnation: 1,
      nodeState: 'running',
      sinceMs: 0,
      observation: {
        role,
        epoch,
        leader,
        firstIndex: 1,
        lastIndex: 0,
        commitIndex: 0,
        appliedIndex: 0,
        logEpochs: [],
        detail: {},
      },
      digest: null,
      timers: {},
      leases: { held: [], granted: [] },
    },
  ]);
  return { ...emptyViewState('r'), nodes: new Map(views) };
}

test('finds the node that claims leadership in the highest epoch, whatever its role is called', () => {
  expect(findCurrentLeader(viewOf(['a', 'primary', 0, 'a'], ['b', 'backup', 0, 'a']))).toBe('a');
  expect(findCurrentLeader(viewOf(['a', 'leader', 1, 'a'], ['b', 'leader', 2, 'b']))).toBe('b');
  expect(findCurrentLeader(viewOf(['b', 'follower', 1, 'a']))).toBeNull();
  // The old leader in a minority does not know that the others have moved to a newer epoch.
  expect(findCurrentLeader(viewOf(['a', 'leader', 1, 'a'], ['b', 'follower', 2, 'c']))).toBeNull();
});

test('identifies a new leader from its followers before its own report arrives', () => {
  expect(findCurrentLeader(viewOf(['a', 'follower', 1, 'c'], ['b', 'follower', 2, 'a']))).toBe('a');
  // Here the node has reported that epoch itself and is not its leader.
  expect(findCurrentLeader(viewOf(['a', 'follower', 2, 'b'], ['b', 'follower', 2, 'a']))).toBeNull();
});

test('a later term without a leader does not replace the leader', () => {
  expect(findCurrentLeader(viewOf(['a', 'leader', 1, 'a'], ['b', 'candidate', 5, null]))).toBe('a');
});
