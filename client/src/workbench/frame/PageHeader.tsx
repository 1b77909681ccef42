import type { ComponentChildren } from 'preact';
import { LanguageAndThemeButtons } from './PreferenceButtons.js';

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
