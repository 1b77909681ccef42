/**
 * Shrinks a failing list of items until removing any single item would make it pass (Zeller's delta
 * debugging). `fails` must return true for the full list. The order of items is preserved.
 */
export function minimiseFailingInput<Item>(
  items: readonly Item[],
  fails: (items: readonly Item[]) => boolean,
): readonly Item[] {
  let left = items;
  let parts = 2;
  while (left.length > 0) {
    const smaller = withoutAPart(left, Math.min(parts, left.length), fails);
    if (smaller !== null) {
      left = smaller;
      parts = Math.max(2, parts - 1);
    } else if (parts >= left.length) break;
    else parts *= 2;
  }
  return left;
}

/**
 * Splits `items` into `parts` chunks and tries leaving out each chunk in turn. Returns the first shortened
 * list that still fails, or null.
 */
function withoutAPart<Item>(
  items: readonly Item[],
  parts: number,
  fails: (items: readonly Item[]) => boolean,
): readonly Item[] | null {
  for (let part = 0; part < parts; part++) {
    const from = Math.floor((part * items.length) / parts);
    const to = Math.floor(((part + 1) * items.length) / parts);
    const rest = items.toSpliced(from, to - from);
    if (fails(rest)) return rest;
  }
  return null;
}
