import type { RateLimits } from '@quorate/protocols/core';

/**
 * The work allowed for each source of a program's inputs, in cluster time. A unit of work is one handler call, one
 * action, or about a millisecond of computation.
 */
export const workLimits: RateLimits = { burst: 3_000, perSecond: 1_000 };
const fuelPerUnit = 100_000;
const charactersPerUnit = 10_000;

type Usage = { readonly fuel: number; readonly characters: number };

/** Returns the units of work in one call, given its number of actions and the sandbox's usage before and after it. */
export function measureWork(actions: number, before: Usage, after: Usage): number {
  const computation =
    (after.fuel - before.fuel) / fuelPerUnit + (after.characters - before.characters) / charactersPerUnit;
  return 1 + actions + computation;
}
