import { CounterSchema } from '@quorate/protocols/core';
import * as v from 'valibot';
import { manualPhases } from './message-mutator.js';

/** Maximum number of choices: one for each phase and each of sixteen replicas. */
const maxChoices = manualPhases.length * 16;
const digest = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));

export const contestedSlotSchema = v.strictObject({
  epoch: CounterSchema,
  sequence: CounterSchema,
  digests: v.pipe(v.strictTuple([digest, digest]), v.readonly()),
});
/** One sequence number in one view, and the digests of two client requests that could be assigned to it. */
export type ContestedSlot = Readonly<v.InferOutput<typeof contestedSlotSchema>>;

export const manualChoiceSchema = v.strictObject({
  phase: v.picklist(manualPhases),
  to: v.pipe(v.string(), v.maxLength(64)),
  request: v.nullable(v.picklist([0, 1])),
});
/** What a player sends to one replica in one phase. `request` indexes the slot's digests. Null sends nothing. */
export type ManualChoice = Readonly<v.InferOutput<typeof manualChoiceSchema>>;

export const manualPlaySchema = v.strictObject({
  slot: contestedSlotSchema,
  choices: v.pipe(v.array(manualChoiceSchema), v.maxLength(maxChoices), v.readonly()),
});
/** The choices of a person who plays a Byzantine node by hand. */
export type ManualPlay = Readonly<v.InferOutput<typeof manualPlaySchema>>;

/** Adds a choice, replacing any earlier one for the same phase and recipient. */
export function addManualChoice({ slot, choices }: ManualPlay, choice: ManualChoice): ManualPlay {
  const others = choices.filter(({ phase, to }) => phase !== choice.phase || to !== choice.to);
  return { slot, choices: [...others, choice].slice(-maxChoices) };
}
