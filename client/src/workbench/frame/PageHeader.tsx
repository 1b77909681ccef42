import type { ComponentChildren } from 'preact';
import { formatRoute } from '../../ui/platform/routes.js';
import { LanguageAndThemeButtons } from './PreferenceButtons.js';
import { topBarText } from './text.js';

/** The top bar of a page without a cluster. The children follow the brand. */
export function PageHeader({ children }: { readonly children: ComponentChildren }) {
  return (
    <header class="bar">
      <span class="brand">Quorate</span>
      {children}
      <span class="space" />
      <div class="preferences">
        <LanguageAndThemeButtons />
      </div>
    </header>
  );
}

/** The link from every screen of the standalone page back to its table of contents. */
export function ContentsLink() {
  return (
    <a class="button quiet" href={formatRoute('contents', {})}>
      <span aria-hidden="true">←</span> {topBarText.value.allLessons}
    </a>
  );
}

/** The link from the standalone page to the editor. */
export function EditorLink() {
  return (
    <a class="button quiet" href={formatRoute('editor', {})}>
      {topBarText.value.writeProtocol}
    </a>
  );
}
