import type { TabInfo } from '../../api/types.js';
import { strings } from '../../strings/index.js';

/** Returns a tab's display name. Spectators have no name and get a generic label. */
export function tabName(tab: TabInfo): string {
  return tab.watching ? strings.value.common.watcher : tab.name;
}

/** Formats a tab's browser and device for display: `Chrome/phone` becomes `Chrome, phone`. */
export function formatBrowserName(tab: Pick<TabInfo, 'browser'>): string {
  const [brand = '', device = ''] = tab.browser.split('/');
  const { devices, otherBrowser } = strings.value;
  const words = [brand === 'other' ? otherBrowser : brand, devices[device] ?? device];
  return words.filter((word) => word !== '').join(', ');
}
