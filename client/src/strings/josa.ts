/** Digits whose Korean reading ends in a consonant. For 1, 7 and 8 that consonant is ㄹ. */
const digitsWithFinal = new Set(['0', '3', '6', '1', '7', '8']);
const digitsWithRieul = new Set(['1', '7', '8']);
/** Index of ㄹ among the 28 possible final consonants of a Hangul syllable (0 means none). */
const rieul = 8;

/**
 * Returns the last character of a word, ignoring Unicode bidirectional isolate characters, closing brackets,
 * closing quotes and spaces.
 */
function lastCharacter(word: string): string {
  return [...word.replace(/[\u2068\u2069)”\s]/g, '')].at(-1) ?? '';
}

/** Returns the index of a Hangul syllable's final consonant: 0 if it has none, null if it is not Hangul. */
function finalConsonantIndex(letter: string): number | null {
  const code = letter.charCodeAt(0);
  return code >= 0xac00 && code <= 0xd7a3 ? (code - 0xac00) % 28 : null;
}

/**
 * Returns true if the character ends in a consonant when read in Korean. Among Latin letters, l, m and n are
 * assumed to do so.
 */
function hasFinal(last: string): boolean {
  const ending = finalConsonantIndex(last);
  return ending === null ? digitsWithFinal.has(last) || /[lmn]/i.test(last) : ending !== 0;
}

/** Returns true if the character ends in ㄹ, which takes the particle 로 just as a vowel does. */
function hasRieul(last: string): boolean {
  const ending = finalConsonantIndex(last);
  return ending === null ? digitsWithRieul.has(last) || /l/i.test(last) : ending === rieul;
}

/**
 * Appends the form of a Korean particle (josa) that fits the word's final sound. For example, `민지` with `은/는`
 * gives `민지는`.
 */
export function appendKoreanParticle(
  word: string,
  pair: '은/는' | '이/가' | '을/를' | '과/와' | '으로/로',
): string {
  const [withFinal = '', without = ''] = pair.split('/');
  const last = lastCharacter(word);
  const isOpen = !hasFinal(last) || (pair === '으로/로' && hasRieul(last));
  return word + (isOpen ? without : withFinal);
}
