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
