import { computed } from '@preact/signals';
import { assignmentsText, toAssignmentLanguage } from '@quorate/grader/assignments';
import { language } from '../ui/text/language.js';

/** The language in which the page shows the assignments. */
export const assignmentLanguage = computed(() => toAssignmentLanguage(language.value));

export const harnessText = computed(() => assignmentsText[assignmentLanguage.value].harness);
