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

/** Who lies in a run, and how. */
export type Liars = ReadonlyMap<NodeId, LiarSpec>;
export const nobodyLies: Liars = new Map();

/** In so many seeds one more lies than the protocol bears, all of them together. */
const beyondChance = 0.02;
/** Of the others one in two has no liar at all. */
const liarsChance = 0.5;
/** In so many liars two strategies compose. */
const secondLieChance = 0.25;

/**
 * Draws who lies, from the start to the end, the healed world included: with those who go for good no more than the protocol bears.
 * Several share a plan, which matters where they collude. In few seeds they are one more, of which nothing is expected.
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

/** One more than the protocol bears at its best, f + 1, all of whom collude: those who stay, as far as there are enough. */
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

/** Whether more lie, or are gone, than the protocol bears: then rules may fall, and that they did is no fault of its. */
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
