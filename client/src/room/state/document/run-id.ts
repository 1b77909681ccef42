import * as v from 'valibot';

export const RunIdSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(64));

/** Returns how the ids of a group's runs begin. A visitor stores traces by run id, so groups must not share one. */
export function getRunIdPrefix(group: number): string {
  return `group${group}-`;
}
