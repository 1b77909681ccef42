import { type NodeId, unreachable } from '@quorate/protocols/core';
import {
  ImpossibleStepError,
  type MessageFilter,
  type ObservableNodeState,
  type ScriptedCluster,
} from '../src/index.js';
import { formatNodeSelector } from './format.js';
import type { MessageSelector, NodeRef, NodeSelector, NodeSelectorKeyword } from './steps.js';

/** Thrown when a valid node selector, such as `leader`, currently matches no node. */
export class NoMatchingNodeError extends ImpossibleStepError {}

/** Resolves the node numbers, roles and names in a script step to node ids, at the time the step runs. */
export class NodeResolver {
  readonly ids: readonly NodeId[];
  readonly #cluster: ScriptedCluster;
  readonly #names = new Map<string, NodeId>();
  /** The groups of nodes into which the most recent network partition split the cluster. */
  #sides: readonly (readonly NodeId[])[] = [];

  constructor(cluster: ScriptedCluster) {
    this.ids = cluster.ids;
    this.#cluster = cluster;
  }

  name(name: string, node: NodeId): void {
    this.#names.set(name, node);
  }

  setPartition(sides: readonly (readonly NodeId[])[]): void {
    this.#sides = sides;
  }

  /**
   * Returns the selected nodes in numeric order, without duplicates. Throws an `ImpossibleStepError` if a
   * selector currently matches no node.
   */
  resolve({ of, but }: NodeSelector): readonly NodeId[] {
    const chosen = new Set(of.flatMap((target) => this.#resolveTarget(target)));
    for (const target of but) for (const id of this.#resolveTarget(target)) chosen.delete(id);
    const ids = this.ids.filter((id) => chosen.has(id));
    if (ids.length === 0)
      throw new NoMatchingNodeError(`${formatNodeSelector({ of, but })} matches no node now`);
    return ids;
  }

  resolveOne(nodes: NodeSelector): NodeId {
    const [id, ...others] = this.resolve(nodes);
    if (id !== undefined && others.length === 0) return id;
    throw new ImpossibleStepError(
      `${formatNodeSelector(nodes)} is ${[id, ...others].join(', ')}: name one of them`,
    );
  }

  /**
   * Returns the selected nodes, or all running nodes if `nodes` is null. Throws if there are none, because a
   * check on no nodes would always pass.
   */
  resolveOrUp(nodes: NodeSelector | null): readonly NodeId[] {
    if (nodes !== null) return this.resolve(nodes);
    const up = this.ids.filter((id) => this.#cluster.inspect(id).up);
    if (up.length === 0) throw new NoMatchingNodeError('no node is up');
    return up;
  }

  filter({ kinds, from, to }: MessageSelector): MessageFilter {
    return {
      kinds,
      from: from === null ? null : this.resolve(from),
      to: to === null ? null : this.resolve(to),
    };
  }

  /** Returns the nodes that consider themselves leader, highest epoch first. */
  leaders(): readonly NodeId[] {
    const epoch = (id: NodeId): number => this.#cluster.inspect(id).observation?.epoch ?? 0;
    return this.ids
      .filter((id) => isLeader(id, this.#cluster.inspect(id)))
      .sort((a, b) => epoch(b) - epoch(a) || this.ids.indexOf(a) - this.ids.indexOf(b));
  }

  #resolveTarget(target: NodeRef): readonly NodeId[] {
    switch (target.kind) {
      case 'node': {
        const id = this.ids[target.number - 1];
        if (id !== undefined) return [id];
        throw new ImpossibleStepError(
          `there is no node ${target.number}: the cluster has ${this.ids.length}`,
        );
      }
      case 'name': {
        const id = this.#names.get(target.name);
        if (id !== undefined) return [id];
        throw new ImpossibleStepError(
          `no node is called ${target.name}: write call leader as ${target.name} first`,
        );
      }
      case 'role':
        return this.#resolveRole(target.role);
      default:
        return unreachable(target);
    }
  }

  #resolveRole(role: NodeSelectorKeyword): readonly NodeId[] {
    const isUp = (id: NodeId): boolean => this.#cluster.inspect(id).up;
    switch (role) {
      case 'all':
        return this.ids;
      case 'up':
        return this.ids.filter(isUp);
      case 'down':
        return this.ids.filter((id) => !isUp(id));
      case 'leader':
        return [this.#leader()];
      case 'follower':
        return this.#followers().slice(0, 1);
      case 'followers':
        return this.#followers();
      case 'majority':
        return this.#side((side) => 2 * side.length > this.ids.length);
      case 'minority':
        return this.#side((side) => 2 * side.length < this.ids.length);
      default:
        return unreachable(role);
    }
  }

  #leader(): NodeId {
    const [leader] = this.leaders();
    if (leader !== undefined) return leader;
    throw new NoMatchingNodeError('there is no leader now: write run until leader first');
  }

  #followers(): readonly NodeId[] {
    const leader = this.#leader();
    return this.ids.filter((id) => id !== leader && this.#cluster.inspect(id).up);
  }

  #side(fits: (side: readonly NodeId[]) => boolean): readonly NodeId[] {
    const side = this.#sides.find(fits);
    if (side !== undefined) return side;
    throw new NoMatchingNodeError('the cluster has no such side now: write partition or isolate first');
  }
}

/** Returns whether the node considers itself the leader. */
export function isLeader(id: NodeId, { observation }: ObservableNodeState): boolean {
  return observation !== null && observation.leader === id;
}
