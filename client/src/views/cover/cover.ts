import { decidedLengthMax, previewMax } from '@quorate/shared/trace';

/**
 * Returns the placeholder for the hidden word at an index. Each word gets a different one, so that two values
 * stay distinguishable.
 */
function coverAt(place: number): string {
  const number = place === 0 ? '' : String(place + 1);
  return `***${number.replace(/\d/g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(Number(digit)))}`;
}

/**
 * The characters that continue a word: digits and cased letters. Hangul is excluded, because Korean attaches
 * particles directly to words.
 */
const goesOn = '[\\p{Lu}\\p{Ll}\\p{N}]';
/** Marks the end of a truncated text. Normalisation turns it into three full stops. */
const cut = '…';
/** The lengths, in characters, at which nodes truncate text in their traces. */
const cutAt = [previewMax, decidedLengthMax];

/** A function that replaces the hidden words in a text with placeholders. */
export type Cover = (text: string) => string;

/**
 * Returns a function that redacts the given words. Matching ignores case and also finds words that were
 * truncated.
 */
export function coverOf(words: readonly string[]): Cover {
  const covers = words
    .map((word, place) => ({ pattern: patternOf(word), by: coverAt(place) }))
    // Replace longer words first, because one hidden word may contain another.
    .sort((a, b) => b.pattern.source.length - a.pattern.source.length);
  return (text) => {
    const plain = plainOf(text);
    const covered = covers.reduce((rest, { pattern, by }) => rest.replace(pattern, by), plain);
    return covered === plain ? text : covered;
  };
}

/** Normalises a text and removes invisible characters, so that they cannot be used to evade redaction. */
function plainOf(text: string): string {
  return text.normalize('NFKC').replace(/(?!\s)[\p{Cc}\p{Cf}]/gu, '');
}

/**
 * Returns whether a node truncated this word. Truncation stops one character early to avoid splitting a
 * surrogate pair.
 */
function isCutOff(word: string): boolean {
  return word.endsWith(cut) && cutAt.some((most) => word.length === most || word.length === most - 1);
}

/**
 * Returns a pattern that matches the word in normalised text, or its prefix at the end of a truncated text.
 */
function patternOf(word: string): RegExp {
  const isCut = isCutOff(word);
  // The UI displays `put /count 7` as `count = 7`, so treat `=` as whitespace.
  const spaced = plainOf(isCut ? word.slice(0, -cut.length) : word).replace(/[\s=]+/g, ' ');
  const letters = [...spaced.trim()].map((letter) =>
    letter === ' ' ? '[\\s=]+' : letter.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&'),
  );
  const whole = `${letters.join('')}${isCut ? '.*' : `(?!${goesOn})`}`;
  const [first = '', second = '', ...rest] = letters;
  const beginning = first + second + rest.reduceRight((more, letter) => `(?:${letter}${more})?`, '');
  return new RegExp(`(?<![\\p{L}\\p{N}])(?:${whole}|${beginning}\\.{3}$)`, 'giu');
}
