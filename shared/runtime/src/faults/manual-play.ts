import { CounterSchema } from '@quorate/protocols/core';
import * as v from 'valibot';

/** The phases of the normal case, in order. Each is named as its messages are in the trace. */
export const manualPhases = ['PrePrepare', 'Prepare', 'Commit'] as const;
export type ManualPhase = (typeof manualPhases)[number];

/** Maximum number of choices: one for each phase, including the two of a view change, and each of sixteen replicas. */
const maxChoices = (manualPhases.length + 2) * 16;
const digest = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));
const to = v.pipe(v.string(), v.maxLength(64));

/** The note with which a node that is played by hand traces a request's `digest`, `value` and `client`. */
export const requestKnownNote = 'request-known';

export const contestedSlotSchema = v.strictObject({
  epoch: CounterSchema,
  sequence: CounterSchema,
  digests: v.pipe(v.strictTuple([digest, digest]), v.readonly()),
});
/** One sequence number in one view, and the digests of two client requests that could be assigned to it. */
export type ContestedSlot = Readonly<v.InferOutput<typeof contestedSlotSchema>>;

export const manualChoiceSchema = v.variant('phase', [
  v.strictObject({
    phase: v.picklist([...manualPhases, 'NewView']),
    to,
    request: v.nullable(v.picklist([0, 1])),
  }),
  v.strictObject({ phase: v.literal('ViewChange'), to, request: v.nullable(v.picklist(['report', 'hide'])) }),
]);
/**
 * What a player sends to one replica in one phase. `request` indexes the slot's digests, and null sends nothing. A
 * VIEW-CHANGE asks for the slot's view, and reports or hides the certificate for its sequence number.
 */
export type ManualChoice = Readonly<v.InferOutput<typeof manualChoiceSchema>>;

export const manualPlaySchema = v.strictObject({
  /** Null until the player has two requests to choose from. */
  slot: v.nullable(contestedSlotSchema),
  choices: v.pipe(v.array(manualChoiceSchema), v.maxLength(maxChoices), v.readonly()),
  /** Withholds the node's proposals and votes in every slot. By default, it follows the protocol in the other slots. */
  holdsAll: v.exactOptional(v.literal(true)),
});
/** The choices of a person who plays a Byzantine node by hand. */
export type ManualPlay = Readonly<v.InferOutput<typeof manualPlaySchema>>;

/** Adds a choice, replacing any earlier one for the same phase and recipient. */
export function addManualChoice(play: ManualPlay, choice: ManualChoice): ManualPlay {
  const others = play.choices.filter(({ phase, to }) => phase !== choice.phase || to !== choice.to);
  return { ...play, choices: [...others, choice].slice(-maxChoices) };
}
