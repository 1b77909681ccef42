import { expect } from 'vitest';
import { type RunViews, reduceRuns } from '../../views/model/reduce-runs.js';
import type { ViewState } from '../../views/model/state.js';
import type { VirtualTab } from '../virtual-tab.js';

/** What a Stage shows that draws a tab's events one by one, as they come. */
export function stageOf(tab: VirtualTab): () => ViewState {
  let views: RunViews = new Map();
  const draw = (): void => {
    const events = tab.quorate.trace(drawn);
    drawn = tab.quorate.status().traced;
    const nowMs = tab.room.page.wallMs();
    const { run } = tab.quorate.status();
    for (const event of events)
      views = reduceRuns(views, { on: run === null ? [] : [run], events: [event], nowMs, down: [] });
  };
  let drawn = 0;
  tab.room.trace.telemetry.on(draw);
  draw();
  return () => views.get(tab.quorate.status().run ?? '') ?? expect.fail('nothing is shown');
}

/** All that does not depend on when it was read. */
export const shown = ({ nodes, stores, deliveries, tallies, happened }: ViewState) => ({
  nodes: [...nodes.values()]
    .map(({ id, life, lab, observation, digest }) => ({ id, life, lab, observation, digest }))
    .sort((a, b) => (a.id < b.id ? -1 : 1)),
  stores,
  deliveries,
  tallies: new Map([...tallies].sort()),
  // What several did at about the same time may stand in one line, or in several; and so may entries that were committed.
  happened: happened
    .flatMap(({ node, code, data }) => {
      const { first, last, term } = data;
      if (code === 'note:committed')
        return Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) =>
          [node, code, term, Number(first) + i].join(' '),
        );
      return String(data['nodes'] ?? node)
        .split(' ')
        .map((each) => JSON.stringify([each, code, { ...data, nodes: each }]));
    })
    .sort(),
});
