import { DisplayNameSchema, describeValidationIssues } from '@quorate/shared/wire';
import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';

/** Validates and normalises a display name. Throws `bad-name`; scripts can pass a value of any type. */
export function checkDisplayName(given: string): string {
  const name = v.safeParse(DisplayNameSchema, given);
  if (name.success) return name.output;
  throw new QuorateError('bad-name', `The ${describeValidationIssues(name.issues, 'name')}.`);
}
