import { expect, test } from 'vitest';
import { clipText, splitGraphemes } from './graphemes.js';

test.each(['a', '😀', '🇰🇷', '👩‍👩‍👧‍👦', '👍🏽', '1️⃣', 'e\u0301', '한'.normalize('NFD'), '\r\n'])(
  'clips repetitions of %j to as many whole ones as fit',
  (grapheme) => {
    for (let limit = 0; limit <= 3 * grapheme.length; limit++)
      expect(clipText(grapheme.repeat(3), limit)).toBe(grapheme.repeat(Math.floor(limit / grapheme.length)));
  },
);

test('cuts an overlong grapheme between two code points', () => {
  const mark = '\u{1D167}';
  expect(clipText(`a${mark.repeat(50)}`, 40)).toBe(`a${mark.repeat(19)}`);
});

test.each([
  '🇰🇷🇩🇪🇫 🏴\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F}🏳️‍🌈👩🏽‍❤️‍💋‍👨🏻',
  '김민지 Nguyễn'.normalize('NFD'),
  '김민지 น้ำฝน किरण ｶﾞ مُحَمَّد',
])('splits “%s” as Intl.Segmenter does', (text) => {
  expect(splitGraphemes(text)).toEqual(
    Array.from(new Intl.Segmenter().segment(text), ({ segment }) => segment),
  );
});

test('keeps an Indic conjunct whole', () => {
  expect(splitGraphemes('प्रिया')).toEqual(['प्रि', 'या']);
});
