import { formatLogEntryText } from '../store/index.js';

/** Returns whether two log entries both hold a user's command, and read differently on a screen. */
export function haveDifferentValues(one: Uint8Array, other: Uint8Array): boolean {
  const [first, second] = [formatLogEntryText(one), formatLogEntryText(other)];
  return first !== null && second !== null && first !== second;
}
