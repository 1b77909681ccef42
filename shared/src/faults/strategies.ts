import { type MessageMutator, mutationStrategies } from '../core/index.js';
import type { ManualPlay } from './manual-play.js';

/** The names of the automatic Byzantine strategies, as used in the API and in the UI. */
export const byzantineStrategies = [
  'silent',
  'delaying',
  'equivocating',
  'corrupt-digest',
  'vote-for-all',
  'forge-votes',
  'replay',
  'corrupt-view-change',
  'corrupt-checkpoint',
  'corrupt-replies',
  'targeted',
  'colluding',
  'random',
] as const;
/** The name of a Byzantine strategy. "Byzantine nodes" in the API guide lists them. */
export type ByzantineStrategy = (typeof byzantineStrategies)[number];

/** Every kind of Byzantine behaviour: an automatic strategy, or `manual` for a node that is played by hand. */
export const byzantineBehaviourNames = [...byzantineStrategies, 'manual'] as const;
export type ByzantineBehaviourName = (typeof byzantineBehaviourNames)[number];

/**
 * Returns the Byzantine strategies that apply to a protocol, given its message mutator. Without a mutator,
 * only the strategies that do not alter messages apply.
 */
export function getSupportedStrategies(
  mutator: Pick<MessageMutator<never>, 'strategies'> | undefined,
): readonly ByzantineStrategy[] {
  const forged: readonly string[] = mutator === undefined ? [] : (mutator.strategies ?? mutationStrategies);
  return byzantineStrategies.filter((strategy) => !needsMutator(strategy) || forged.includes(strategy));
}

/** Throws a `RangeError` if the protocol does not support one of the behaviours. */
export function requireSupportedBehaviours(
  { name, mutator }: { readonly name: string; readonly mutator?: MessageMutator<unknown> },
  behaviours: readonly ByzantineBehaviourName[],
): void {
  const supported = getSupportedStrategies(mutator);
  const unsupported = behaviours.find((each) =>
    each === 'manual' ? mutator?.manual === undefined : !supported.includes(each),
  );
  if (unsupported !== undefined)
    throw new RangeError(`${name} does not support the Byzantine behaviour ${unsupported}`);
}

function needsMutator(strategy: ByzantineStrategy): boolean {
  return mutationStrategies.some((forged) => forged === strategy);
}

/**
 * Describes a node's Byzantine behaviour. Colluding nodes coordinate by sharing the same `colluders` list and
 * the same random seed, `plan`.
 */
export type ByzantineSpec = {
  /** At least one strategy, without duplicates. Each is applied to the output of the previous one. */
  readonly strategies: readonly ByzantineBehaviourName[];
  readonly plan: number;
  /** The ids of all Byzantine nodes that act together, including this one. */
  readonly colluders: readonly string[];
  /** The player's choices, if `strategies` includes `manual`. */
  readonly play?: ManualPlay;
};
