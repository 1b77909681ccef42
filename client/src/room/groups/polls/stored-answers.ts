import { CounterSchema } from '@quorate/protocols/core';
import { NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { maxTabs } from '../../members/index.js';

const ChoicesSchema = v.pipe(
  v.array(v.object({ node: NodeIdSchema, choice: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })),
  v.maxLength(maxTabs),
);

/**
 * The answers to one poll that a tab stores on disk: its own or, if it opened the poll, everyone's. They are
 * never sent to other tabs.
 */
export const StoredPollAnswersSchema = v.object({
  serial: CounterSchema,
  choices: ChoicesSchema,
  /** The answers as they were before the discussion; null if there has been none. */
  beforeDiscussion: v.nullable(ChoicesSchema),
  /**
   * This tab's answer while it waits to be acknowledged by the tab that opened the poll. Null if no answer is
   * waiting.
   */
  pending: v.nullable(CounterSchema),
});
export type StoredPollAnswers = v.InferOutput<typeof StoredPollAnswersSchema>;

export const emptyStoredAnswers: StoredPollAnswers = {
  serial: 0,
  choices: [],
  beforeDiscussion: null,
  pending: null,
};
