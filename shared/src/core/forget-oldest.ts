/** Deletes entries from a map or set in insertion order until at most `maxSize` remain. */
export function forgetOldest<Key>(held: Map<Key, unknown> | Set<Key>, most: number): void {
  for (const oldest of held.keys()) {
    if (held.size <= most) return;
    held.delete(oldest);
  }
}
