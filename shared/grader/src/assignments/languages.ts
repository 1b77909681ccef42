import { withFallback } from '@quorate/runtime/util';
import * as en from './text.js';
import * as ko from './text.ko.js';

export type AssignmentsText = typeof en;

/**
 * The text of the harness and of all assignments, by language code. Every language is bundled, because a node
 * describes a problem for tabs that may each use another.
 */
export const assignmentsText = { en, ko: withFallback(en, ko satisfies AssignmentsText) };

export type AssignmentLanguage = keyof typeof assignmentsText;

/** Returns the language with this code if the assignments have a translation into it, and English otherwise. */
export function toAssignmentLanguage(code: string): AssignmentLanguage {
  return Object.hasOwn(assignmentsText, code) ? (code as AssignmentLanguage) : 'en';
}
