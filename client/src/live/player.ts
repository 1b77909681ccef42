import { recall, remember } from '../choices.js';
import { nameOf } from '../exercises/index.js';

/** Under this key the browser keeps the name of whoever plays alone here. */
const nameKey = 'quorate.alone.name';

export function playerName(): string {
  return recall(nameKey) ?? '';
}

/** Answers with the name as answers and addresses have it; empty: of nobody. */
export function rememberPlayer(typed: string): string {
  const name = nameOf(typed);
  remember(nameKey, name === '' ? null : name);
  return name;
}
