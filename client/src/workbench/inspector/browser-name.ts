import { getOwn } from '@quorate/protocols/core';
import type { NodeInfo } from '../../api/types.js';
import { devicesText, linkText } from '../text.js';

/** Formats a tab's browser and device for display: `Chrome/phone` becomes `Chrome, phone`. */
export function formatBrowserName({ browser = '' }: Pick<NodeInfo, 'browser'>): string {
  const [brand = '', device = ''] = browser.split('/');
  const devices = devicesText.value;
  const { otherBrowser } = linkText.value;
  const words = [brand === 'other' ? otherBrowser : brand, getOwn(devices, device) ?? device];
  return words.filter((word) => word !== '').join(', ');
}
