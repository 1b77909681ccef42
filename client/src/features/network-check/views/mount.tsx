import '../../../screens/styles/index.css';
import '../../../screens/styles/network-check.css';
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { LanguageAndThemeButtons } from '../../../screens/parts/TopBar.js';
import { language, networkCheckStrings, restoreLanguage } from '../../../strings/index.js';
import { applyTheme, theme } from '../../../ui/theme.js';
import type { HostNetworkCheck, PhoneNetworkCheck } from '../index.js';
import { NetworkCheckHostPage } from './NetworkCheckHostPage.js';
import { NetworkCheckPhonePage } from './NetworkCheckPhonePage.js';
import { NetworkCheckStartPage } from './NetworkCheckStartPage.js';

export type NetworkCheckPage =
  | { readonly page: 'start' }
  | { readonly page: 'host'; readonly check: HostNetworkCheck }
  | { readonly page: 'phone'; readonly check: PhoneNetworkCheck };

/** Renders the network check into an element. */
export function mountNetworkCheck(shown: NetworkCheckPage, element: Element): void {
  applyTheme(theme.peek());
  import('../../../ui/fonts.js').catch((cause: unknown) =>
    console.warn('The fonts could not be loaded:', cause),
  );
  const show = (): void => render(<Frame shown={shown} />, element);
  restoreLanguage().then(show, (cause: unknown) => {
    console.warn(cause);
    show();
  });
}

function Frame({ shown }: { readonly shown: NetworkCheckPage }) {
  const { title } = networkCheckStrings.value;
  const [error, setError] = useState<string | null>(null);
  useEffect(() => {
    document.documentElement.lang = language.value;
    document.title = `Quorate: ${title}`;
  }, [title]);
  const act = async (action: () => unknown): Promise<void> => {
    try {
      await action();
    } catch (cause) {
      setError(cause instanceof Error ? cause.message : String(cause));
    }
  };
  return (
    <>
      <header class="bar check-bar">
        <a class="brand" href="../">
          Quorate
        </a>
        <span class="muted">{title}</span>
        <span class="space" />
        <div class="preferences">
          <LanguageAndThemeButtons act={act} />
        </div>
      </header>
      {error !== null && (
        <p class="error notice" role="alert">
          {error}
        </p>
      )}
      {shown.page === 'start' && <NetworkCheckStartPage />}
      {shown.page === 'host' && <NetworkCheckHostPage check={shown.check} />}
      {shown.page === 'phone' && <NetworkCheckPhonePage check={shown.check} />}
    </>
  );
}
