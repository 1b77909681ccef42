import type { BestEffortMessage } from '@quorate/protocols/best-effort/messages.js';
import type { BestEffortOptions } from '@quorate/protocols/best-effort/options.js';
import type { BestEffortState } from '@quorate/protocols/best-effort/state.js';
import {
  defineInvariants,
  type Effect,
  formatBroadcastId,
  isDeliveredBroadcast,
  type NodeId,
  type ProcessEvent,
  type Violation,
} from '@quorate/protocols/core';
import { BroadcastChecker, commonInvariantDescriptions } from '../common/broadcast-checker.js';

const descriptions = {
  ...commonInvariantDescriptions,
  'no-duplication': 'No node delivers a broadcast twice in one incarnation.',
  validity:
    'If the sender does not crash, every node that it knew and that does not crash eventually delivers the broadcast, unless the sender dropped it from a full queue.',
} as const;

/**
 * Checks the properties of best-effort broadcast (module 3.1): BEB1 validity, BEB2 no duplication and BEB3 no
 * creation. Agreement is not guaranteed.
 */
export class BestEffortChecker extends BroadcastChecker<BestEffortState, BestEffortMessage> {
  readonly invariants = defineInvariants(descriptions);
  private readonly options: BestEffortOptions;
  private readonly givenUp = new Set<string>();
  /**
   * For each broadcast, the nodes that should deliver it, which are those that its sender knew of when
   * sending. Each node maps to its incarnation at that time.
   */
  private readonly receivers = new Map<string, ReadonlyMap<NodeId, number>>();

  constructor(nodes: readonly NodeId[], options: BestEffortOptions) {
    super(nodes, false);
    this.options = options;
  }

  protected checkStep(
    node: NodeId,
    state: BestEffortState,
    _event: ProcessEvent<BestEffortMessage>,
    effects: readonly Effect<BestEffortMessage>[],
  ): Violation | null {
    for (const effect of effects) {
      if (effect.type === 'note' && effect.code === 'broadcast-dropped') {
        const { to, incarnation, sequence } = effect.data;
        this.givenUp.add(`${node}/${incarnation}/${sequence} to ${to}`);
      }
      if (
        effect.type === 'indicate' &&
        isDeliveredBroadcast(effect.output) &&
        effect.output.origin === node
      ) {
        const known = [node, ...Object.keys(state.peers)];
        const incarnations = known.map((other) => [other, this.memberOf(other).crashCount] as const);
        this.receivers.set(formatBroadcastId(effect.output), new Map(incarnations));
      }
    }
    return null;
  }

  /**
   * Checks validity at the end of a run. The check is skipped if retransmission is off, because any message
   * may then be lost.
   */
  atQuiescence(remaining: readonly NodeId[]): Violation | null {
    if (this.options.retransmitMs === 0) return null;
    for (const [name, { id, acceptedIn }] of this.known) {
      if (acceptedIn === null || !remaining.includes(id.origin)) continue;
      if (!this.hasNotCrashedSince(id.origin, acceptedIn)) continue;
      for (const node of remaining) {
        if (this.memberOf(node).delivered.has(name) || this.givenUp.has(`${name} to ${node}`)) continue;
        const incarnationThen = this.receivers.get(name)?.get(node);
        if (incarnationThen === undefined || !this.hasNotCrashedSince(node, incarnationThen)) continue;
        return {
          invariant: 'validity',
          node,
          reason: `it never delivered ${name}, although the origin has not crashed since`,
        };
      }
    }
    return null;
  }
}
