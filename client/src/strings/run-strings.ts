import { computed } from '@preact/signals';
import { defineText } from '../ui/text/language.js';
import { runScreensEn } from './run.en.js';
import { strings } from './text.js';

const runText = defineText('run', runScreensEn);

/**
 * The common UI text plus the text for the screens of a run. Import it only from those screens, so that it
 * stays out of the bundle that is needed to join a room.
 */
export const runStrings = computed(() => ({ ...strings.value, ...runText.value }));
