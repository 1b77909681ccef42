import { computed } from '@preact/signals';
import { language } from './language.js';
import { networkCheckEn } from './network-check.en.js';
import { networkCheckKo } from './network-check.ko.js';

/** The text of the network check page in the current language. No other page loads it. */
export const networkCheckStrings = /* @__PURE__ */ computed(() =>
  language.value === 'ko' ? networkCheckKo : networkCheckEn,
);
