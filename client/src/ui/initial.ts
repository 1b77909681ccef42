/** Returns the first character of a name in upper case, without splitting a surrogate pair. */
export function getNameInitial(name: string): string {
  return [...name.trim()][0]?.toUpperCase() ?? '?';
}
