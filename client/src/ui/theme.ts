import { signal } from '@preact/signals';
import { loadPreference, savePreference } from '../preferences.js';

export type Theme = 'dark' | 'light';

const storageKey = 'quorate.theme';
/** Number of epoch colours in `tokens.css`. */
const epochColourCount = 21;

export const theme = signal<Theme>(initialTheme());

/** Applies a theme and persists the choice. */
export function setTheme(next: Theme): void {
  savePreference(storageKey, next);
  applyTheme(next);
}

/** Applies a theme without persisting it. */
export function applyTheme(next: Theme): void {
  document.documentElement.dataset['theme'] = next;
  theme.value = next;
}

/** Returns the CSS `var()` expression for a 1-based epoch colour index. */
export function getEpochColourCssVar(tint: number): string {
  return tint < 1 ? 'var(--faint)' : `var(--epoch-${(tint - 1) % epochColourCount})`;
}

function initialTheme(): Theme {
  const stored = loadPreference(storageKey);
  if (stored === 'dark' || stored === 'light') return stored;
  if (typeof matchMedia === 'undefined') return 'dark';
  return matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark';
}
