const namesMost = 4;

/** Joins up to four names with commas. A longer list becomes a count, such as `노드 5개`. */
export function and(names: readonly string[]): string {
  return names.length > namesMost ? `노드 ${names.length}개` : names.join(', ');
}
