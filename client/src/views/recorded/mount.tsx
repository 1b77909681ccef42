import '../styles/index.css';
import '../styles/run.css';
import { effect } from '@preact/signals';
import { render } from 'preact';
import { restoreLanguage } from '../../strings/index.js';
import { coverIn } from '../cover/written.js';
import { listenForKeys } from '../keys.js';
import { loadRunScreens } from '../RunScreen.js';
import { applyTheme, theme } from '../theme.js';
import { RecordedPage, type RecordedRuns } from './RecordedPage.js';

/** Renders the recording viewer into an element. */
export function mountRecorded(runs: RecordedRuns, element: Element): void {
  applyTheme(theme.peek());
  import('../fonts.js').catch((cause: unknown) => console.warn('The fonts could not be loaded:', cause));
  effect(() => {
    const screen = runs.screen.value;
    coverIn(screen.app.room);
    loadRunScreens(screen.app.room);
    return listenForKeys(screen);
  });
  const show = (): void => render(<RecordedPage runs={runs} />, element);
  restoreLanguage().then(show, (cause: unknown) => {
    console.warn(cause);
    show();
  });
}
