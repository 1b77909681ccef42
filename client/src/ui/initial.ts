import { splitGraphemes } from '@quorate/protocols/core';

/** Returns the first grapheme of a name in upper case. */
export function getNameInitial(name: string): string {
  return splitGraphemes(name.trim())[0]?.toUpperCase() ?? '?';
}
