import { computed } from '@preact/signals';
import { checkEn } from './check.en.js';
import { checkKo } from './check.ko.js';
import { language } from './language.js';

/** The text of the network check page in the current language. No other page loads it. */
export const checkStrings = /* @__PURE__ */ computed(() => (language.value === 'ko' ? checkKo : checkEn));
