import '../../screens/styles/index.css';
import '../../screens/styles/run.css';
import { effect } from '@preact/signals';
import { render } from 'preact';
import { loadRunScreens } from '../../app/RunScreen.js';
import { installKeyboardShortcuts } from '../../screens/keyboard-shortcuts.js';
import { enableRedaction } from '../../screens/redaction/redact.js';
import { restoreLanguage } from '../../strings/index.js';
import { applyTheme, theme } from '../../ui/theme.js';
import { RecordedPage, type RecordingLoader } from './RecordedPage.js';

/** Renders the recording viewer into an element. */
export function mountRecordingViewer(runs: RecordingLoader, element: Element): void {
  applyTheme(theme.peek());
  import('../../ui/fonts.js').catch((cause: unknown) =>
    console.warn('The fonts could not be loaded:', cause),
  );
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
