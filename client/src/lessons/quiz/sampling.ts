import { type RandomState, shuffled } from '@quorate/shared/core';

/** Maximum number of questions in a quiz that have the same correct answer (accept or reject). */
const questionsPerAnswer = 4;
/** Example values, short enough that five fit side by side on a phone. */
const values = 'tea rice soup pizza cake bread tofu corn jam milk plums beans pasta eggs honey salad'.split(
  ' ',
);

/**
 * Picks the scenarios for a quiz and returns their names in random order: up to four from `accepted` and up
 * to four from `refused`. Each scenario in `always` is included and replaces one from `accepted`.
 */
export function pickQuizScenarios<Scenario extends string>(
  random: RandomState,
  accepted: { readonly [scenario in Scenario]?: unknown },
  refused: { readonly [scenario in Scenario]?: unknown },
  always: readonly Scenario[] = [],
): readonly Scenario[] {
  const some = (of: object) => shuffled(random, Object.keys(of) as Scenario[]).slice(0, questionsPerAnswer);
  return shuffled(random, [...always, ...some(accepted).slice(always.length), ...some(refused)]);
}

/** Returns a function that cycles through the example values in a shuffled order. */
export function createExampleValueGenerator(random: RandomState): () => string {
  const menu = shuffled(random, values);
  let count = 0;
  return () => menu[count++ % menu.length] ?? '';
}
