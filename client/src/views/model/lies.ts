import { type Strategy, strategiesIn } from '@quorate/shared/faults';

/** The Byzantine strategies with the most visible effects, which are listed first. */
const mostTelling: readonly Strategy[] = ['equivocating', 'silent', 'lie-to-clients'];

/** Returns the Byzantine strategies that apply to a protocol, split into the featured ones and the rest. */
export function waysToLie(forgery: Parameters<typeof strategiesIn>[0]): {
  readonly telling: readonly Strategy[];
  readonly others: readonly Strategy[];
} {
  const known = strategiesIn(forgery);
  return {
    telling: mostTelling.filter((strategy) => known.includes(strategy)),
    others: known.filter((strategy) => !mostTelling.includes(strategy)),
  };
}
