import type { AnyProtocol } from '@quorate/protocols/core';
import type { ManualPlay } from './manual-play.js';

/** The names of the automatic Byzantine strategies, as used in the API and in the UI. */
export const byzantineStrategies = ['equivocating', 'forge-votes', 'silent', 'colluding'] as const;
/** The name of a Byzantine strategy. "Byzantine nodes" in the API guide lists them. */
export type ByzantineStrategy = (typeof byzantineStrategies)[number];

/** Every kind of Byzantine behaviour: an automatic strategy, or `manual` for a node that is played by hand. */
export const byzantineBehaviourNames = [...byzantineStrategies, 'manual'] as const;
export type ByzantineBehaviourName = (typeof byzantineBehaviourNames)[number];

/**
 * The strategies that the simulator samples. The additional ones show nothing on a screen, but they expose missing
 * checks in a protocol that tolerates Byzantine faults (see `mutants/pbft/byzantine.ts`).
 */
export const simulatorStrategies = [
  ...byzantineStrategies,
  'corrupt-digest',
  'corrupt-view-change',
  'corrupt-checkpoint',
  'corrupt-replies',
] as const;
export type SimulatorStrategy = (typeof simulatorStrategies)[number];

/** Returns the Byzantine strategies that apply to a protocol. Without a protocol, a node can only be silent. */
export function getSupportedStrategies(
  protocol: Pick<AnyProtocol, 'byzantineStrategies'> | null,
): readonly ByzantineStrategy[] {
  return byzantineStrategies.filter(
    (strategy) => strategy === 'silent' || protocol?.byzantineStrategies?.includes(strategy),
  );
}

/**
 * Describes a node's Byzantine behaviour. Colluding nodes coordinate by sharing the same `colluders` list and
 * the same random seed, `plan`.
 */
export type ByzantineSpec<Name = ByzantineBehaviourName> = {
  /** At least one strategy, without duplicates. Each is applied to the output of the previous one. */
  readonly strategies: readonly Name[];
  readonly plan: number;
  /** The ids of all Byzantine nodes that act together, including this one. */
  readonly colluders: readonly string[];
  /** The player's choices, if `strategies` includes `manual`. */
  readonly play?: ManualPlay;
};

/** A `ByzantineSpec` as the runtime accepts it, which may include the simulator's strategies. */
export type AdversarySpec = ByzantineSpec<SimulatorStrategy | 'manual'>;
