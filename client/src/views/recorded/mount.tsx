import '../styles/index.css';
import '../styles/run.css';
import { effect } from '@preact/signals';
import { render } from 'preact';
import { restoreLanguage } from '../../strings/index.js';
import { installKeyboardShortcuts } from '../keyboard-shortcuts.js';
import { loadRunScreens } from '../RunScreen.js';
import { enableRedaction } from '../redaction/redact.js';
import { applyTheme, theme } from '../theme.js';
import { RecordedPage, type RecordingLoader } from './RecordedPage.js';

/** Renders the recording viewer into an element. */
export function mountRecordingViewer(runs: RecordingLoader, element: Element): void {
  applyTheme(theme.peek());
  import('../fonts.js').catch((cause: unknown) => console.warn('The fonts could not be loaded:', cause));
  effect(() => {
    const screen = runs.screen.value;
    enableRedaction(screen.app.room);
    loadRunScreens(screen.app.room);
    return installKeyboardShortcuts(screen);
  });
  const show = (): void => render(<RecordedPage runs={runs} />, element);
  restoreLanguage().then(show, (cause: unknown) => {
    console.warn(cause);
    show();
  });
}
