import {
  type Effect,
  isDeliveredBroadcast,
  type NodeId,
  type ProcessEvent,
  type Violation,
} from '@quorate/protocols/core';
import { type GossipMessage, getMessageKey } from '@quorate/protocols/gossip/messages.js';
import type { OverlayNodeState } from '@quorate/protocols/gossip/state.js';

/**
 * Checks that Plumtree's eager links, which carry full messages, form a spanning tree.
 *
 * Plumtree guarantees this only after an undisturbed broadcast. The check is therefore skipped after:
 * - concurrent broadcasts, which may each prune a link that the other needs
 * - a new neighbour, whose link stays eager until a duplicate arrives
 * - an anti-entropy repair, which delivers a message without adding a link
 * - a GRAFT for an earlier message, which adds a redundant link
 * - a tree optimisation, whose GRAFT may cross a PRUNE
 * - a push that `fanOutMax` limits, because a redundant link is pruned only if it carries a duplicate
 */
export class SpanningTreeChecker {
  private readonly eager = new Map<NodeId, readonly NodeId[]>();
  private readonly neighbours = new Map<NodeId, string>();
  /** True if no broadcast has started since the network was last idle. */
  private isQuiet = false;
  /**
   * True if the last broadcast started in an idle network and nothing else has changed the spanning tree
   * since.
   */
  private isUndisturbed = false;
  private last = '';

  afterStep(
    node: NodeId,
    state: OverlayNodeState,
    event: ProcessEvent<GossipMessage>,
    effects: readonly Effect<GossipMessage>[],
  ): void {
    const { membership, tree } = state;
    const taken = effects.filter(({ type }) => type === 'reply').length;
    if (taken > 0) {
      this.isUndisturbed = this.isQuiet && taken === 1;
      this.isQuiet = false;
      this.last = ownBroadcastKey(node, effects);
    }
    const neighbours = membership.active.map((neighbour) => neighbour.node).join(' ');
    if (
      neighbours !== this.neighbours.get(node) ||
      isRepair(event) ||
      hasSkippedEagerLink(state) ||
      effects.some((effect) => isUnrelatedTreeChange(effect, this.last))
    )
      this.isUndisturbed = false;
    this.neighbours.set(node, neighbours);
    this.eager.set(node, [...tree.eager]);
  }

  afterCrash(node: NodeId): void {
    this.eager.delete(node);
    this.neighbours.delete(node);
    this.isUndisturbed = false;
  }

  /** Records that all broadcasts so far have finished spreading. */
  markQuiescent(): void {
    this.isQuiet = true;
  }

  checkAtQuiescence(remaining: readonly NodeId[]): Violation | null {
    const [first] = remaining;
    if (!this.isUndisturbed || first === undefined) return null;
    const reached = new Set([first]);
    let ends = 0;
    for (const node of reached) {
      for (const other of this.eager.get(node) ?? []) {
        if (this.eager.get(other)?.includes(node) !== true)
          return {
            invariant: 'spanning-tree',
            node,
            reason: `its link to ${other} is eager only at this end`,
          };
        reached.add(other);
        ends += 1;
      }
    }
    const lone = remaining.find((node) => !reached.has(node));
    if (lone !== undefined)
      return {
        invariant: 'spanning-tree',
        node: lone,
        reason: `it is not reachable from ${first} through eager links`,
      };
    const links = ends / 2;
    if (links === remaining.length - 1) return null;
    return {
      invariant: 'spanning-tree',
      node: first,
      reason: `${links} eager links join ${remaining.length} nodes`,
    };
  }
}

function hasSkippedEagerLink({ options, tree }: OverlayNodeState): boolean {
  return (
    options.fanOutMax > 0 &&
    tree.lazyQueue.some(({ owedTo }) => owedTo.some((node) => tree.eager.includes(node)))
  );
}

function isRepair(event: ProcessEvent<GossipMessage>): boolean {
  if (event.type !== 'deliver') return false;
  const { message } = event;
  return message.type === 'repair' || (message.type === 'gossip' && message.isRepair);
}

/**
 * Returns the key of the broadcast that `node` itself sent and that these effects deliver. Returns an empty
 * string if there is none.
 */
function ownBroadcastKey(node: NodeId, effects: readonly Effect<GossipMessage>[]): string {
  for (const effect of effects)
    if (effect.type === 'indicate' && isDeliveredBroadcast(effect.output) && effect.output.origin === node)
      return getMessageKey(effect.output);
  return '';
}

/**
 * Returns whether the effect changes the tree for a reason other than the last broadcast: an optimisation, or
 * a GRAFT for an earlier message.
 */
function isUnrelatedTreeChange(effect: Effect<GossipMessage>, last: string): boolean {
  if (effect.type === 'note') return effect.code === 'tree-optimized';
  if (effect.type !== 'send' || effect.message.type !== 'graft') return false;
  return effect.message.message !== null && getMessageKey(effect.message.message) !== last;
}
