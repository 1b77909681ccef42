import { expect, it } from 'vitest';
import { withFallback } from './translation.js';

const english = {
  title: 'Election',
  hints: ['Count the votes.', 'Reset the timer.'],
  roles: { leader: 'leader', follower: 'follower' },
  term: (term: number) => `term ${term}`,
};

it('returns the English table if there is no translation', () => {
  expect(withFallback(english, undefined)).toBe(english);
});

it('uses the English text for the keys that a translation omits, at any depth', () => {
  const text = withFallback(english, { roles: { leader: 'chef' }, term: (term) => `mandat ${term}` });
  expect(text.title).toBe('Election');
  expect(text.roles).toEqual({ leader: 'chef', follower: 'follower' });
  expect(text.term(3)).toBe('mandat 3');
  expect(english.roles.leader).toBe('leader');
});

it('adds no English text to a shorter list or an empty string', () => {
  const translation = { title: '', hints: ['Comptez les voix.'] };
  expect(withFallback(english, translation)).toEqual({ ...english, ...translation });
});
