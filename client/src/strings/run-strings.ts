import { computed } from '@preact/signals';
import { en, type Strings } from './en.js';
import { koreanStringsBundle } from './language.js';
import { type RunStrings, runScreensEn } from './run.en.js';

/**
 * The common UI text plus the text for the screens of a run. Import it only from those screens, so that it
 * stays out of the bundle that is needed to join a room.
 */
export const runStrings = computed<Strings & RunStrings>(() =>
  koreanStringsBundle.value === null
    ? { ...en, ...runScreensEn }
    : { ...koreanStringsBundle.value.ko, ...koreanStringsBundle.value.runScreensKo },
);
