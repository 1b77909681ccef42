import { type RandomState, shuffled } from '@quorate/shared/core';

/** Of each answer so many, at most. */
const stopsOfEach = 4;
/** Short enough for five of them beside each other on a phone. */
const words = 'tea rice soup pizza cake bread tofu corn jam milk plums beans pasta eggs honey salad'.split(
  ' ',
);

/** Some scenes of each kind, in an order of their own, by their names. Those of `always` take places of the accepted. */
export function drawScenes<Scene extends string>(
  random: RandomState,
  accepted: { readonly [scene in Scene]?: unknown },
  refused: { readonly [scene in Scene]?: unknown },
  always: readonly Scene[] = [],
): readonly Scene[] {
  const some = (of: object) => shuffled(random, Object.keys(of) as Scene[]).slice(0, stopsOfEach);
  return shuffled(random, [...always, ...some(accepted).slice(always.length), ...some(refused)]);
}

/** Words to be said: none comes again soon. */
export function drawWords(random: RandomState): () => string {
  const menu = shuffled(random, words);
  let said = 0;
  return () => menu[said++ % menu.length] ?? '';
}
