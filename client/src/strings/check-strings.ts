import { computed } from '@preact/signals';
import { networkCheckEn } from './check.en.js';
import { networkCheckKo } from './check.ko.js';
import { language } from './language.js';

/** The text of the network check page in the current language. No other page loads it. */
export const networkCheckStrings = /* @__PURE__ */ computed(() => (language.value === 'ko' ? networkCheckKo : networkCheckEn));
