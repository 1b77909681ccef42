import { expect, test } from 'vitest';
import { emptyNarration } from '../narration/narration-state.js';
import { createRecapForLateJoiner } from './recap.js';
import type { TimelineEvent } from './timeline-events.js';

test('the summary shown to a user who joins late includes only events from before they joined', () => {
  const events: readonly TimelineEvent[] = [
    { kind: 'proposes', atMs: 0, seenMs: 1_000, node: 'n1', epoch: 1, value: 'pizza', isBound: false },
    { kind: 'chosen', atMs: 0, seenMs: 20_000, node: 'n1', epoch: 1, value: 'pizza' },
  ];
  const narration = { ...emptyNarration, events };
  expect(createRecapForLateJoiner(narration, 10_000)).toEqual([]);
  expect(createRecapForLateJoiner(narration, 20_000)).toEqual(events);
});
