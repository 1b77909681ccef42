import {
  type Effect,
  emptyDisk,
  isDeliveredBroadcast,
  type NodeId,
  type Process,
  type ProcessEvent,
  TimerQueue,
} from '../../src/core/index.js';
import { encodeTestPayload } from '../index.js';

type Body<Message> =
  ProcessEvent<Message> extends infer E ? (E extends { now: number } ? Omit<E, 'now'> : never) : never;

type Member<State> = {
  readonly state: State;
  readonly linkRequests: Set<NodeId>;
  readonly timers: Map<string, () => void>;
  readonly delivered: string[];
};

const linkMs = 50;
const messageMs = 2;
const flushMs = 1;

/**
 * Simulates a cluster that is too large to connect every pair of nodes. Two nodes have a link only while at
 * least one of them requests it.
 */
export class PartiallyConnectedRoom<State, Message> {
  readonly #process: Process<State, Message, unknown>;
  readonly #members = new Map<NodeId, Member<State>>();
  readonly #links = new Set<string>();
  readonly #queue = new TimerQueue();
  #nowMs = 0;

  constructor(
    process: Process<State, Message, unknown>,
    { options, voters, others }: { options: unknown; voters: readonly NodeId[]; others: readonly NodeId[] },
  ) {
    this.#process = process;
    const nodes = [...voters, ...others];
    nodes.forEach((self, seed) => {
      const state = process.create({ self, run: 'run', voters, options, seed });
      this.#members.set(self, { state, linkRequests: new Set(), timers: new Map(), delivered: [] });
    });
    for (const node of nodes) this.#step(node, { type: 'start', disk: emptyDisk });
  }

  get linkCount(): number {
    return this.#links.size;
  }

  /** Returns the payloads that the node has delivered, in order. */
  delivered(node: NodeId): readonly string[] {
    return this.#member(node).delivered;
  }

  broadcast(node: NodeId, text: string): void {
    this.#step(node, { type: 'propose', request: 1, operation: encodeTestPayload(text) });
  }

  advanceTime(forMs: number): void {
    const untilMs = this.#nowMs + forMs;
    for (let dueMs = this.#queue.firstDueMs; dueMs !== undefined && dueMs <= untilMs; ) {
      this.#nowMs = dueMs;
      this.#queue.takeDue(dueMs)?.();
      dueMs = this.#queue.firstDueMs;
    }
    this.#nowMs = untilMs;
  }

  #member(node: NodeId): Member<State> {
    const member = this.#members.get(node);
    if (member === undefined) throw new RangeError(`unknown node ${node}`);
    return member;
  }

  #later(afterMs: number, run: () => void): () => void {
    return this.#queue.add(this.#nowMs + afterMs, run);
  }

  #step(node: NodeId, body: Body<Message>): void {
    const event = { ...body, now: this.#nowMs } as ProcessEvent<Message>;
    for (const effect of this.#process.step(this.#member(node).state, event))
      this.#performEffect(node, effect);
  }

  #performEffect(node: NodeId, effect: Effect<Message>): void {
    const { linkRequests, timers, delivered } = this.#member(node);
    switch (effect.type) {
      case 'send': {
        const { to, message } = effect;
        if (!this.#links.has(pairOf(node, to))) return;
        this.#later(messageMs, () => this.#step(to, { type: 'deliver', from: node, message }));
        return;
      }
      case 'persist':
        this.#later(flushMs, () => this.#step(node, { type: 'persisted', write: effect.write }));
        return;
      case 'setTimer':
        timers.get(effect.timer)?.();
        timers.set(
          effect.timer,
          this.#later(effect.afterMs, () => this.#step(node, { type: 'timeout', timer: effect.timer })),
        );
        return;
      case 'connect':
        linkRequests.add(effect.peer);
        this.#later(linkMs, () => this.#updateLink(node, effect.peer));
        return;
      case 'disconnect':
        linkRequests.delete(effect.peer);
        this.#later(linkMs, () => this.#updateLink(node, effect.peer));
        return;
      case 'indicate':
        if (isDeliveredBroadcast(effect.output))
          delivered.push(String.fromCharCode(...effect.output.payload));
        return;
      default:
        return;
    }
  }

  #updateLink(a: NodeId, b: NodeId): void {
    const pair = pairOf(a, b);
    const isWanted = this.#member(a).linkRequests.has(b) || this.#member(b).linkRequests.has(a);
    if (isWanted === this.#links.has(pair)) return;
    if (isWanted) this.#links.add(pair);
    else this.#links.delete(pair);
    this.#step(a, { type: isWanted ? 'peerUp' : 'peerDown', peer: b });
    this.#step(b, { type: isWanted ? 'peerUp' : 'peerDown', peer: a });
  }
}

function pairOf(a: NodeId, b: NodeId): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}
