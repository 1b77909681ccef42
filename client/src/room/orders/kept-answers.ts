import { CounterSchema } from '@quorate/shared/core';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { tabsMax } from '../tabs/roster.js';

const ChoicesSchema = v.pipe(
  v.array(v.object({ node: NodeIdSchema, choice: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })),
  v.maxLength(tabsMax),
);

/** What a tab knows of the answers to one question: its own, or, where it has asked, everybody's. Kept on its own disk, and told to nobody. */
export const KeptAnswersSchema = v.object({
  question: CounterSchema,
  of: ChoicesSchema,
  /** The answers as they were before the discussion; null if there has been none. */
  beforeDiscussion: v.optional(v.nullable(ChoicesSchema), null),
  /** This tab's choice until the asking tab acknowledges it; null if there is none. */
  pending: v.optional(v.nullable(CounterSchema), null),
});
export type KeptAnswers = v.InferOutput<typeof KeptAnswersSchema>;

export const noAnswers: KeptAnswers = { question: 0, of: [], beforeDiscussion: null, pending: null };
