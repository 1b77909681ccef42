import { expect, test } from 'vitest';
import { summarizeViolation } from './describe-violation.js';

test('a violation’s summary says what happened, or else quotes the invariant’s name', () => {
  const summarize = (invariant: string) => summarizeViolation({}, { invariant, description: '' });
  expect(summarize('fresh-reads')).toBe('A stale read occurred.');
  expect(summarize('no-gaps')).toBe('The invariant “No gaps” is violated.');
  expect(summarize('constructor')).toBe('The invariant “Constructor” is violated.');
});
