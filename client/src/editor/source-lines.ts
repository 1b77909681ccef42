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

/**
 * Splits source code at every JavaScript line terminator, and replaces invisible, control and right-to-left
 * characters with their code points. Any of these could otherwise disguise code as a comment.
 */
export function toVisibleLines(source: string): string[] {
  return source
    .split(/\r\n|[\n\r\u2028\u2029]/)
    .map((line) =>
      line.replace(
        /(?!\t)[\p{Cc}\p{Default_Ignorable_Code_Point}\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/gu,
        (each) => `‹U+${each.codePointAt(0)?.toString(16)}›`,
      ),
    );
}
