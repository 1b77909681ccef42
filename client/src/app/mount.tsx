import '../screens/styles/index.css';
import { render } from 'preact';
import type { App } from '../screens/app.js';
import { installKeyboardShortcuts } from '../screens/keyboard-shortcuts.js';
import { mountPage } from '../ui/mount-page.js';
import { Root } from './Root.js';
import { getOrCreateScreen } from './screens.js';

/** Renders an app into an element, restoring its previous UI state. Returns a function that unmounts it. */
export function mountApp(app: App, element: Element): () => void {
  const screen = getOrCreateScreen(app);
  // Install the shortcuts before rendering, because an effect would miss keys pressed before the first frame.
  const removeShortcuts = installKeyboardShortcuts(screen);
  mountPage(<Root screen={screen} />, element);
  return () => {
    removeShortcuts();
    render(null, element);
  };
}
