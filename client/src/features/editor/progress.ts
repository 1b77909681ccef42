import { signal } from '@preact/signals';
import { loadPreference, savePreference } from '../../preferences.js';

const storageKey = 'quorate.passed';
const load = () => loadPreference(storageKey)?.split(' ') ?? [];
const passed = signal(load());

/**
 * Returns whether the user's code for a starter file has ever passed all tests in this browser. It is
 * reactive: a component that calls it re-renders when the result changes.
 */
export function hasPassed(assignment: string, starter: string): boolean {
  return passed.value.includes(`${assignment}/${starter}`);
}

export function markPassed(assignment: string, starter: string): void {
  passed.value = [...new Set([...load(), `${assignment}/${starter}`])];
  savePreference(storageKey, passed.value.join(' '));
}
