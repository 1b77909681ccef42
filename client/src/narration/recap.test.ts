import { expect, test } from 'vitest';
import { emptyNarration } from './empty-narration.js';
import { recapForLateJoiner } from './recap.js';
import type { TimelineEvent } from './timeline-events.js';

test('includes only events from before the user joined in the recap', () => {
  const events: readonly TimelineEvent[] = [
    { kind: 'proposes', atMs: 0, seenMs: 1_000, node: 'n1', epoch: 1, value: 'pizza', isBound: false },
    { kind: 'chosen', atMs: 0, seenMs: 20_000, node: 'n1', epoch: 1, value: 'pizza' },
  ];
  const narration = { ...emptyNarration, events };
  expect(recapForLateJoiner(narration, 10_000)).toEqual([]);
  expect(recapForLateJoiner(narration, 20_000)).toEqual(events);
});
