import { type BroadcastId, type NodeId, OptionsError } from '@quorate/shared/core';
import { type ByzantineFault, FaultError, parseByzantineFault, parseFault } from '@quorate/shared/faults';
import { CommandError, decodeResult } from '@quorate/shared/store';
import { DisplayNameSchema, describeValidationIssues, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';
import type {
  CommandResult,
  QuorateErrorCode,
  StartOptions,
  SuggestedCommandValues,
  TabInfo,
} from '../../api/types.js';
import { maxVoters } from '../document/document.js';
import type { Room } from '../room.js';
import { normalizeNameForComparison } from '../tabs/unique-names.js';

/** Returns the result of `make`. An error of the given class is rethrown as a `QuorateError` with `code`. */
function mapError<Result>(
  code: QuorateErrorCode,
  errorClass: new (...args: never[]) => Error,
  make: () => Result,
): Result {
  try {
    return make();
  } catch (error) {
    throw error instanceof errorClass ? new QuorateError(code, error.message) : error;
  }
}

export function parseFaultOrThrow(fault: unknown): ReturnType<typeof parseFault> {
  return mapError('bad-fault', FaultError, () => parseFault(fault));
}

export function parseByzantineFaultOrThrow(fault: unknown): ByzantineFault {
  return mapError('bad-fault', FaultError, () => parseByzantineFault(fault));
}

export function checkProtocolOptions(parse: () => unknown): unknown {
  return mapError('bad-options', OptionsError, parse);
}

/**
 * Calls `make` to encode a log command. Rethrows a `CommandError` as a `QuorateError` with code
 * `bad-command`.
 */
export function encodeCommandOrThrow(make: () => Uint8Array): Uint8Array {
  return mapError('bad-command', CommandError, make);
}

/**
 * Decodes a command's result. Returns a `QuorateError` if the store rejected the command, for example because
 * it has too many entries.
 */
export function readCommandResult(bytes: Uint8Array): CommandResult | QuorateError {
  try {
    return decodeResult(bytes);
  } catch (error) {
    if (error instanceof CommandError || error instanceof WireError)
      return new QuorateError('bad-command', error.message);
    throw error;
  }
}

/**
 * Returns the message id for a broadcast that was submitted as a command to the replicated log. The command's
 * log index becomes the sequence number. Throws if the command failed.
 */
export function getBroadcastIdFromResult(origin: NodeId, result: CommandResult | QuorateError): BroadcastId {
  if (result instanceof QuorateError) throw result;
  if (!('index' in result)) throw new QuorateError('bad-command', 'The store rejected the broadcast.');
  return { origin, originIncarnation: 1, sequence: result.index };
}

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
  const max = Math.min(limit, maxVoters);
  const tabs = room.info().tabs.filter((tab) => !tab.watching);
  const present = tabs.filter((tab) => tab.presence === 'here').map((tab) => tab.id);
  if (given !== undefined && !Array.isArray(given))
    throw new QuorateError('bad-voters', 'Pass a list of node ids, or omit it to use all tabs.');
  const voters = given === undefined ? room.links.inOrderOfJoining(present).slice(0, max) : [...given];
  const known = new Set(tabs.map((tab) => tab.id));
  for (const voter of voters) {
    if (!known.has(voter))
      throw new QuorateError('unknown-node', `There is no tab ${String(voter)} in this room.`);
  }
  if (new Set(voters).size !== voters.length)
    throw new QuorateError('bad-voters', 'A voter is listed twice.');
  if (voters.length !== 1 && (voters.length < min || voters.length > max)) {
    throw new QuorateError(
      'bad-voters',
      `Choose ${min} to ${max} voters, or a single tab to try it alone; you chose ${voters.length}.`,
    );
  }
  return voters;
}

/** Validates and normalises a display name. Throws `bad-name`; scripts can pass a value of any type. */
export function checkDisplayName(given: string): string {
  const name = v.safeParse(DisplayNameSchema, given);
  if (name.success) return name.output;
  throw new QuorateError('bad-name', `The ${describeValidationIssues(name.issues, 'name')}.`);
}

/** Throws `name-taken` if a participant other than `node` already has this name. */
export function assertNameIsFree(tabs: readonly TabInfo[], node: string, name: string): void {
  const others = tabs.filter((tab) => tab.id !== node && !tab.watching && tab.presence !== 'left');
  if (others.some((tab) => normalizeNameForComparison(tab.name) === normalizeNameForComparison(name)))
    throw new QuorateError('name-taken', `Another node is already called ${name}. Choose a different name.`);
}
