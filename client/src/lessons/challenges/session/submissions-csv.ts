import { quoteCsvField } from '@quorate/shared/core';
import { challenges } from '../all.js';
import { challengesText } from '../text.js';
import type { SubmissionRow } from './context.js';

/** Returns the lines of a CSV file with one row for each pasted answer. `solved` is 1 or 0, so that it can be summed. */
export function formatSubmissions(rows: readonly SubmissionRow[]): readonly string[] {
  const lines = rows.map((row) => {
    const [title, result, explanation] =
      'problem' in row
        ? (['', row.problem, row.excerpt] as const)
        : ([challenges[row.challenge].text.value.title, row.grade, row.why] as const);
    const problem = result === 'solved' || result === 'pending' ? '' : challengesText.value.problems[result];
    return [
      ...[row.name, title].map(quoteCsvField),
      Number(result === 'solved'),
      ...[problem, explanation].map(quoteCsvField),
    ].join(',');
  });
  return ['name,challenge,solved,problem,explanation', ...lines];
}
