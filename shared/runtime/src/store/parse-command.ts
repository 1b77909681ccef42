import { type Command, CommandError, checkCommand } from '@quorate/protocols/commands';
import { encodeValue } from '@quorate/protocols/encoding';

/*
 * Validation that only the submitting tab performs. Replicas cannot, because it depends on each browser's
 * Unicode tables.
 */

const parts = /^(\/[\p{L}\p{M}\p{N}_.-]{1,64}){1,16}$/u;
const rule = 'looks like /class/a: up to 16 parts of 1 to 64 letters, digits, _ . or -';

/** Returns whether a path is easy to type and read, and is normalised to NFC. */
export function isValidUserPath(path: string): boolean {
  return parts.test(path) && path === path.normalize('NFC');
}

/** Validates a user's command and normalises its path to NFC. Throws a `CommandError` if it is invalid. */
export function parseCommand(given: unknown): Command {
  // Treat `{ifVersion: undefined}` like `{}`.
  const fields: { [name: string]: unknown } = Object.fromEntries(
    Object.entries(given ?? {}).filter(([, field]) => field !== undefined),
  );
  if (typeof fields['path'] === 'string') fields['path'] = fields['path'].normalize('NFC');
  const command = checkCommand(fields);
  if (command.path !== '/' && !isValidUserPath(command.path)) throw new CommandError(`path ${rule}`);
  return command;
}

/** Validates and encodes a user's command. Throws a `CommandError` if it is invalid. */
export function encodeOperation(command: unknown): Uint8Array {
  return encodeValue(parseCommand(command));
}
