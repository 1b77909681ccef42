const namesMost = 4;

/** Joins names as in `Ada, Jun and Minji`. */
export function list(names: readonly string[], word = 'and'): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${word} ${names.at(-1)}`;
}

/** Joins up to four names as in `Ada, Jun and Minji`. A longer list becomes a count, such as `5 nodes`. */
export function and(names: readonly string[]): string {
  return names.length > namesMost ? `${names.length} nodes` : list(names);
}
