import { type ExampleValues, exampleValues, listTranslations } from './example-values.js';
import { appendKoreanParticle, particlePairs } from './josa.js';

/** The example values that are no ordinary words of a lesson, unlike "hello" and "red". */
const dishes: readonly (keyof ExampleValues)[] = ['pizza', 'tea', 'soup', 'rice', 'bulgogi', 'kimbap'];
const dishesByWord = new Map(dishes.flatMap((dish) => listTranslations(dish).map((word) => [word, dish])));

/** Matches a dish outside a placeholder. It captures the word, and the Korean particle that follows, if any. */
const dishPattern = new RegExp(
  `(?<![\\p{L}{])(${[...dishesByWord.keys()].join('|')})(?![a-z])([은는이가을를](?![가-힣])|[과와]|으?로|)`,
  'giu',
);

/** Gives the example values in a built-in text the names that they have in this room, such as "tea" for 녹차. */
export function renameValues(text: string): string {
  const values = exampleValues.value;
  return text.replace(dishPattern, (whole, word: string, particle: string) => {
    const dish = dishesByWord.get(word.toLowerCase());
    if (dish === undefined || values[dish] === word.toLowerCase()) return whole;
    const pair = particlePairs.find((each) => each.split('/').includes(particle));
    return pair === undefined ? values[dish] : appendKoreanParticle(values[dish], pair);
  });
}
