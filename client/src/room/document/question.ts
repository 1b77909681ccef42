import { CounterSchema } from '@quorate/shared/core';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { RunIdSchema } from './run-id.js';

/**
 * The phases of a poll, in order: answering, discussion (answers may change), closed (the run resumes), and
 * outcome revealed.
 */
export const questionPhases = ['open', 'talk', 'closed', 'told'] as const;

const choicesMax = 10;
const text = (lengthMax: number) => v.pipe(v.string(), v.maxLength(lengthMax));
const ChoiceSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(choicesMax - 1));
/** The number of answers for each choice. */
const CountsSchema = v.pipe(v.array(CounterSchema), v.maxLength(choicesMax));

/** The content of a poll. The UI turns `topic` into the wording of the question. */
const asked = {
  /** The run that is paused while answers are collected, or null if the poll is not about a run. */
  run: v.nullable(RunIdSchema),
  topic: text(32),
  /** The nodes and values that the question's text refers to. */
  about: v.pipe(v.array(text(200)), v.maxLength(4)),
  /** The choices: node ids, values, or the names of the topic's predefined answers. */
  choices: v.pipe(v.array(text(80)), v.minLength(2), v.maxLength(choicesMax)),
  /** The state of each node when the poll opened. Every participant sees the same values. */
  facts: v.pipe(
    v.array(
      v.object({
        node: NodeIdSchema,
        isUp: v.boolean(),
        /**
         * The node's remaining election timeout as a fraction of the longest timeout, or null if it has no
         * election timer.
         */
        patience: v.nullable(v.pipe(v.number(), v.minValue(0), v.maxValue(1))),
        /** The latest command that other nodes have and this node is missing. */
        lacks: v.nullable(text(64)),
      }),
    ),
    v.maxLength(choicesMax),
  ),
};
export const AskedSchema = v.object(asked);
export type Asked = v.InferOutput<typeof AskedSchema>;

export const OutcomeSchema = v.object({
  /**
   * The index of the correct choice. Null if there is none, because the question was a custom one or a user
   * interfered with the run.
   */
  right: v.nullable(ChoiceSchema),
  /** The counts before the discussion phase, or null if there was no discussion. */
  first: v.nullable(CountsSchema),
  last: CountsSchema,
});
export type Outcome = v.InferOutput<typeof OutcomeSchema>;

export const QuestionSchema = v.object({
  ...asked,
  /** Distinguishes consecutive polls. */
  serial: CounterSchema,
  /** The tab that opened the poll. Answers are sent only to that tab. */
  by: NodeIdSchema,
  phase: v.picklist(questionPhases),
  /** The published result, or null until it is revealed. */
  outcome: v.nullable(OutcomeSchema),
});
export type Question = v.InferOutput<typeof QuestionSchema>;

/** An answer to a poll: the poll's serial number and the index of the selected choice. */
export const AnswerSchema = v.object({ serial: CounterSchema, choice: ChoiceSchema });
export type Answer = v.InferOutput<typeof AnswerSchema>;

/** Returns true if answers can still be submitted or changed. */
export function takesAnswers({ phase }: Question): boolean {
  return phase === 'open' || phase === 'talk';
}
