import { signal } from '@preact/signals';
import { loadPreference, savePreference } from '../../preferences.js';

const storageKey = 'quorate.passed';
const load = () => loadPreference(storageKey)?.split(' ') ?? [];
const passed = signal(load());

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
