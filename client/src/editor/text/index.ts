import { computed } from '@preact/signals';
import { assignmentsText } from '@quorate/shared/assignments';
import { language } from '../../ui/text/language.js';
import { en } from './en.js';
import { ko } from './ko.js';

/**
 * The editor's text in the current language. It does not use `defineText`, because every other page would
 * then download the editor's translations.
 */
export const editorText = computed(() => ({ en, ko })[language.value]);

export const harnessText = computed(() => assignmentsText[language.value].harness);
