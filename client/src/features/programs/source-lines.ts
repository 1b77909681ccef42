/**
 * Splits source code wherever JavaScript ends a line, and writes out invisible and bidirectional control
 * characters. Either could otherwise disguise code as a comment.
 */
export function toVisibleLines(source: string): string[] {
  return source
    .split(/\r\n|[\n\r\u2028\u2029]/)
    .map((line) =>
      line.replace(
        /(?!\t)[\p{Cc}\p{Default_Ignorable_Code_Point}]/gu,
        (each) => `‹U+${each.codePointAt(0)?.toString(16)}›`,
      ),
    );
}
