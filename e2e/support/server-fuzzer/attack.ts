import { nextInt, pick, type RandomState } from '@quorate/shared/core';
import type { Route } from './transports.js';

/** The resources available to one attack. All of its choices come from `random`. */
export type AttackContext = {
  readonly random: RandomState;
  readonly route: Route;
  readonly stunPort: number;
  /** The server's static directory. Attacks change only its subdirectory `fuzz`. */
  readonly staticDir: string;
  /** Counts something that was sent or received, for the report. */
  readonly count: (kind: string) => void;
};

export type Attack = (context: AttackContext) => Promise<void>;

/** Returns between `min` and `max` results of `generate`. */
export function several<Item>(random: RandomState, min: number, max: number, generate: () => Item): Item[] {
  return Array.from({ length: nextInt(random, min, max) }, generate);
}

/** Calls one of the generators. */
export function oneOf<Item>(random: RandomState, generators: readonly (() => Item)[]): Item {
  return pick(random, generators)();
}
