/** Returns the first character of a name in upper case, without splitting a surrogate pair. */
export function initialOf(name: string): string {
  return [...name.trim()][0]?.toUpperCase() ?? '?';
}
