/** Deletes entries from a map or set in insertion order until at most `maxSize` remain. */
export function evictOldest<Key>(collection: Map<Key, unknown> | Set<Key>, maxSize: number): void {
  for (const oldest of collection.keys()) {
    if (collection.size <= maxSize) return;
    collection.delete(oldest);
  }
}
