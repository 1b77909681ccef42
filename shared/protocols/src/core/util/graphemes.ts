/**
 * Maximum number of UTF-16 code units that `clipText` drops to keep a grapheme whole. The longest emoji has 15, but
 * combining marks can make a grapheme arbitrarily long.
 */
export const maxGraphemeLength = 16;

/** A syllable, which is a sequence of leading, vowel and trailing jamo in decomposed text such as macOS file names. */
const hangulSyllable = String.raw`(?:[\u1100-\u115F]+[가-힣]?|[가-힣])[\u1160-\u11FF]*`;
/** A virama and the consonant that it joins, in the Indic scripts that form conjuncts. */
const conjunct = String.raw`[\u094D\u09CD\u0ACD\u0B4D\u0C4D\u0D4D]\u200D?(?=\p{Lo})[\u0900-\u0D7F]`;
const joinedEmoji = String.raw`\u200D\p{Extended_Pictographic}`;
/** A mark, a skin tone, a zero-width joiner, or the Thai or Lao vowel AM. */
const extender = String.raw`[\p{M}\p{Grapheme_Extend}\p{Emoji_Modifier}\u200D\u0E33\u0EB3]`;
const graphemePattern = new RegExp(
  String.raw`\r\n|(?:\p{Regional_Indicator}{2}|${hangulSyllable}|.)(?:${conjunct}|${joinedEmoji}|${extender})*`,
  'gsu',
);

/**
 * Splits text into user-perceived characters, such as a flag or a letter with its accents. It approximates the grapheme
 * clusters of UAX #29. `Intl.Segmenter` is unsuitable: Firefox before 125 lacks it and its rules vary between
 * browsers, whereas all tabs must shorten a name or command alike.
 */
export function splitGraphemes(text: string): string[] {
  return text.match(graphemePattern) ?? [];
}

/** Returns the longest prefix of at most `maxLength` UTF-16 code units that does not end inside a grapheme. */
export function clipText(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  let end = 0;
  // Whether a position is a boundary depends on the code point that follows it.
  for (const { length } of splitGraphemes(text.slice(0, maxLength + 2))) {
    if (end + length > maxLength) break;
    end += length;
  }
  if (maxLength - end <= maxGraphemeLength) return text.slice(0, end);
  return text.slice(0, maxLength).replace(/[\uD800-\uDBFF]$/, '');
}

/** Like `clipText`, but with a limit in code points. */
export function clipTextToCodePoints(text: string, maxCodePoints: number): string {
  return clipText(text, [...text].slice(0, maxCodePoints).join('').length);
}

/** Truncates text to `maxLength` UTF-16 code units, ending it with an ellipsis if anything was removed. */
export function truncateText(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${clipText(text, maxLength - 1)}…`;
}
