import { useEffect } from 'preact/hooks';
import { LanguageAndThemeButtons } from '../../../screens/frame/PreferenceButtons.js';
import { loadFonts, mountPage } from '../../../ui/mount-page.js';
import type { HostNetworkCheck, PhoneNetworkCheck } from '../index.js';
import { NetworkCheckHostPage } from './NetworkCheckHostPage.js';
import { NetworkCheckPhonePage } from './NetworkCheckPhonePage.js';
import { NetworkCheckStartPage } from './NetworkCheckStartPage.js';
import { networkCheckText } from './text.js';
import './network-check.css';

export type NetworkCheckPage =
  | { readonly page: 'start' }
  | { readonly page: 'host'; readonly check: HostNetworkCheck }
  | { readonly page: 'phone'; readonly check: PhoneNetworkCheck };

/** Renders the network check into an element. */
export function mountNetworkCheck(shown: NetworkCheckPage, element: Element): void {
  loadFonts();
  mountPage(<Frame shown={shown} />, element);
}

function Frame({ shown }: { readonly shown: NetworkCheckPage }) {
  const { title } = networkCheckText.value;
  useEffect(() => {
    document.title = `Quorate: ${title}`;
  }, [title]);
  return (
    <>
      <header class="bar check-bar">
        <a class="brand" href="../">
          Quorate
        </a>
        <span class="muted">{title}</span>
        <span class="space" />
        <div class="preferences">
          <LanguageAndThemeButtons />
        </div>
      </header>
      {shown.page === 'start' && <NetworkCheckStartPage />}
      {shown.page === 'host' && <NetworkCheckHostPage check={shown.check} />}
      {shown.page === 'phone' && <NetworkCheckPhonePage check={shown.check} />}
    </>
  );
}
