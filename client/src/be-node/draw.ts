import { type RandomState, shuffled } from '@quorate/shared/core';

/** Maximum number of questions whose answer is yes, and likewise no. */
const stopsOfEach = 4;
/** Example values, short enough that five fit side by side on a phone. */
const words = 'tea rice soup pizza cake bread tofu corn jam milk plums beans pasta eggs honey salad'.split(
  ' ',
);

/**
 * Returns a shuffled selection of scenario names, with up to four each from `accepted` and `refused`.
 * Scenarios in `always` are always included, in place of accepted ones.
 */
export function drawScenes<Scene extends string>(
  random: RandomState,
  accepted: { readonly [scene in Scene]?: unknown },
  refused: { readonly [scene in Scene]?: unknown },
  always: readonly Scene[] = [],
): readonly Scene[] {
  const some = (of: object) => shuffled(random, Object.keys(of) as Scene[]).slice(0, stopsOfEach);
  return shuffled(random, [...always, ...some(accepted).slice(always.length), ...some(refused)]);
}

/** Returns a function that cycles through the example values in a shuffled order. */
export function drawWords(random: RandomState): () => string {
  const menu = shuffled(random, words);
  let said = 0;
  return () => menu[said++ % menu.length] ?? '';
}
