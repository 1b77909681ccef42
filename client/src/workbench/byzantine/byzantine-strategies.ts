import { type ByzantineStrategy, getSupportedStrategies } from '@quorate/shared/faults';

/** The Byzantine strategies with the most visible effects, which are listed first. */
const featuredStrategies: readonly ByzantineStrategy[] = [
  'equivocating',
  'forge-votes',
  'silent',
  'colluding',
];

/**
 * Returns the Byzantine strategies that apply to a protocol, split into those with the most visible effects
 * and the rest.
 */
export function getByzantineStrategyChoices(mutator: Parameters<typeof getSupportedStrategies>[0]): {
  readonly featured: readonly ByzantineStrategy[];
  readonly others: readonly ByzantineStrategy[];
} {
  const known = getSupportedStrategies(mutator);
  return {
    featured: featuredStrategies.filter((strategy) => known.includes(strategy)),
    others: known.filter((strategy) => !featuredStrategies.includes(strategy)),
  };
}
