import { computed } from '@preact/signals';
import { assignmentsText } from '@quorate/shared/assignments';
import { language } from '../../../ui/text/language.js';
import { en } from './en.js';
import { ko } from './ko.js';

/** The editor's text. With `defineText`, every other page would download its translations. */
export const editorText = computed(() => ({ en, ko })[language.value]);

export const harnessText = computed(() => assignmentsText[language.value].harness);
