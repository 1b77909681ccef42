import { signal } from '@preact/signals';
import { followPreference, loadPreference, savePreference } from '../preferences.js';

const storageKey = 'quorate.passed';
const load = () => loadPreference(storageKey)?.split(' ') ?? [];
const passed = signal(load());
followPreference(storageKey, () => {
  passed.value = load();
});

/**
 * Returns whether the user's code has ever passed a stage's tests in this browser. It is
 * reactive: a component that calls it re-renders when the result changes.
 */
export function hasPassed(assignment: string, stage: string): boolean {
  return passed.value.includes(`${assignment}/${stage}`);
}

export function markPassed(assignment: string, stage: string): void {
  passed.value = [...new Set([...load(), `${assignment}/${stage}`])];
  savePreference(storageKey, passed.value.join(' '));
}

export function countShownHints(assignment: string): number {
  return Number(loadPreference(`quorate.hints.${assignment}`)) || 0;
}

/** Records that the hint after the first `shown` is visible. Returns the new count, which another tab may have raised. */
export function showNextHint(assignment: string, shown: number): number {
  const count = Math.max(shown + 1, countShownHints(assignment));
  savePreference(`quorate.hints.${assignment}`, String(count));
  return count;
}
