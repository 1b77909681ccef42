import { type Forgery, forgedStrategies } from '../core/index.js';

/** The names of all Byzantine strategies, as used in the API, in scenarios and in the UI. */
export const strategies = [
  'silent',
  'delaying',
  'equivocating',
  'corrupt-digest',
  'vote-for-all',
  'forge-votes',
  'replay',
  'lie-in-view-change',
  'lie-in-checkpoint',
  'lie-to-clients',
  'targeted',
  'colluding',
  'random',
] as const;
export type Strategy = (typeof strategies)[number];

/**
 * Returns the Byzantine strategies that apply to a protocol, given its message mutator. Without a mutator,
 * only the strategies that do not alter messages apply.
 */
export function strategiesIn(forgery: Pick<Forgery<never>, 'strategies'> | undefined): readonly Strategy[] {
  const forged: readonly string[] = forgery === undefined ? [] : (forgery.strategies ?? forgedStrategies);
  return strategies.filter((strategy) => !isForged(strategy) || forged.includes(strategy));
}

function isForged(strategy: Strategy): boolean {
  return forgedStrategies.some((forged) => forged === strategy);
}

/** Describes a node's Byzantine behaviour. Nodes with the same `plan` and `colluders` act together. */
export type LiarSpec = {
  /** At least one strategy, without duplicates. Each is applied to the output of the previous one. */
  readonly strategies: readonly Strategy[];
  readonly plan: number;
  /** All nodes that share the plan, including this one. */
  readonly club: readonly string[];
};
