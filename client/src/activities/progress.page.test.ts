import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { stubLocalStorage } from '../../testing/live/virtual-browser.js';
import { findResumePosition, suggestLesson } from '../app/contents/course-items.js';
import { findLesson } from '../course/curriculum.js';
import {
  listBookmarks,
  listCompleted,
  loadLabs,
  markCompleted,
  reloadProgress,
  resetProgress,
  saveBookmark,
  saveLab,
} from './progress.js';

const election = findLesson('leader-election') ?? expect.fail('the lesson is missing');
const stored = new Map<string, string>();
const suggest = () => suggestLesson(listCompleted(), listBookmarks())?.id;

beforeEach(() => {
  stored.clear();
  stubLocalStorage(stored);
  reloadProgress();
});
afterEach(() => vi.unstubAllGlobals());

it('resumes a lesson at its latest step, with the predictions made', () => {
  saveBookmark({ lesson: election.id, step: 2, choices: {} });
  saveBookmark({ lesson: 'gossip', step: 2, choices: {} });
  const latest = { lesson: election.id, step: 3, choices: { predict: 'tie' } };
  saveBookmark(latest);
  expect(findResumePosition(election, listBookmarks())).toEqual(latest);
  expect(suggest()).toBe(election.id);
});

it('suggests the next lesson after a finished one, rather than one that was left earlier', () => {
  saveBookmark({ lesson: 'gossip', step: 2, choices: {} });
  saveBookmark({ lesson: election.id, step: Object.keys(election.lesson.steps).length, choices: {} });
  markCompleted('lesson:leader-election');
  expect(findResumePosition(election, listBookmarks())).toBeUndefined();
  expect(suggest()).toBe('split-vote');
});

it('leaves nothing in storage after a reset', () => {
  saveBookmark({ lesson: election.id, step: 2, choices: {} });
  markCompleted('lesson:best-effort');
  resetProgress();
  expect([stored.size, suggest()]).toEqual([0, 'why-consensus']);
});

it.each(['{', 'null', '[{"lesson":"gossip","step":"2"}]'])('ignores the damaged bookmarks %s', (text) => {
  stored.set('quorate.bookmarks', text);
  reloadProgress();
  expect(listBookmarks()).toEqual([]);
});

it('discards lab results from before the rounds were reordered, and keeps new ones', () => {
  const saved = { round: 2, verdicts: ['committed'], answers: [] };
  stored.set('quorate.labs', JSON.stringify({ 'crash-raft': saved }));
  expect(loadLabs()).toEqual({});
  saveLab('recover-zab', saved);
  expect(loadLabs()).toEqual({ 'recover-zab': saved });
});
