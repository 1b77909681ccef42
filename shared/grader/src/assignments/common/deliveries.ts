import { evictOldest } from '@quorate/protocols/core';
import type { Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { quote } from './rules.js';

type Broadcast = {
  /**
   * The first value that was observed for this broadcast. `witness` is the node that broadcast or delivered
   * it.
   */
  readonly value: string;
  readonly witness: string;
  /** The node that received the request, unless it has restarted since. */
  origin: string | null;
  readonly deliveredBy: Set<string>;
};

/**
 * A broadcast that `node` must deliver but has not. It is required because `source` has broadcast or
 * delivered it.
 */
export type MissingDelivery = {
  readonly name: string;
  readonly value: string;
  readonly node: string;
  readonly source: string;
  readonly isOrigin: boolean;
};

const maxBroadcasts = 1_000;

/** Tracks which nodes have delivered the latest broadcasts. A delivery may be added before its request. */
export class Deliveries {
  private readonly broadcasts = new Map<string, Broadcast>();

  constructor(
    private readonly text: AssignmentsText['broadcast'],
    private readonly isLive: boolean,
  ) {}

  /**
   * Records a request or a delivery of a broadcast. Returns a violation if the value differs from the one
   * recorded earlier.
   */
  add(kind: 'request' | 'delivery', node: string, name: string, value: string): Violation | null {
    const broadcast = this.broadcasts.get(name) ?? {
      value,
      witness: node,
      origin: null,
      deliveredBy: new Set(),
    };
    this.broadcasts.set(name, broadcast);
    if (this.isLive) evictOldest(this.broadcasts, maxBroadcasts);
    if (kind === 'request') broadcast.origin = node;
    else broadcast.deliveredBy.add(node);
    if (value === broadcast.value) return null;
    const { witness } = broadcast;
    const report = this.text.conflict(quote(name), witness, quote(broadcast.value), node, quote(value));
    return { ...report, nodes: [...new Set([witness, node])] };
  }

  /** Records a restart. A request may be lost if its node crashes before any node has delivered it. */
  restart(node: string): void {
    for (const broadcast of this.broadcasts.values()) if (broadcast.origin === node) broadcast.origin = null;
  }

  findMissing(nodes: readonly string[]): MissingDelivery | null {
    for (const [name, { value, origin, deliveredBy }] of this.broadcasts) {
      const node = nodes.find((id) => !deliveredBy.has(id));
      if (node === undefined) continue;
      const source = nodes.find((id) => id === origin) ?? nodes.find((id) => deliveredBy.has(id));
      if (source !== undefined) return { name, value, node, source, isOrigin: source === origin };
    }
    return null;
  }

  /** Describes a missing delivery, followed by a sentence about its likely cause. */
  describe({ name, node, source, isOrigin }: MissingDelivery, cause: string): Violation {
    const { title, explanation } = this.text[isOrigin ? 'validity' : 'agreement'](source, quote(name), node);
    return { title, explanation: `${explanation} ${cause}`, nodes: [...new Set([source, node])] };
  }
}
