import '../styles/index.css';
import '../styles/check.css';
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { HostCheck, PhoneCheck } from '../../check/index.js';
import { checkStrings, language, restoreLanguage } from '../../strings/index.js';
import { LanguageAndTheme } from '../parts/TopBar.js';
import { applyTheme, theme } from '../theme.js';
import { Doors } from './Doors.js';
import { HostPage } from './HostPage.js';
import { PhonePage } from './PhonePage.js';

export type CheckPage =
  | { readonly page: 'doors' }
  | { readonly page: 'host'; readonly check: HostCheck }
  | { readonly page: 'phone'; readonly check: PhoneCheck };

/** Renders the network check into an element. */
export function mountCheck(shown: CheckPage, element: Element): void {
  applyTheme(theme.peek());
  import('../fonts.js').catch((cause: unknown) => console.warn('The fonts could not be loaded:', cause));
  const show = (): void => render(<Frame shown={shown} />, element);
  restoreLanguage().then(show, (cause: unknown) => {
    console.warn(cause);
    show();
  });
}

function Frame({ shown }: { readonly shown: CheckPage }) {
  const { title } = checkStrings.value;
  const [trouble, setTrouble] = useState<string | null>(null);
  useEffect(() => {
    document.documentElement.lang = language.value;
    document.title = `Quorate: ${title}`;
  }, [title]);
  const act = async (action: () => unknown): Promise<void> => {
    try {
      await action();
    } catch (cause) {
      setTrouble(cause instanceof Error ? cause.message : String(cause));
    }
  };
  return (
    <>
      <header class="bar check-bar">
        <a class="brand" href="../">
          Quorate
        </a>
        <span class="soft">{title}</span>
        <span class="space" />
        <div class="preferences">
          <LanguageAndTheme act={act} />
        </div>
      </header>
      {trouble !== null && (
        <p class="trouble notice" role="alert">
          {trouble}
        </p>
      )}
      {shown.page === 'doors' && <Doors />}
      {shown.page === 'host' && <HostPage check={shown.check} />}
      {shown.page === 'phone' && <PhonePage check={shown.check} />}
    </>
  );
}
