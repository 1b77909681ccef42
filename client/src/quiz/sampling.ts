import { type RandomState, shuffled } from '@quorate/shared/core';

/** Maximum number of questions whose answer is yes, and likewise no. */
const questionsPerAnswer = 4;
/** Example values, short enough that five fit side by side on a phone. */
const values = 'tea rice soup pizza cake bread tofu corn jam milk plums beans pasta eggs honey salad'.split(
  ' ',
);

/**
 * Returns a shuffled selection of scenario names, with up to four each from `accepted` and `refused`.
 * Scenarios in `always` are always included, in place of accepted ones.
 */
export function sampleScenarios<Scenario extends string>(
  random: RandomState,
  accepted: { readonly [scenario in Scenario]?: unknown },
  refused: { readonly [scenario in Scenario]?: unknown },
  always: readonly Scenario[] = [],
): readonly Scenario[] {
  const some = (of: object) => shuffled(random, Object.keys(of) as Scenario[]).slice(0, questionsPerAnswer);
  return shuffled(random, [...always, ...some(accepted).slice(always.length), ...some(refused)]);
}

/** Returns a function that cycles through the example values in a shuffled order. */
export function createValueGenerator(random: RandomState): () => string {
  const menu = shuffled(random, values);
  let count = 0;
  return () => menu[count++ % menu.length] ?? '';
}
