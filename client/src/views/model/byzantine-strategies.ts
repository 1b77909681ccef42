import { type ByzantineStrategy, supportedStrategies } from '@quorate/shared/faults';

/** The Byzantine strategies with the most visible effects, which are listed first. */
const featuredStrategies: readonly ByzantineStrategy[] = ['equivocating', 'silent', 'corrupt-replies'];

/** Returns the Byzantine strategies that apply to a protocol, split into the featured ones and the rest. */
export function byzantineStrategyChoices(mutator: Parameters<typeof supportedStrategies>[0]): {
  readonly featured: readonly ByzantineStrategy[];
  readonly others: readonly ByzantineStrategy[];
} {
  const known = supportedStrategies(mutator);
  return {
    featured: featuredStrategies.filter((strategy) => known.includes(strategy)),
    others: known.filter((strategy) => !featuredStrategies.includes(strategy)),
  };
}
