import { signal } from '@preact/signals';
import * as v from 'valibot';
import { followPreference, loadPreference, savePreference } from '../preferences.js';

/** A part of the course that a learner can complete. */
export type CourseItem = `${'lesson' | 'summary' | 'quiz' | 'lab'}:${string}`;

const bookmarkSchema = v.object({
  lesson: v.string(),
  step: v.pipe(v.number(), v.safeInteger()),
  choices: v.record(v.string(), v.string()),
});
const storedBookmarksSchema = v.pipe(v.string(), v.parseJson(), v.array(bookmarkSchema));

/** The learner's latest position in a lesson: the step, from 1, and the predictions made so far. */
export type Bookmark = Readonly<v.InferOutput<typeof bookmarkSchema>>;

const savedLabSchema = v.object({
  round: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
  verdicts: v.array(v.nullable(v.string())),
  answers: v.array(v.object({ node: v.string(), question: v.string(), choice: v.string() })),
});
/** Results are stored by the position of their round, so this number must increase when a lab's rounds are reordered. */
const labsFormat = 2;
const storedLabsSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ format: v.literal(labsFormat), labs: v.record(v.string(), savedLabSchema) }),
);

/** The learner's round, results and predictions in a lab. The round after the last one is the summary. */
export type SavedLab = Readonly<v.InferOutput<typeof savedLabSchema>>;

const labsKey = 'quorate.labs';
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

export function loadLabs(): { readonly [id: string]: SavedLab } {
  const stored = v.safeParse(storedLabsSchema, loadPreference(labsKey));
  return stored.success ? stored.output.labs : {};
}

export function saveLab(id: string, saved: SavedLab): void {
  savePreference(labsKey, JSON.stringify({ format: labsFormat, labs: { ...loadLabs(), [id]: saved } }));
}

/** Deletes all completions, bookmarks and lab results in this browser. */
export function resetProgress(): void {
  savePreference(labsKey, null);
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
