import { expect, it } from 'vitest';
import { emptyViewState } from '../../model/view-state/state.js';
import { describeBatch } from './batch-label.js';

const empty = emptyViewState('run');
const batch = { digest: 'a41f09c2', isNull: false };

it('labels a batch with its commands in order', () => {
  const commands = ['tea', 'pizza'].map((text) => ({ author: 'ada', text, request: text }));
  const proposal = {
    sequence: 3,
    epoch: 0,
    digest: batch.digest,
    commands,
    acceptedBy: new Set(['jun']),
    seenMs: 0,
  };
  const narration = { ...empty.narration, proposals: new Map([['key', proposal]]) };
  expect(describeBatch({ ...empty, narration }, batch)).toBe('tea, pizza');
});

it('labels a batch with no traced proposal as “session”, or by its digest if trace events are missing', () => {
  expect(describeBatch(empty, batch)).toBe('session');
  const tallies = new Map([
    ['jun 1', { emitted: 9, received: 8, reports: 0, reportsReceived: 0, reportsLost: 0 }],
  ]);
  expect(describeBatch({ ...empty, tallies }, batch)).toBe('a41f');
});

it('labels a learned batch by its digest, because the replica traced no proposal for it', () => {
  expect(describeBatch(empty, { ...batch, isLearned: true })).toBe('a41f');
});
