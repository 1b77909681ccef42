import { expect, test } from 'vitest';
import type { TimelineEvent } from '../timeline/timeline-events.js';
import { addEventLogItem, type EventLogRules } from './event-log.js';
import { emptyViewState, type ViewState } from './state.js';

const code = 'note:epoch-promised';
const rules: EventLogRules = { mergeRules: { [code]: { kind: 'reports', keys: [] } } };

test.each<TimelineEvent>([
  { kind: 'cut', links: [], atMs: 500, seenMs: 500 },
  { kind: 'restarted', node: 'jun', atMs: 500, seenMs: 500 },
])('does not merge the reports of different nodes across a $kind event', (change) => {
  const empty = emptyViewState(null);
  let state: ViewState = { ...empty, narration: { ...empty.narration, events: [change] } };
  for (const [node, atMs] of Object.entries({ ada: 100, minji: 120, jun: 600, omar: 620 }))
    state = addEventLogItem(rules, state, { code, node, atMs, epoch: 0, data: { nodes: node } });
  expect(state.eventLog.map(({ atMs, data }) => [atMs, data['nodes']])).toEqual([
    [100, 'ada minji'],
    [600, 'jun omar'],
  ]);
});
