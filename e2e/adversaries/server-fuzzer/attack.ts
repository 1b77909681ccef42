import { nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import type { ConnectionTarget } from './transports.js';

/** The resources available to one attack. All of its choices come from `random`. */
export type AttackContext = {
  readonly random: RandomState;
  readonly route: ConnectionTarget;
  readonly stunPort: number;
  /** The server's static directory. Attacks change only its subdirectory `fuzz`. */
  readonly staticDir: string;
  /** Increments the fuzzer's counter for one kind of input sent or response received. */
  readonly count: (kind: string) => void;
};

export type FuzzAttack = (context: AttackContext) => Promise<void>;

/** Returns between `min` and `max` results of `generate`. */
export function generateSeveral<Item>(
  random: RandomState,
  min: number,
  max: number,
  generate: () => Item,
): Item[] {
  return Array.from({ length: nextInt(random, min, max) }, generate);
}

/** Calls one of the generators. */
export function generateOneOf<Item>(random: RandomState, generators: readonly (() => Item)[]): Item {
  return pickRandom(random, generators)();
}
