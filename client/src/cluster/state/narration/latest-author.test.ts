import { expect, it } from 'vitest';
import { findLatestAuthor } from './latest-author.js';
import { emptyNarration } from './narration-state.js';

it('finds which of the given nodes submitted the newest command', () => {
  const entry = { index: 1, epoch: 1, text: 'tea', request: '1/1' };
  const committed = new Map([[1, { ...entry, author: 'jun', seenMs: 20 }]]);
  const uncommitted = new Map([['1', { ...entry, author: 'ada', seenMs: 10 }]]);
  expect(findLatestAuthor({ ...emptyNarration, committed, uncommitted }, ['ada', 'jun'])).toBe('jun');
  expect(findLatestAuthor({ ...emptyNarration, committed, uncommitted }, ['ada'])).toBe('ada');
});
