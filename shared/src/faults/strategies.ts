import { type MessageMutator, mutationStrategies } from '../core/index.js';

/** The names of all Byzantine strategies, as used in the API and in the UI. */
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

function needsMutator(strategy: ByzantineStrategy): boolean {
  return mutationStrategies.some((forged) => forged === strategy);
}

/**
 * Describes a node's Byzantine behaviour. Colluding nodes coordinate by sharing the same `colluders` list and
 * the same random seed, `plan`.
 */
export type ByzantineSpec = {
  /** At least one strategy, without duplicates. Each is applied to the output of the previous one. */
  readonly strategies: readonly ByzantineStrategy[];
  readonly plan: number;
  /** The ids of all Byzantine nodes that act together, including this one. */
  readonly colluders: readonly string[];
};
