import type { NodeId } from '@quorate/protocols/core';
import type { Facts } from '../../src/activities/lesson/lesson.js';
import type { Oracle } from './oracle.js';

/** Returns each statement that a sentence makes, and whether it is true. */
export type Claims<RoundFacts = Facts> = (
  facts: RoundFacts,
  oracle: Oracle,
) => { readonly [statement: string]: boolean };

export type Move =
  /** Crashes and cuts off exactly these nodes, and undoes every other fault except the clock of `slowed`. */
  | { readonly down?: readonly NodeId[]; readonly cut?: readonly NodeId[]; readonly slowed?: NodeId }
  | { readonly submit: string; readonly at: NodeId }
  /** Presses one of the goal's own buttons. */
  | { readonly press: string; readonly at?: NodeId }
  /** Presses a button of the goal's view that ends the attempt. */
  | { readonly verdict: string }
  | { readonly waitMs: number };

type GoalModel<RoundFacts> = {
  /** What the goal's text says about the run so far. */
  readonly claims?: Claims<RoundFacts>;
  /** Returns the moves that the goal's text and hint ask for. They must work after any wrong move. */
  plan(facts: RoundFacts, oracle: Oracle): readonly Move[];
};

/** How a group plays a round, and the truth condition of each of its sentences. Goals by hand need no entry. */
export type RoundModel<RoundFacts = Facts> = {
  readonly goals?: { readonly [goal: string]: GoalModel<RoundFacts> };
  readonly remarks?: { readonly [remark: string]: Claims<RoundFacts> };
  readonly verdicts: { readonly [verdict: string]: Claims<RoundFacts> };
};

/** The models of some rounds, by their English titles. */
export type RoundModels<RoundFacts = Facts> = { readonly [title: string]: RoundModel<RoundFacts> };

/** Checks models against the type of their facts, and erases that type. */
export function defineModels<RoundFacts>(models: RoundModels<RoundFacts>): RoundModels {
  return models as unknown as RoundModels;
}

/** Restarts every node and restores every link. */
export const heal: Move = {};

export const nodeIsDown: Claims<{ readonly node: NodeId }> = ({ node }, oracle) => ({
  'the node is down': oracle.isDown(node),
});

export const nodeIsCutOff: Claims<{ readonly node: NodeId }> = ({ node }, oracle) => ({
  'the node is cut off': oracle.isIsolated(node),
});

/** Returns a server that still has its disk, and is none of these. */
export function pickOther(oracle: Oracle, ...nodes: readonly NodeId[]): NodeId {
  return oracle.servers.find((node) => !nodes.includes(node) && oracle.hasDisk(node)) ?? '';
}
