import { expect, test } from 'vitest';
import {
  observeViewState,
  readComparableSafety,
  toComparableViewState,
} from '../../../../testing/simulated-room/cluster-view.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { ViewState } from '../../../cluster/state/view-state/state.js';

/** Returns the text of each committed command, in log order. */
function committedTexts({ narration }: ViewState): readonly string[] {
  return [...narration.committed.values()].sort((a, b) => a.index - b.index).map(({ text }) => text);
}

test('a cluster view opened late in a long run reaches the same state from under half of the events', async () => {
  const sim = createSimulatedRoom(5, 3);
  const { host, tabs } = sim;
  const [always, late] = [sim.tab(3), sim.tab(4)];
  always.room.trace.setScope('run');
  const view = observeViewState(always);
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: tabs.slice(0, 3).map(({ id }) => id) }));
  for (let value = 0; value < 600; value += 1) {
    await sim.waitFor(always.quorate.submit({ op: 'put', path: '/a', value }));
    sim.advance(100);
  }
  late.room.trace.setScope('run');
  const lateView = observeViewState(late);
  await sim.waitFor(host.quorate.pause());
  sim.advance(3_000);
  const known = (view: ViewState) => [toComparableViewState(view).nodes, committedTexts(view)];
  expect(known(lateView())).toEqual(known(view()));
  expect(readComparableSafety(late)).toEqual(readComparableSafety(always));
  expect(late.quorate.safety()?.missing).toBe(0);
  expect(late.room.trace.buffer.totalCount).toBeLessThan(always.room.trace.buffer.totalCount / 2);
});
