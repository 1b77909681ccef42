/** Looks up an untrusted key in a table. Inherited properties, such as `constructor`, do not match. */
export function getOwn<Value>(
  table: { readonly [key: string]: Value } | undefined,
  key: string,
): Value | undefined {
  return table !== undefined && Object.hasOwn(table, key) ? table[key] : undefined;
}
