import { signal } from '@preact/signals';
import { loadPreference, savePreference } from '../preferences.js';

export type Theme = 'dark' | 'light';

/** The colours for drawing on a canvas, read from the style sheet's custom properties. */
export type Palette = {
  readonly epochs: readonly string[];
  readonly muted: string;
  readonly faint: string;
  readonly fault: string;
};

const storageKey = 'quorate.theme';
/** Number of epoch colours in `tokens.css`. */
const epochColourCount = 21;

export const theme = signal<Theme>(initialTheme());

let cached: { readonly of: Theme; readonly palette: Palette } | null = null;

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

/** Returns the palette of the current theme. */
export function getCurrentPalette(): Palette {
  const of = theme.peek();
  if (cached?.of === of) return cached.palette;
  const style = getComputedStyle(document.documentElement);
  const colour = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const found: Palette = {
    epochs: Array.from({ length: epochColourCount }, (_, i) => colour(`epoch-${i}`)),
    muted: colour('muted'),
    faint: colour('faint'),
    fault: colour('fault'),
  };
  cached = { of, palette: found };
  return found;
}

/**
 * Returns the canvas colour for a 1-based epoch colour index (see `epochColourIndex`). Index 0 yields a
 * neutral colour.
 */
export function epochColour(colours: Palette, tint: number): string {
  return tint < 1 ? colours.faint : (colours.epochs[(tint - 1) % epochColourCount] ?? colours.faint);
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
