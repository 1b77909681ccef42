import { clipText } from '@quorate/protocols/core';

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
