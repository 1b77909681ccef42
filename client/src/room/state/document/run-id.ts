import * as v from 'valibot';

export const RunIdSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
