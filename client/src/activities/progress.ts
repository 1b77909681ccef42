import { signal } from '@preact/signals';
import * as v from 'valibot';
import { followPreference, loadPreference, savePreference } from '../preferences.js';

/** A part of the course that a learner can complete. */
export type CourseItem = `${'lesson' | 'quiz' | 'lab'}:${string}`;

const bookmarkSchema = v.object({
  lesson: v.string(),
  step: v.pipe(v.number(), v.safeInteger()),
  choices: v.record(v.string(), v.string()),
});
const storedBookmarksSchema = v.pipe(v.string(), v.parseJson(), v.array(bookmarkSchema));

/** The learner's latest position in a lesson: the step, from 1, and the predictions made so far. */
export type Bookmark = Readonly<v.InferOutput<typeof bookmarkSchema>>;

const completedKey = 'quorate.completed';
const bookmarksKey = 'quorate.bookmarks';
const completed = signal(loadCompleted());
const bookmarks = signal(loadBookmarks());
for (const key of [completedKey, bookmarksKey]) followPreference(key, reloadProgress);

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
  savePreference(completedKey, [...new Set([...loadCompleted(), item])].join(' '));
  reloadProgress();
}

/** Returns one bookmark for each lesson that the learner has begun, with the most recent last. It reads a signal. */
export function listBookmarks(): readonly Bookmark[] {
  return bookmarks.value;
}

export function saveBookmark(bookmark: Bookmark): void {
  const others = loadBookmarks().filter(({ lesson }) => lesson !== bookmark.lesson);
  savePreference(bookmarksKey, JSON.stringify([...others, bookmark]));
  reloadProgress();
}

/** Deletes all completions and bookmarks in this browser. */
export function resetProgress(): void {
  savePreference(completedKey, null);
  savePreference(bookmarksKey, null);
  reloadProgress();
}

/** Reads the stored progress again, because another page may have changed it. */
export function reloadProgress(): void {
  completed.value = loadCompleted();
  bookmarks.value = loadBookmarks();
}

function loadCompleted(): readonly string[] {
  return loadPreference(completedKey)?.split(' ') ?? [];
}

function loadBookmarks(): readonly Bookmark[] {
  const stored = v.safeParse(storedBookmarksSchema, loadPreference(bookmarksKey));
  return stored.success ? stored.output : [];
}
