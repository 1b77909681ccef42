import { signal } from '@preact/signals';
import { recall, remember } from '../choices.js';

export type Theme = 'dark' | 'light';

/** The colours for drawing on a canvas, read from the style sheet's custom properties. */
export type Palette = {
  readonly reigns: readonly string[];
  readonly ground: string;
  readonly panel: string;
  readonly line: string;
  readonly ink: string;
  readonly muted: string;
  readonly faint: string;
  readonly onReign: string;
  readonly fault: string;
};

const storageKey = 'quorate.theme';
/**
 * Number of epoch colours. The first seven are in the initial style sheet, and the rest load with the run
 * screens.
 */
const reignColours = 21;

export const theme = signal<Theme>(initialTheme());

let read: { readonly of: Theme; readonly palette: Palette } | null = null;

/** Applies a theme and persists the choice. */
export function setTheme(next: Theme): void {
  remember(storageKey, next);
  applyTheme(next);
}

/** Applies a theme without persisting it. */
export function applyTheme(next: Theme): void {
  document.documentElement.dataset['theme'] = next;
  theme.value = next;
}

/** Returns the palette of the current theme. */
export function palette(): Palette {
  const of = theme.peek();
  if (read?.of === of && read.palette.reigns.at(-1) !== '') return read.palette;
  const style = getComputedStyle(document.documentElement);
  const colour = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const found: Palette = {
    reigns: Array.from({ length: reignColours }, (_, i) => colour(`reign-${i}`)),
    ground: colour('ground'),
    panel: colour('panel'),
    line: colour('line'),
    ink: colour('ink'),
    muted: colour('muted'),
    faint: colour('faint'),
    onReign: colour('on-reign'),
    fault: colour('fault'),
  };
  read = { of, palette: found };
  return found;
}

/**
 * Returns the canvas colour for a 1-based epoch colour index (see `epochColourIndex`). Index 0 yields a
 * neutral colour.
 */
export function reignColour(colours: Palette, tint: number): string {
  return tint < 1 ? colours.faint : (colours.reigns[(tint - 1) % reignColours] ?? colours.faint);
}

/** Returns the CSS `var()` expression for a 1-based epoch colour index. */
export function reignVar(tint: number): string {
  return tint < 1 ? 'var(--faint)' : `var(--reign-${(tint - 1) % reignColours})`;
}

function initialTheme(): Theme {
  const kept = recall(storageKey);
  if (kept === 'dark' || kept === 'light') return kept;
  if (typeof matchMedia === 'undefined') return 'dark';
  return matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark';
}
