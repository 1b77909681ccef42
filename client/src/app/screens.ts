import { signal } from '@preact/signals';
import type { App } from '../screens/app.js';
import type { TraceReducers } from '../screens/reducers.js';
import { Screen } from '../screens/screen.js';

/** The functions that turn trace events into view state, or null until their lazy chunk has loaded. */
export const loadedReducers = signal<TraceReducers | null>(null);

const screens = new WeakMap<App, Screen>();

/** Returns the `Screen` of an app, creating it on first use. */
export function getOrCreateScreen(app: App): Screen {
  const screen = screens.get(app) ?? new Screen(app, loadedReducers);
  screens.set(app, screen);
  return screen;
}
