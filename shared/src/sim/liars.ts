import {
  type AnyProtocol,
  type NodeId,
  nextChance,
  nextInt,
  nextUint32,
  pick,
  seedRandom,
  shuffled,
} from '../core/index.js';
import { type LiarSpec, type Strategy, strategiesIn } from '../faults/index.js';
import type { FaultBudget } from './budget.js';

/** The Byzantine nodes of a run and their behaviour. */
export type Liars = ReadonlyMap<NodeId, LiarSpec>;
export const nobodyLies: Liars = new Map();

/** Fraction of seeds with one more Byzantine node than the protocol tolerates, all colluding. */
const beyondChance = 0.02;
/** Fraction of the remaining seeds that have any Byzantine node. */
const liarsChance = 0.5;
/** Fraction of Byzantine nodes that combine two strategies. */
const secondLieChance = 0.25;

/**
 * Samples the nodes that are Byzantine for the whole run, including after healing. Together with permanently
 * lost nodes they stay within the protocol's fault model, except in a few seeds that have one more and
 * guarantee nothing. They share one plan, which matters when they collude.
 */
export function drawLiars(
  seed: number,
  { forgery, bears }: AnyProtocol,
  options: unknown,
  voters: readonly NodeId[],
  { gone }: FaultBudget,
): Liars {
  if (forgery === undefined || bears.liars === undefined) return nobodyLies;
  const random = seedRandom(seed, 'liars');
  const borne = bears.liars(voters.length, options);
  const isBeyond = nextChance(random, beyondChance) && gone.length === 0;
  const most = borne - gone.length;
  if (!isBeyond && (!nextChance(random, liarsChance) || most < 1)) return nobodyLies;
  const staying = voters.filter((voter) => !gone.some(({ node }) => node === voter));
  const club = shuffled(random, staying).slice(0, isBeyond ? borne + 1 : nextInt(random, 1, most));
  const plan = nextUint32(random);
  const isClub = isBeyond || nextChance(random, 0.25);
  const strategies = strategiesIn(forgery);
  const lies = club.map((): readonly Strategy[] => [isClub ? 'colluding' : pick(random, strategies)]);
  const both = lies.map((own) =>
    nextChance(random, secondLieChance) ? [...own, pick(random, strategies)] : own,
  );
  return new Map(club.map((node, i) => [node, { strategies: [...new Set(both[i])], plan, club }] as const));
}

/**
 * Samples f + 1 colluding nodes, one more than the protocol tolerates with default options. Prefers nodes
 * that are not lost permanently.
 */
export function drawLiarsBeyond(
  seed: number,
  { bears, parseOptions }: AnyProtocol,
  voters: readonly NodeId[],
  { gone }: FaultBudget,
): Liars {
  const random = seedRandom(seed, 'liars');
  const goes = (voter: NodeId): boolean => gone.some(({ node }) => node === voter);
  const drawn = shuffled(random, voters);
  const able = [...drawn.filter((voter) => !goes(voter)), ...drawn.filter(goes)];
  const club = able.slice(0, (bears.liars?.(voters.length, parseOptions({})) ?? 0) + 1);
  const plan = nextUint32(random);
  return new Map(club.map((node) => [node, { strategies: ['colluding'], plan, club }] as const));
}

/**
 * Returns whether Byzantine and lost nodes together exceed the protocol's fault model, in which case
 * violations are not bugs.
 */
export function isBeyondLiars(
  { bears }: AnyProtocol,
  options: unknown,
  voters: readonly NodeId[],
  liars: Liars,
  goneCount: number,
): boolean {
  if (liars.size === 0) return false;
  return liars.size + goneCount > (bears.liars?.(voters.length, options) ?? 0);
}
