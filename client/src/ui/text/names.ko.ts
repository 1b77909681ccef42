const maxNames = 4;

/** Joins up to four names with commas. A longer list becomes a count, such as `노드 5개`. */
export function summarizeNames(names: readonly string[]): string {
  return names.length > maxNames ? `노드 ${names.length}개` : names.join(', ');
}
