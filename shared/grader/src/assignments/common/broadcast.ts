/* The checks that the broadcast assignments share. */

import { evictOldest } from '@quorate/protocols/core';
import type * as v from 'valibot';
import type { Tagged } from '../../sdk/index.js';
import { first, last, receives, receivesRequest, sends, starts } from '../harness/cause.js';
import { defineFormat, requestIdSchema, shortText } from '../harness/formats.js';
import type { Cause, Checker, LateViolation, NodeRules, Step, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { History, NodeHistory } from './history.js';
import { checkEmitted, listSends, quote, type ViolationText } from './rules.js';

export const broadcastItemFields = { id: requestIdSchema, value: shortText };
export const broadcastRequest = defineFormat('broadcast', { value: shortText });
export const deliverOutput = defineFormat('deliver', broadcastItemFields);

type Item = { readonly id: string; readonly value: string };
type Delivery = v.InferOutput<typeof deliverOutput>;
type BroadcastStep<Message> = Step<Message, v.InferOutput<typeof broadcastRequest>, Delivery>;

export type BroadcastOptions<Message> = {
  readonly text: AssignmentsText['broadcast'];
  /** For each possible cause, a function that explains why a broadcast from `source` never reached `node`. */
  readonly advice: Record<'notSent' | 'lost' | 'restarted', (source: string, node: string) => string>;
  /** Whether a node must remember its deliveries across restarts. */
  readonly isDurable: boolean;
  /** Returns the broadcasts that a message carries. */
  listItems(message: Message): readonly Item[];
  /** Returns the fields of a message that carries the broadcast with this id. */
  describeCarrier(id: string): object;
};

function listReceived<Message>({ input }: BroadcastStep<Message>, options: BroadcastOptions<Message>) {
  if (input.kind === 'request') return [input.request];
  return input.kind === 'message' ? options.listItems(input.message) : [];
}

/** Checks validity and agreement. */
export class BroadcastChecker<Message> implements Checker<BroadcastStep<Message>> {
  private readonly deliveries: Deliveries;
  private readonly history: History;
  private readonly incarnations = new Map<string, number>();

  constructor(
    private readonly options: BroadcastOptions<Message>,
    isLive: boolean,
  ) {
    this.deliveries = new Deliveries(options.text, isLive);
    this.history = new History(isLive);
  }

  afterStep(step: BroadcastStep<Message>): Violation | null {
    const { node, input, actions } = step;
    const { deliveries, history, options } = this;
    if (input.kind === 'start') {
      deliveries.restart(node);
      this.incarnations.set(node, this.getIncarnation(node) + 1);
    }
    for (const { id } of listReceived(step, options)) history.add(['received', id], node);
    for (const { to, message } of listSends(actions))
      for (const { id } of options.listItems(message))
        history.add(['sent', id, node, this.getIncarnation(node)], to);
    const violations = actions
      .filter((action) => action.kind === 'output')
      .map(({ output }) => deliveries.add('delivery', node, output.id, output.value));
    if (input.kind === 'request')
      violations.push(deliveries.add('request', node, input.request.id, input.request.value));
    return violations.find((violation) => violation !== null) ?? null;
  }

  findPending(nodes: readonly string[]): LateViolation | null {
    const missing = this.deliveries.findMissing(nodes);
    return missing && this.deliveries.describe(missing, this.explain(missing));
  }

  private explain({ name: id, node, source, isOrigin }: MissingDelivery): Diagnosis {
    const { text, advice } = this.options;
    const incarnation = this.getIncarnation(source);
    const carrier = this.options.describeCarrier(id);
    const arrivals = [receivesRequest({ id }), receives(carrier)];
    if (this.history.get(['received', id]).has(node))
      return { advice: text.ignored(node), cause: first('noReaction', node, ...arrivals) };
    if (this.history.get(['sent', id, source, incarnation]).has(node))
      return { advice: advice.lost(source, node), cause: last('noRepeat', source, sends(carrier, node)) };
    return incarnation > 1 && !isOrigin
      ? { advice: advice.restarted(source, node), cause: last('noReaction', source, starts) }
      : { advice: advice.notSent(source, node), cause: first('noReaction', source, ...arrivals) };
  }

  private getIncarnation(node: string): number {
    return this.incarnations.get(node) ?? 0;
  }
}

const isDelivery = (emitted: Tagged): emitted is Delivery => emitted.type === 'deliver';

/** Checks that a node sends and delivers only what it has received, and delivers nothing twice. */
export class BroadcastRules<Message extends Tagged> implements NodeRules<BroadcastStep<Message>> {
  private readonly history: NodeHistory;

  constructor(
    private readonly node: string,
    private readonly options: BroadcastOptions<Message>,
    isLive: boolean,
  ) {
    this.history = new NodeHistory(isLive);
  }

  afterStep(step: BroadcastStep<Message>): Violation | null {
    this.history.beginStep(step);
    for (const { id, value } of listReceived(step, this.options)) this.history.add(['received', id], value);
    return checkEmitted(step, (emitted) =>
      isDelivery(emitted)
        ? (this.checkReceived(emitted.type, [emitted]) ?? this.checkFirstDelivery(emitted.id))
        : this.checkReceived(emitted.type, this.options.listItems(emitted)),
    );
  }

  private checkReceived(type: string, items: readonly Item[]): ViolationText | null {
    const created = items.find(({ id, value }) => !this.history.get(['received', id]).has(value));
    if (created === undefined || !this.history.isComplete) return null;
    return this.options.text.created(this.node, type, quote(created.id), quote(created.value));
  }

  private checkFirstDelivery(id: string): ViolationText | null {
    const { text, isDurable } = this.options;
    const incarnation = String(this.history.incarnation);
    const earlier = this.history.get(['delivered', id]);
    if (earlier.has(incarnation)) return text.duplicate(this.node, quote(id));
    if (isDurable && earlier.size > 0) return text.duplicateAfterRestart(this.node, quote(id));
    this.history.add(['delivered', id], incarnation);
    return null;
  }
}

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

/** A sentence about the likely mistake, and the step that shows it. */
export type Diagnosis = { readonly advice: string; readonly cause: Cause };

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
  describe({ name, node, source, isOrigin }: MissingDelivery, { advice, cause }: Diagnosis): LateViolation {
    const { title, explanation } = this.text[isOrigin ? 'validity' : 'agreement'](source, quote(name), node);
    return {
      title,
      explanation: `${explanation} ${advice}`,
      nodes: [...new Set([source, node])],
      causes: [cause],
    };
  }
}
