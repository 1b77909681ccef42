import { expect, test } from 'vitest';
import type { Moment } from './moments.js';
import { noStory } from './no-story.js';
import { soFar } from './so-far.js';

test('includes only events from before the user joined in the recap', () => {
  const moments: readonly Moment[] = [
    { kind: 'proposes', atMs: 0, seenMs: 1_000, node: 'n1', reign: 1, value: 'pizza', isBound: false },
    { kind: 'chosen', atMs: 0, seenMs: 20_000, node: 'n1', reign: 1, value: 'pizza' },
  ];
  const story = { ...noStory, moments };
  expect(soFar(story, 10_000)).toEqual([]);
  expect(soFar(story, 20_000)).toEqual(moments);
});
