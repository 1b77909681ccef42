/* Keys and values for workloads, chosen to expose code that works only for ordinary words. */
import { nextBoolean, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';

export const sampleValues = [
  'pizza',
  'bulgogi',
  'tacos',
  'sushi',
  'curry',
  'falafel',
  'pho',
  'paella',
] as const;

/**
 * Groups of strings that a careless program loses, or confuses with each other. Each fits `shortText`. Names such
 * as `constructor` are left out, so that a program may use a plain object as a map.
 */
const awkwardGroups: readonly (readonly string[])[] = [
  ['', ' ', '0'],
  ['', 'null', 'undefined'],
  ['1', '01', '1.0'],
  ['pizza', 'Pizza', 'pizza '],
  ['a:b|c,d/e-f_g#h i', 'a', 'a:b|c,d/e-f_g#h j'],
  ['불고기', '🍕', '"a"\\\n'],
  ['a', 'b', 'c'].map((last) => last.padStart(198, 'long ')),
];

export const awkwardTexts: readonly string[] = [...new Set(awkwardGroups.flat())];

/**
 * Returns `count` distinct strings to use as the keys or values of one run. A quarter of the samples contain only
 * ordinary words. In the others, strings that are easily confused are adjacent.
 */
export function sampleTexts(random: RandomState, count: number): string[] {
  const groups = nextBoolean(random, 0.25) ? [] : shuffled(random, awkwardGroups);
  const texts = new Set([...groups, sampleValues].flatMap((group) => shuffled(random, group)));
  while (texts.size < count) texts.add(`${pickRandom(random, sampleValues)} ${texts.size}`);
  return [...texts].slice(0, count);
}
