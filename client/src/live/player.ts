import { recall, remember } from '../choices.js';
import { nameOf } from '../exercises/index.js';

/** The local storage key for the student's name in challenges. */
const nameKey = 'quorate.alone.name';

export function playerName(): string {
  return recall(nameKey) ?? '';
}

/** Normalises and stores the student's name, and returns it. An empty name clears the stored value. */
export function rememberPlayer(typed: string): string {
  const name = nameOf(typed);
  remember(nameKey, name === '' ? null : name);
  return name;
}
