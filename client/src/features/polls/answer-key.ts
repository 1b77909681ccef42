import type { PollInput } from '../../api/types.js';
import { loadPreference, savePreference } from '../../preferences.js';

/* A prepared poll's correct choice stays in the teacher's browser until it is revealed, and survives a reload. */

const storageKey = 'quorate.correctChoice';

function formatRecord({ about, choices }: PollInput, choice: number | null): string {
  return JSON.stringify([about, choices, choice]);
}

/** Stores the index of the correct choice of the poll that this tab is about to open, or null if it has none. */
export function saveCorrectChoice(poll: PollInput, choice: number | null): void {
  savePreference(storageKey, formatRecord(poll, choice));
}

/** Returns the index of the correct choice of a poll that this tab opened, or null if it has none. */
export function findCorrectChoice(poll: PollInput): number | null {
  if (poll.topic === 'warm-up') return poll.choices.indexOf(poll.about[0] ?? '');
  const stored = loadPreference(storageKey);
  return [...poll.choices.keys()].find((choice) => formatRecord(poll, choice) === stored) ?? null;
}
