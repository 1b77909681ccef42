import { maxPayloadPreviewLength } from '@quorate/shared/trace';
import { DisplayNameSchema } from '@quorate/shared/wire';
import * as v from 'valibot';

/** Maximum number of preset values: as many buttons as fit on a phone. */
const maxPresetValues = 6;

/** The preset values that anyone in the room can submit with one click. */
export const PresetValuesSchema = v.object({
  /** What the values are about, for example a question. */
  topic: DisplayNameSchema,
  values: v.pipe(
    v.array(DisplayNameSchema, 'must be a list of words'),
    v.minLength(1, 'is empty: add a word'),
    v.maxLength(maxPresetValues, `has too many words: use at most ${maxPresetValues}`),
    v.readonly(),
  ),
  /** Whether users may also type their own values. */
  allowFreeText: v.boolean('must be true or false'),
});

/** Maximum number of user-submitted words that the host can redact on screen. */
export const maxHiddenWords = 32;

/**
 * A user-submitted word that the host has redacted on every screen. Long commands are truncated for display,
 * so the word is truncated equally in order to match them.
 */
export const HiddenWordSchema = v.pipe(
  v.string('must be a string'),
  v.trim(),
  v.minLength(1, 'is empty'),
  v.maxLength(
    maxPayloadPreviewLength,
    `is too long: use its first ${maxPayloadPreviewLength - 1} characters followed by …`,
  ),
  // Redacting a bare punctuation mark would affect text all over the screen.
  v.regex(/[\p{L}\p{N}\p{So}]/u, 'has no letter, digit or emoji, so it does not need hiding'),
);
