/** Deletes entries from a map or set in insertion order until at most `maxSize` remain. */
export function evictOldest<Key>(collection: Map<Key, unknown> | Set<Key>, maxSize: number): void {
  for (const oldest of collection.keys()) {
    if (collection.size <= maxSize) return;
    collection.delete(oldest);
  }
}

/** Looks up an untrusted key in a table. Inherited properties, such as `constructor`, do not match. */
export function getOwn<Value>(
  table: { readonly [key: string]: Value } | undefined,
  key: string,
): Value | undefined {
  return table !== undefined && Object.hasOwn(table, key) ? table[key] : undefined;
}

/**
 * A `WeakMap` whose entries can always be computed again. Simulator checkpoints cannot read a `WeakMap`: they
 * reject a plain one and leave a `WeakCache` as it is.
 */
export class WeakCache<Key extends object, Value> extends WeakMap<Key, Value> {}
