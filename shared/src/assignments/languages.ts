import * as en from './text.js';
import * as ko from './text.ko.js';

export type AssignmentsText = typeof en;

/** The text of the harness and of all assignments, by language code. */
export const assignmentsText = { en, ko } satisfies Record<string, AssignmentsText>;

export type AssignmentLanguage = keyof typeof assignmentsText;
