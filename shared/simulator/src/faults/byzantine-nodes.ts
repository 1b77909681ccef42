import {
  type NodeId,
  nextBoolean,
  nextInt,
  nextUint32,
  pickRandom,
  seedRandom,
  shuffled,
} from '@quorate/protocols/core';
import { type AdversarySpec, type SimulatorStrategy, simulatorStrategies } from '@quorate/runtime/faults';
import type { SimulatedProtocol } from '../verification.js';
import type { FaultBudget } from './budget.js';

/** The Byzantine nodes of a run and their behaviour. */
export type ByzantineNodes = ReadonlyMap<NodeId, AdversarySpec>;
export const noByzantineNodes: ByzantineNodes = new Map();

/** Fraction of seeds with one more Byzantine node than the protocol tolerates, all colluding. */
const overBudgetChance = 0.02;
/**
 * Fraction of seeds that have Byzantine nodes, among the seeds that stay within the protocol's fault model.
 */
const byzantineChance = 0.5;
/** Fraction of Byzantine nodes that combine two strategies. */
const secondStrategyChance = 0.25;

/**
 * Randomly selects the nodes that are Byzantine for the whole run. Normally the Byzantine and permanently
 * lost nodes together number no more than the protocol tolerates. A few seeds exceed that limit by one on
 * purpose.
 */
export function sampleByzantineNodes(
  seed: number,
  { mutator, faultModel }: SimulatedProtocol,
  voters: readonly NodeId[],
  { gone }: FaultBudget,
): ByzantineNodes {
  if (mutator === undefined || faultModel.maxByzantineNodes === undefined) return noByzantineNodes;
  const random = seedRandom(seed, 'liars');
  const tolerated = faultModel.maxByzantineNodes(voters.length);
  const isOverBudget = nextBoolean(random, overBudgetChance) && gone.length === 0;
  const most = tolerated - gone.length;
  if (!isOverBudget && (!nextBoolean(random, byzantineChance) || most < 1)) return noByzantineNodes;
  const staying = voters.filter((voter) => !gone.some(({ node }) => node === voter));
  const colluders = shuffled(random, staying).slice(
    0,
    isOverBudget ? tolerated + 1 : nextInt(random, 1, most),
  );
  const plan = nextUint32(random);
  const allCollude = isOverBudget || nextBoolean(random, 0.25);
  const behaviours = colluders.map((): readonly SimulatorStrategy[] => [
    allCollude ? 'colluding' : pickRandom(random, simulatorStrategies),
  ]);
  const both = behaviours.map((own) =>
    nextBoolean(random, secondStrategyChance) ? [...own, pickRandom(random, simulatorStrategies)] : own,
  );
  return new Map(
    colluders.map((node, i) => [node, { strategies: [...new Set(both[i])], plan, colluders }] as const),
  );
}

/**
 * Samples f + 1 colluding nodes, one more than the protocol tolerates with default options. Prefers nodes
 * that are not lost permanently.
 */
export function sampleExcessByzantineNodes(
  seed: number,
  { faultModel }: SimulatedProtocol,
  voters: readonly NodeId[],
  { gone }: FaultBudget,
): ByzantineNodes {
  const random = seedRandom(seed, 'liars');
  const isLost = (voter: NodeId): boolean => gone.some(({ node }) => node === voter);
  const order = shuffled(random, voters);
  const able = [...order.filter((voter) => !isLost(voter)), ...order.filter(isLost)];
  const colluders = able.slice(0, (faultModel.maxByzantineNodes?.(voters.length) ?? 0) + 1);
  const plan = nextUint32(random);
  return new Map(colluders.map((node) => [node, { strategies: ['colluding'], plan, colluders }] as const));
}

/**
 * Returns whether Byzantine and lost nodes together exceed the protocol's fault model, in which case
 * violations are not bugs.
 */
export function exceedsByzantineBound(
  { faultModel }: SimulatedProtocol,
  voters: readonly NodeId[],
  byzantineNodes: ByzantineNodes,
  goneCount: number,
): boolean {
  if (byzantineNodes.size === 0) return false;
  return byzantineNodes.size + goneCount > (faultModel.maxByzantineNodes?.(voters.length) ?? 0);
}
