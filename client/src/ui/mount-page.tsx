import './styles/tokens.css';
import './styles/base.css';
import './styles/text.css';
import './styles/layout.css';
import './styles/controls.css';
import { type ComponentChildren, render } from 'preact';
import { useEffect } from 'preact/hooks';
import { language, languageError, restoreLanguage } from './text/language.js';
import { followForcedColours } from './theme.js';

/**
 * Renders a page in the user's theme and language. It waits for the language to load, so that English never
 * flashes first.
 */
export function mountPage(page: ComponentChildren, element: Element): void {
  followForcedColours();
  void restoreLanguage().then(() =>
    render(
      <>
        <LanguageStatus />
        {page}
      </>,
      element,
    ),
  );
}

/** Loads the web fonts, which would add 50% to a phone's initial download if they were bundled with the page. */
export function loadFonts(): void {
  import('./fonts.js').catch((cause: unknown) => console.warn('The fonts could not be loaded:', cause));
}

/** Keeps the document's `lang` attribute up to date, and shows an error if a language failed to load. */
function LanguageStatus() {
  useEffect(() => {
    document.documentElement.lang = language.value;
  }, [language.value]);
  if (languageError.value === null) return null;
  return (
    <p class="error page-error" role="alert">
      {languageError.value}
    </p>
  );
}

/** Returns the element into which every HTML file renders its page. */
export function getAppElement(): HTMLElement {
  const element = document.getElementById('app');
  if (element === null) throw new Error('the page has no #app element');
  return element;
}
