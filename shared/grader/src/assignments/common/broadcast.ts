/* The checks that reliable broadcast and gossip share. */
import type * as v from 'valibot';
import type { Tagged } from '../../sdk/index.js';
import { defineFormat, requestIdSchema, shortText } from '../harness/formats.js';
import type { Checker, NodeRules, Step, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { Deliveries, type MissingDelivery } from './deliveries.js';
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
  readonly causes: Record<'notSent' | 'lost' | 'restarted', (source: string, node: string) => string>;
  /** Whether a node must remember its deliveries across restarts. */
  readonly isDurable: boolean;
  /** Returns the broadcasts that a message carries. */
  listItems(message: Message): readonly Item[];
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

  findPending(nodes: readonly string[]): Violation | null {
    const missing = this.deliveries.findMissing(nodes);
    return missing && this.deliveries.describe(missing, this.explain(missing));
  }

  private explain({ name, node, source, isOrigin }: MissingDelivery): string {
    const { text, causes } = this.options;
    const incarnation = this.getIncarnation(source);
    if (this.history.get(['received', name]).has(node)) return text.ignored(node);
    if (this.history.get(['sent', name, source, incarnation]).has(node)) return causes.lost(source, node);
    return causes[incarnation > 1 && !isOrigin ? 'restarted' : 'notSent'](source, node);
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
