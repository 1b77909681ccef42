import { expect, it } from 'vitest';
import { emptyNarration } from '../narration/narration-state.js';
import { findFreeCorner, findLatestAuthor } from './client-placement.js';
import { layOutRing } from './ring-layout.js';

it('finds the author of the newest command, even if an older one is still uncommitted', () => {
  const entry = { index: 1, epoch: 1, text: 'tea', request: '1/1' };
  const committed = new Map([[1, { ...entry, author: 'jun', seenMs: 20 }]]);
  const uncommitted = new Map([['1', { ...entry, author: 'ada', seenMs: 10 }]]);
  expect(findLatestAuthor({ ...emptyNarration, committed, uncommitted })).toBe('jun');
  expect(findLatestAuthor({ ...emptyNarration, uncommitted })).toBe('ada');
});

it('places a client only in a corner that no node or label occupies', () => {
  expect(findFreeCorner(layOutRing(5, 700, 500, 16), 70, 48)).toMatchObject({ left: 0, top: 0 });
  expect(findFreeCorner(layOutRing(4, 300, 250, 16), 70, 48)).toBeUndefined();
});
