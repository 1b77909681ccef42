const maxNames = 4;

/** Joins up to four names with commas. A longer list becomes a count, such as `노드 5개`. */
export function summarizeNames(names: readonly string[]): string {
  return names.length > maxNames ? `노드 ${names.length}개` : names.join(', ');
}

/** Joins up to two names for a short label. A longer list becomes a count. */
export function listFewNames(names: readonly string[]): string {
  return names.length > 2 ? `노드 ${names.length}개` : names.join(', ');
}
