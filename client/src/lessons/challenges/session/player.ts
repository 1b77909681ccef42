import { loadPreference, savePreference } from '../../../preferences.js';
import { normaliseStudentName } from '../index.js';

/** The local storage key for the student's name in challenges. */
const nameKey = 'quorate.playground.name';

export function loadPlayerName(): string {
  return loadPreference(nameKey) ?? '';
}

/** Normalises and stores the student's name, and returns it. An empty name clears the stored value. */
export function savePlayerName(typed: string): string {
  const name = normaliseStudentName(typed);
  savePreference(nameKey, name === '' ? null : name);
  return name;
}
