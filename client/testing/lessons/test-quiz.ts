import { type RandomState, seedRandom } from '@quorate/protocols/core';
import { forEachSeed, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { expect, it } from 'vitest';

type Options<Name, Situation> = {
  /** The answer that each case's explanation assumes. */
  readonly answers: { readonly [name in Name & string]: string };
  /** Applies the paper's rules to the facts that the question displays. */
  deriveAnswer(situation: Situation): string;
  /** Checks anything else that a case's text relies on. */
  check?(name: Name, situation: Situation): void;
};

/**
 * Defines a test for each case of a quiz. It checks that the protocol produces the expected answer, and
 * that the answer can be derived from the facts that the question displays.
 */
export function testQuizCases<Name extends string, Situation extends { readonly answer: string }>(
  play: (name: Name, random: RandomState) => Promise<Situation>,
  { answers, deriveAnswer, check }: Options<NoInfer<Name>, NoInfer<Situation>>,
): void {
  it.each(Object.keys(answers) as Name[])(
    'answers the case %s as the paper does, from the displayed facts alone',
    (name) =>
      forEachSeed(listSeeds([1], 25), async (seed) => {
        const situation = await play(name, seedRandom(seed, name));
        const context = JSON.stringify(situation);
        expect(situation.answer, context).toEqual(answers[name]);
        expect(deriveAnswer(situation), context).toBe(situation.answer);
        check?.(name, situation);
      }),
  );
}
