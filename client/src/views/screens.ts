import { signal } from '@preact/signals';
import type { App } from './app.js';
import type { Reducers } from './reducers.js';
import { Screen } from './screen.js';

/** The trace reducers, or null until the chunk with the run screens has loaded. */
export const loadedReducers = signal<Reducers | null>(null);

const screens = new WeakMap<App, Screen>();

/** Returns the `Screen` of an app, creating it on first use. */
export function screenOf(app: App): Screen {
  const screen = screens.get(app) ?? new Screen(app, loadedReducers);
  screens.set(app, screen);
  return screen;
}
