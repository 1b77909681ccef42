import { clipText } from '@quorate/protocols/core';
import * as v from 'valibot';

/** A mistake in a course's assignment file. It says nothing about the student's program. */
export class AssignmentError extends Error {
  override readonly name = 'AssignmentError';
  /** Untrusted text that describes the mistake. */
  readonly reason: string;

  constructor(
    fileName: string,
    reason: string,
    /** The line in the assignment file, counting from 1. */
    readonly line: number | null,
  ) {
    const clipped = removeControlCharacters(clipText(reason, 500));
    super(`The assignment has a mistake at ${fileName}${line === null ? '' : `:${line}`}: ${clipped}`);
    this.reason = clipped;
  }
}

/** Removes the characters with which text could control a terminal, or reorder the text around it. */
export function removeControlCharacters(text: string): string {
  return text.replaceAll(/(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu, '');
}

type Issue = v.BaseIssue<unknown>;

/** Describes an invalid value in words that need no knowledge of its schema. */
export function describeIssue(issue: Issue): string {
  const path = v.getDotPath(issue);
  if (path === null) return issue.message;
  if (issue.expected === 'never') return `\`${path}\` is not expected here.`;
  return issue.input === undefined ? `\`${path}\` is missing.` : `\`${path}\`: ${issue.message}`;
}

/** A property's name, or the id of an element of a list. */
export type Landmark = { readonly key: string } | { readonly id: string };

export function listLandmarks({ path }: Issue): Landmark[] {
  return (path ?? []).flatMap(({ key, value }): Landmark[] => {
    if (typeof key === 'string') return value === undefined ? [] : [{ key }];
    return v.is(v.object({ id: v.string() }), value) ? [{ id: value.id }] : [];
  });
}

/**
 * Returns the line at which a part of the definition is written. Values have no source position, so this searches the
 * text for each landmark in turn. For a computed value, the result is the line of an enclosing part.
 */
export function findLine(source: string, landmarks: readonly Landmark[]): number {
  // The starter code and comments may contain the same words.
  const code = source.replaceAll(
    /(['"`])(?:\\[\s\S]|(?!\1)[^\\])*\1?|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g,
    (token) => (/^['"]/.test(token) ? token : token.replaceAll(/./g, ' ')),
  );
  let offset = Math.max(0, code.indexOf('export default'));
  for (const landmark of landmarks) {
    const name = ('key' in landmark ? landmark.key : landmark.id).slice(0, 64).replaceAll(/\W/g, '.');
    const pattern = 'key' in landmark ? `\\b${name}['"]? ?[:(]` : `\\bid: ?['"]${name}['"]`;
    offset += Math.max(0, code.slice(offset).search(new RegExp(pattern)));
  }
  return code.slice(0, offset).split('\n').length;
}
