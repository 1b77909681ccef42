import { signal } from '@preact/signals';
import { loadPreference, savePreference } from '../preferences.js';

/** A part of the course that a learner can complete. */
export type CourseItem = `${'lesson' | 'challenge' | 'quiz'}:${string}`;

const storageKey = 'quorate.completed';
const completed = signal(loadCompleted());

/**
 * Returns whether the item has been completed in this browser. It is reactive: a component that calls it
 * re-renders when the result changes.
 */
export function isCompleted(item: CourseItem): boolean {
  return completed.value.includes(item);
}

/** Returns the items in the order in which they were first completed. It reads a signal. */
export function listCompleted(): readonly string[] {
  return completed.value;
}

export function markCompleted(item: CourseItem): void {
  savePreference(storageKey, [...new Set([...loadCompleted(), item])].join(' '));
  reloadProgress();
}

/** Reads the stored progress again, because another page may have changed it. */
export function reloadProgress(): void {
  completed.value = loadCompleted();
}

function loadCompleted(): readonly string[] {
  return loadPreference(storageKey)?.split(' ') ?? [];
}
