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
    const stores = runs.stores.value;
    enableRedaction(() => stores.viewStore.past.finished.value?.source.hiddenWords);
    loadRunScreens(null);
    return installKeyboardShortcuts(stores);
  });
  mountPage(<RecordedPage runs={runs} />, element);
}
