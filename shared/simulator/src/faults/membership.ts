import {
  type AdminAction,
  type AnyProtocol,
  allowsReconfiguration,
  type NodeId,
  nextBoolean,
  nextFloat,
  nextInt,
  pickRandom,
  type RandomState,
  seedRandom,
} from '@quorate/protocols/core';
import type { VirtualNode } from '../cluster/node.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import type { FaultBudget } from './budget.js';
import { sampleExponential } from './sampling.js';

/** A seed's plan for membership changes and leadership transfers. */
export type MembershipPlan = {
  /** The initial voters. The other nodes wait to be added. */
  readonly voters: readonly NodeId[];
  /** Mean time between administrator requests in ms, or 0 for none. */
  readonly changeEveryMs: number;
  readonly transferChance: number;
  /**
   * Whether voters are removed one at a time until one is left and then added back. Otherwise random sets are
   * requested.
   */
  readonly isStepwise: boolean;
};

/**
 * Randomly selects the initial voters. A third of the seeds leave some nodes out, unless the protocol
 * replicates a log.
 */
export function sampleVoters(
  { kind, voters }: AnyProtocol,
  nodes: readonly NodeId[],
  seed: number,
): readonly NodeId[] {
  if (nodes.length <= voters.min || kind === 'log') return nodes;
  const random = seedRandom(seed, 'voters');
  return nextBoolean(random, 1 / 3) ? nodes.slice(0, nextInt(random, voters.min, nodes.length - 1)) : nodes;
}

/**
 * Randomly decides whether and how often a run changes its voters and leader. A run that loses nodes
 * permanently makes no changes, because a smaller voter set could lose its majority.
 */
export function sampleMembershipPlan(
  protocol: AnyProtocol,
  nodes: readonly NodeId[],
  seed: number,
  { gone }: FaultBudget,
  protocolOptions?: unknown,
): MembershipPlan {
  const random = seedRandom(seed, 'membership');
  const changes =
    allowsReconfiguration(protocol, protocolOptions) &&
    nodes.length > 1 &&
    gone.length === 0 &&
    nextBoolean(random, 0.5);
  if (!changes) {
    return { voters: nodes, changeEveryMs: 0, transferChance: 0, isStepwise: false };
  }
  const voters = nodes.slice(0, nextInt(random, 1, nodes.length));
  return {
    voters,
    changeEveryMs: 100 + nextFloat(random) * 2_000,
    transferChance: nextFloat(random) * 0.6,
    isStepwise: nextBoolean(random, 0.5),
  };
}

/**
 * Simulates an administrator who keeps requesting reconfigurations and leadership transfers, regardless of
 * earlier results.
 */
export class MembershipChangeDriver {
  private readonly cluster: SeedCluster;
  private readonly plan: MembershipPlan;
  private readonly random: RandomState;
  private active = true;
  private isGrowing = false;
  /** Number of requests that succeeded. */
  done = 0;

  constructor(cluster: SeedCluster, plan: MembershipPlan, random: RandomState) {
    this.cluster = cluster;
    this.plan = plan;
    this.random = random;
    if (plan.changeEveryMs > 0) this.scheduleNext();
  }

  stop(): void {
    this.active = false;
  }

  private scheduleNext(): void {
    this.cluster.scheduler.schedule(sampleExponential(this.random, this.plan.changeEveryMs), () => {
      if (!this.active) return;
      const node: VirtualNode = pickRandom(this.random, this.cluster.nodes);
      node.control(this.sampleAction(), simulatedRunId, (answer) => {
        if (answer.ok) this.done += 1;
      });
      this.scheduleNext();
    });
  }

  private sampleAction(): AdminAction {
    const ids = this.cluster.nodes.map(({ id }) => id);
    if (nextBoolean(this.random, this.plan.transferChance)) {
      return { kind: 'transferLeadership', to: pickRandom(this.random, ids) };
    }
    const voters = this.plan.isStepwise
      ? this.sampleStep(ids)
      : ids.filter(() => nextBoolean(this.random, 0.6));
    return { kind: 'reconfigure', voters: voters.length === 0 ? [pickRandom(this.random, ids)] : voters };
  }

  /**
   * Returns the current voters with one node added or removed. Usually does not remove the leader, so that
   * the leader ends up as the only voter.
   */
  private sampleStep(ids: readonly NodeId[]): readonly NodeId[] {
    const { leader } = this.cluster;
    const now = (leader === null ? null : this.cluster.observed(leader.id)?.voters) ?? ids;
    if (now.length <= 1) this.isGrowing = true;
    else if (now.length >= ids.length) this.isGrowing = false;
    if (this.isGrowing)
      return [
        ...now,
        pickRandom(
          this.random,
          ids.filter((id) => !now.includes(id)),
        ),
      ];
    const others = now.filter((id) => id !== leader?.id);
    const leaving = pickRandom(
      this.random,
      nextBoolean(this.random, 0.8) && others.length > 0 ? others : now,
    );
    return now.filter((id) => id !== leaving);
  }
}
