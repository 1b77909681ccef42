import { maxGraphemeLength } from '@quorate/protocols/core';
import { maxPayloadPreviewLength } from '@quorate/protocols/encoding';
import { maxCommandTextLength } from '@quorate/runtime/trace';

/**
 * Returns the placeholder for the hidden word at an index. Each word gets a different one, so that two values
 * stay distinguishable.
 */
function placeholderFor(index: number): string {
  const number = index === 0 ? '' : String(index + 1);
  return `***${number.replace(/\d/g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(Number(digit)))}`;
}

/**
 * The characters that continue a word: digits and cased letters. Hangul is excluded, because Korean attaches
 * particles directly to words.
 */
const wordCharacter = '[\\p{Lu}\\p{Ll}\\p{N}]';
/** Marks the end of a truncated text. Normalisation turns it into three full stops. */
const ellipsis = '…';
/** The lengths, in characters, at which nodes truncate text in their traces. */
const truncationLengths = [maxPayloadPreviewLength, maxCommandTextLength];

/** A function that replaces the hidden words in a text with placeholders. */
export type Redactor = (text: string) => string;

/**
 * Returns a function that redacts the given words. Matching ignores case and also finds words that were
 * truncated.
 */
export function createRedactor(words: readonly string[]): Redactor {
  const replacements = words
    .map((word, index) => ({ pattern: patternOf(word), by: placeholderFor(index) }))
    // Replace longer words first, because one hidden word may contain another.
    .sort((a, b) => b.pattern.source.length - a.pattern.source.length);
  return (text) => {
    const plain = normalise(text);
    const redacted = replacements.reduce((rest, { pattern, by }) => rest.replace(pattern, by), plain);
    return redacted === plain ? text : redacted;
  };
}

/** Normalises a text and removes invisible characters, so that they cannot be used to evade redaction. */
function normalise(text: string): string {
  return text.normalize('NFKC').replace(/(?!\s)[\p{Cc}\p{Cf}]/gu, '');
}

/**
 * Returns whether `word` is the start of a longer text that a node truncated for its trace.
 * Such a word may be shorter than the truncation limit, because graphemes are not split.
 */
function isTruncated(word: string): boolean {
  return (
    word.endsWith(ellipsis) &&
    truncationLengths.some((most) => word.length <= most && word.length >= most - maxGraphemeLength)
  );
}

/**
 * Returns a pattern that matches the word in normalised text, or its prefix at the end of a truncated text.
 */
function patternOf(word: string): RegExp {
  const isCut = isTruncated(word);
  // The UI displays `put /count 7` as `count = 7`, so treat `=` as whitespace.
  const spaced = normalise(isCut ? word.slice(0, -ellipsis.length) : word).replace(/[\s=]+/g, ' ');
  const letters = [...spaced.trim()].map((letter) =>
    letter === ' ' ? '[\\s=]+' : letter.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&'),
  );
  const whole = `${letters.join('')}${isCut ? '.*' : `(?!${wordCharacter})`}`;
  const [first = '', second = '', ...rest] = letters;
  const beginning = first + second + rest.reduceRight((more, letter) => `(?:${letter}${more})?`, '');
  return new RegExp(`(?<![\\p{L}\\p{N}])(?:${whole}|${beginning}\\.{3}$)`, 'giu');
}
