/* JSON for a program's state. Plain JSON would turn NaN and the infinities into null. */

/** Starts a string that stands for a number. */
export const numberPrefix = '\0number:';

export function stringifyState(state: unknown): string {
  return JSON.stringify(state, (_, value) =>
    typeof value === 'number' && !Number.isFinite(value) ? numberPrefix + value : value,
  );
}

/** Restores the numbers in a value that was parsed from such JSON. Objects are changed in place. */
export function restoreNumbers(value: unknown): unknown {
  if (typeof value === 'string' && value.startsWith(numberPrefix))
    return Number(value.slice(numberPrefix.length));
  if (typeof value === 'object' && value !== null)
    for (const [key, child] of Object.entries(value)) Reflect.set(value, key, restoreNumbers(child));
  return value;
}
