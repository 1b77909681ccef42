/** Returns the number that a line has after the source was edited, or null if the line cannot be found any more. */
export function mapLine(oldSource: string, newSource: string, line: number): number | null {
  const [before, after] = [oldSource.split('\n'), newSource.split('\n')];
  const text = before[line - 1];
  if (text === undefined) return null;
  if (before.slice(0, line).every((each, i) => each === after[i])) return line;
  const shifted = line + after.length - before.length;
  if (before.slice(line - 1).every((each, i) => each === after[shifted - 1 + i])) return shifted;
  const isUniqueIn = (lines: string[]) => lines.filter((each) => each === text).length === 1;
  return isUniqueIn(before) && isUniqueIn(after) ? after.indexOf(text) + 1 : null;
}
