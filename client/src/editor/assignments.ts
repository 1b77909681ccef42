import { computed } from '@preact/signals';
import { assignmentsText, listAssignments, toAssignmentLanguage } from '@quorate/grader/assignments';
import { language } from '../ui/text/language.js';

/** The language in which the page shows the assignments. */
export const assignmentLanguage = computed(() => toAssignmentLanguage(language.value));

export const assignments = computed(() => listAssignments(assignmentLanguage.value));

export const harnessText = computed(() => assignmentsText[assignmentLanguage.value].harness);

/** Converts line endings as CodeMirror does, so that a source equals the editor's copy of it. */
export function normaliseLineEndings(source: string): string {
  return source.replace(/\r\n?/g, '\n');
}

/**
 * The reference solutions are data in the page's HTML, and never part of a script. This lets the server remove them from
 * a finished build (signaling-server/src/solutions.ts).
 */
const findElement = () => document.getElementById('solutions');

/** Returns an assignment's reference solution, or null if it has none here. It works only on the editor's page. */
export function readSolution(assignment: string): string | null {
  return new Map<string, string>(JSON.parse(findElement()?.textContent ?? '[]')).get(assignment) ?? null;
}
