import { expect, test } from 'vitest';
import { applyWrittenEntries } from './log-entries.js';
import { emptyNarration } from './narration-state.js';

test('limits the number of epochs stored for one log index, and keeps the latest', () => {
  const source = {
    run: 'run',
    node: 'a',
    instance: 'server',
    incarnation: 1,
    seq: 0,
    count: 1,
    clock: 0,
    atMs: 0,
    wallMs: 0,
  };
  let narration = emptyNarration;
  for (let epoch = 1; epoch <= 100; epoch++) {
    const event = { ...source, type: 'entryText', entries: [], internal: [[1, epoch, 'no-op']] } as const;
    narration = applyWrittenEntries({}, narration, event, { atMs: 0, seenMs: 0 });
  }
  const kinds = narration.internalEntries.get(1);
  expect(kinds?.size).toBe(16);
  expect(kinds?.get(100)).toBe('no-op');
});
