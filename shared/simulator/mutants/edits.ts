import type { SourceEdit } from './mutant.js';

/**
 * Thrown when an edit's search text occurs in the file either not at all or more than once. The source has
 * changed, and the edit must be updated.
 */
export class SourceEditError extends Error {
  override readonly name = 'SourceEditError';
}

/**
 * Returns the text with one edit applied. Throws a `SourceEditError` unless the search text occurs exactly
 * once.
 */
export function applySourceEdit(text: string, { file, find, replace }: SourceEdit): string {
  const found = [...text.matchAll(buildSearchPattern(find))];
  const [match] = found;
  if (match === undefined || found.length > 1) {
    const count = found.length === 0 ? 'not' : `${found.length} times`;
    throw new SourceEditError(
      `${file}: "${find}" is ${count} there. Update the edit so that its text occurs exactly once.`,
    );
  }
  return text.slice(0, match.index) + replace + text.slice(match.index + match[0].length);
}

/** Builds a pattern that ignores differences in whitespace, so that an edit survives reformatting. */
function buildSearchPattern(find: string): RegExp {
  const words = find.split(/\s+/).map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(words.join('\\s+'), 'g');
}
