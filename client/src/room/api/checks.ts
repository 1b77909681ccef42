import type { NodeId } from '@quorate/shared/core';
import { describeValidationIssues } from '@quorate/shared/wire';
import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';
import type { StartOptions, SuggestedCommandValues, TabInfo } from '../../api/types.js';
import { validateVoters } from '../../api/validation.js';
import { isParticipant } from '../document/document.js';
import type { Room } from '../room.js';
import { normalizeNameForComparison } from '../tabs/names.js';

/**
 * Validates input against `schema`, and throws a `bad-options` error if it is invalid. It is used for the
 * values on the one-click submit buttons, and for words to redact on screen.
 */
export function validatePresetsOrHiddenWord<Given extends SuggestedCommandValues | string>(
  schema: v.GenericSchema<unknown, Given>,
  given: unknown,
): Given {
  const words = v.safeParse(schema, given);
  if (words.success) return words.output;
  throw new QuorateError(
    'bad-options',
    `Invalid preset values or hidden word: ${describeValidationIssues(words.issues)}.`,
  );
}

/**
 * Validates the list of voters for a run and returns it. The default is the tabs that are present. Throws a
 * `QuorateError` if the list is invalid.
 */
export function checkVoters(room: Room, given: StartOptions['voters'], min: number, limit: number): NodeId[] {
  const tabs = room.info().tabs.filter((tab) => !tab.watching && isParticipant(room.document, tab.id));
  const present = tabs.filter((tab) => tab.presence === 'here').map((tab) => tab.id);
  const nodes = { known: tabs.map((tab) => tab.id), present: room.reachability.inOrderOfJoining(present) };
  return validateVoters(given, nodes, min, limit);
}

/** Validates a lesson's progress. Throws `bad-options`; scripts can pass a value of any type. */
export function checkLessonData<Schema extends v.GenericSchema>(
  schema: Schema,
  given: unknown,
): v.InferOutput<Schema> {
  const progress = v.safeParse(schema, given);
  if (progress.success) return progress.output;
  throw new QuorateError('bad-options', `Invalid lesson: ${describeValidationIssues(progress.issues)}.`);
}

/** Throws `name-taken` if a participant other than `node` already has this name. */
export function assertNameIsFree(tabs: readonly TabInfo[], node: string, name: string): void {
  const others = tabs.filter((tab) => tab.id !== node && !tab.watching && tab.presence !== 'left');
  if (others.some((tab) => normalizeNameForComparison(tab.name) === normalizeNameForComparison(name)))
    throw new QuorateError('name-taken', `Another node is already called ${name}. Choose a different name.`);
}
