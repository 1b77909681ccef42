import { maxObservationDetailLength, OptionsError, truncateText } from '@quorate/protocols/core';
import * as v from 'valibot';
import {
  type Assignment,
  type AssignmentLanguage,
  assignmentsText,
  type Format,
  findAssignment,
  formatValue,
  type Violation,
} from '../assignments/index.js';
import { programLimits, type Tagged, taggedSchema } from '../sdk/index.js';

export const languages = Object.keys(assignmentsText) as readonly AssignmentLanguage[];

export function requireAssignment(id: string, language: AssignmentLanguage = 'en'): Assignment {
  const assignment = findAssignment(id, language);
  if (assignment === null) throw new OptionsError(`there is no assignment ${id}`);
  return assignment;
}

const jsonSchema = v.pipe(
  v.string(),
  v.maxLength(programLimits.valueLength),
  v.parseJson(),
  taggedSchema,
  // A number such as 1e999 parses as Infinity, but reaches the program as null.
  v.transform((value): Tagged => JSON.parse(JSON.stringify(value))),
);

/** Parses untrusted JSON text. Returns null unless it is within the limits and has one of these formats. */
export function parseTagged(formats: readonly Format[], json: unknown): Tagged | null {
  const parsed = v.safeParse(jsonSchema, json, { abortEarly: true });
  return parsed.success && formats.some((format) => v.is(format, parsed.output)) ? parsed.output : null;
}

/** Returns a copy of a well-formed value without the fields, at any depth, that its format does not define. */
export function omitExtraFields(formats: readonly Format[], value: Tagged): Tagged {
  return v.parse(v.union(formats), value);
}

const maxSummaryLength = 200;

/** Formats a program's output compactly. For example, `{ type: 'leader', term: 3 }` becomes `leader(3)`. */
export function summariseOutput(value: unknown): string {
  if (typeof value !== 'object' || value === null || !('type' in value) || typeof value.type !== 'string')
    return formatValue(value);
  const { type, ...fields } = value;
  return truncateText(`${type}(${Object.values(fields).map(summariseOutput).join(', ')})`, maxSummaryLength);
}

/** Writes a field of a program's state. A long array, such as a log, is reduced to its last item and that item's index. */
export function summariseField(value: unknown): string {
  const text = formatValue(value, maxSummaryLength);
  if (!Array.isArray(value) || value.length < 2 || text.length < maxSummaryLength) return text;
  return `[…, ${value.length - 1}: ${formatValue(value.at(-1), maxSummaryLength)}]`;
}

/** Shortens text to the length that a field of a trace event may have. */
export function truncateTraceField(text: string): string {
  return truncateText(text, maxObservationDetailLength);
}

/**
 * Describes a problem in every language, because the tabs that display it may each use another. The result has the
 * fields `title.en`, `explanation.en` and so on, and `line`. It is null if there is no problem.
 */
export function describeProblem(
  find: (language: AssignmentLanguage) => Omit<Violation, 'nodes'> | null | undefined,
): Record<string, string | number | null> | null {
  const fields = languages.flatMap((language) => {
    const problem = find(language);
    if (!problem) return [];
    return [
      [`title.${language}`, problem.title],
      [`explanation.${language}`, truncateTraceField(problem.explanation)],
      ['line', problem.line ?? null],
    ];
  });
  return fields.length === 0 ? null : Object.fromEntries(fields);
}
