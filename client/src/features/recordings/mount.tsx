import '../../screens/styles/index.css';
import '../../screens/styles/run.css';
import { effect } from '@preact/signals';
import { loadRunScreens } from '../../app/RunScreen.js';
import { installKeyboardShortcuts } from '../../screens/keyboard-shortcuts.js';
import { loadFonts, mountPage } from '../../ui/mount-page.js';
import { enableRedaction } from '../../ui/redaction/redact.js';
import { RecordedPage, type RecordingLoader } from './RecordedPage.js';

/** Renders the recording viewer into an element. */
export function mountRecordingViewer(runs: RecordingLoader, element: Element): void {
  loadFonts();
  effect(() => {
    const screen = runs.screen.value;
    enableRedaction(screen.app.room);
    loadRunScreens(screen.app.room);
    return installKeyboardShortcuts(screen);
  });
  mountPage(<RecordedPage runs={runs} />, element);
}
