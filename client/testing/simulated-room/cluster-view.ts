import { expect } from 'vitest';
import { applyEventsToRunViews, type RunViews } from '../../src/cluster/state/view-state/reduce-runs.js';
import type { ViewState } from '../../src/cluster/state/view-state/state.js';
import { getProtocolView } from '../../src/protocols/registry.js';
import type { VirtualTab } from './virtual-tab.js';

/**
 * Builds the cluster view's state from a tab's trace events as they arrive. Returns a function that reads the
 * current state.
 */
export function observeViewState(tab: VirtualTab): () => ViewState {
  let views: RunViews = new Map();
  const draw = (): void => {
    const events = tab.quorate.trace(drawn);
    drawn = tab.quorate.status().traceCursor;
    const nowMs = tab.room.page.wallMs();
    const { run, protocol } = tab.quorate.status();
    const runs = new Map(run === null || protocol === null ? [] : [[run, getProtocolView(protocol).trace]]);
    const nodeClocks = tab.room.trace.store.readClocks();
    for (const event of events)
      views = applyEventsToRunViews(runs, views, { events: [event], nowMs, nodeClocks, down: [] });
  };
  let drawn = 0;
  tab.room.trace.buffer.on(draw);
  draw();
  return () =>
    views.get(tab.quorate.status().run ?? '')?.view ?? expect.fail('there is no view for the current run');
}

/**
 * Extracts the parts of a view state that do not depend on when the events were received, so that two views
 * can be compared.
 */
export const toComparableViewState = ({ nodes, deliveries, tallies, eventLog }: ViewState) => ({
  nodes: [...nodes.values()]
    .map(({ id, incarnation, nodeState, observation, digest }) => ({
      id,
      incarnation,
      nodeState,
      observation,
      digest,
    }))
    .sort((a, b) => (a.id < b.id ? -1 : 1)),
  deliveries,
  tallies: new Map([...tallies].sort()),
  // The view may merge near-simultaneous events or commits into one line, so expand them before comparing.
  eventLog: eventLog
    .flatMap(({ node, code, data, count }) => {
      const { first, last, term } = data;
      if (code === 'note:committed')
        return Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) =>
          [node, code, term, Number(first) + i].join(' '),
        );
      return (
        data['nodes'] === undefined ? Array<string>(count).fill(node) : String(data['nodes']).split(' ')
      ).map((each) => JSON.stringify([each, code, { ...data, nodes: each }]));
    })
    .sort(),
});

/**
 * Returns a tab's safety report without the number of log comparisons. Those use state events, and a page that
 * catches up receives keyframes in place of the older ones.
 */
export function readComparableSafety({ quorate }: VirtualTab): unknown {
  const report = quorate.safety();
  const invariants = report?.invariants.map((each) =>
    ['append-only', 'log-matching', 'leader-complete'].includes(each.kind)
      ? { ...each, checked: null }
      : each,
  );
  return { ...report, invariants };
}
