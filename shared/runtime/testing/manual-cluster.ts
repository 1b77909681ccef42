import type { Effect, InvariantChecker, NodeId, Process, ProcessEvent } from '@quorate/protocols/core';
import { maxConsecutiveSteps, type TestEvent } from '@quorate/protocols/testing/process-harness.js';
import { TimerQueue } from '../src/util/index.js';
import { ClusterNode, type EffectOfType, type InFlightMessage, type TestStore } from './cluster-node.js';

/** Returns whether a message reaches its receiver. If not, it is dropped. */
export type MessageFilter<Message> = (flight: InFlightMessage<Message>) => boolean;

/** Returns a filter that drops all messages from and to the given nodes. */
export function isolating(...nodes: readonly NodeId[]): MessageFilter<unknown> {
  return ({ from, to }) => !nodes.includes(from) && !nodes.includes(to);
}

export type ManualClusterInit<State, Message, NodeStore> = {
  readonly ids: readonly NodeId[];
  /** The initial voters. Defaults to all nodes. */
  readonly voters?: readonly NodeId[];
  readonly options: unknown;
  /** Returns the seed for a node, each time that it starts. By default it is the node's position, from 1. */
  readonly seedFor?: (id: NodeId) => number;
  readonly createStore: () => NodeStore;
  /** If given, a step that violates an invariant throws. */
  readonly checker?: InvariantChecker<State, Message>;
};

type Origin = { readonly node: NodeId; readonly atMs: number };

const deliverAll = (): boolean => true;

/**
 * A cluster of processes that a unit test steps by hand, without the runtime. Messages wait in `inFlight`
 * until they are delivered or dropped, writes wait for `flush`, and timers fire on demand or as the clock
 * advances. Call `start` first.
 */
export class ManualCluster<State, Message, NodeStore extends TestStore = TestStore> {
  readonly ids: readonly NodeId[];
  readonly voters: readonly NodeId[];
  readonly inFlight: InFlightMessage<Message>[] = [];
  /** The messages that servers have sent to clients. They are never delivered. */
  readonly clientMessages: InFlightMessage<Message>[] = [];
  /** Called after each step, before its effects are performed. */
  onStep: (id: NodeId, event: ProcessEvent<Message>, effects: readonly Effect<Message>[]) => void = () =>
    undefined;
  /** Returns how long a message takes to arrive. Messages with different delays can overtake each other. */
  delayMs: (flight: InFlightMessage<Message>) => number = () => 0;
  readonly #nodes = new Map<NodeId, ClusterNode<State, Message, NodeStore>>();
  readonly #clock = { nowMs: 1_000 };
  readonly #scheduled = new TimerQueue();
  readonly #effects: (Effect<Message> & Origin)[] = [];
  readonly #checker: InvariantChecker<State, Message> | undefined;
  readonly #seedFor: (id: NodeId) => number;

  constructor(process: Process<State, Message, unknown>, init: ManualClusterInit<State, Message, NodeStore>) {
    const { ids, voters = ids, options, checker, createStore, seedFor = (id) => ids.indexOf(id) + 1 } = init;
    const { inFlight, clientMessages } = this;
    this.ids = ids;
    this.voters = voters;
    this.#checker = checker;
    this.#seedFor = seedFor;
    for (const self of ids) {
      const setup = {
        self,
        voters,
        options,
        seed: seedFor(self),
        clock: this.#clock,
        ...(checker && { checker }),
      };
      const onStep = (event: ProcessEvent<Message>, effects: readonly Effect<Message>[]): void => {
        this.#effects.push(...effects.map((effect) => ({ ...effect, node: self, atMs: this.nowMs })));
        this.onStep(self, event, effects);
      };
      this.#nodes.set(
        self,
        new ClusterNode(process, setup, { inFlight, clientMessages, createStore, onStep }),
      );
    }
  }

  get nowMs(): number {
    return this.#clock.nowMs;
  }

  set nowMs(nowMs: number) {
    this.#clock.nowMs = nowMs;
  }

  node(id: NodeId): ClusterNode<State, Message, NodeStore> {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new RangeError(`unknown node ${id}`);
    return node;
  }

  state(id: NodeId): State {
    return this.node(id).state;
  }

  isUp(id: NodeId): boolean {
    return this.node(id).isUp;
  }

  /** Returns all effects of one type so far, each with the node that emitted it and the time. */
  effectsOfType<Type extends Effect<Message>['type']>(type: Type): (EffectOfType<Message, Type> & Origin)[] {
    return this.#effects.filter(
      (effect): effect is EffectOfType<Message, Type> & Origin => effect.type === type,
    );
  }

  /** All trace notes so far. */
  get notes(): { readonly node: NodeId; readonly code: string; readonly data: object }[] {
    return this.effectsOfType('note').map(({ node, code, data }) => ({ node, code, data }));
  }

  /** Returns the node that emitted each trace note with this code. */
  nodesThatNoted(code: string): NodeId[] {
    return this.notes.filter((note) => note.code === code).map(({ node }) => node);
  }

  start(): void {
    for (const node of this.#nodes.values()) node.boot();
  }

  crash(id: NodeId): void {
    this.node(id).crash();
  }

  /** Starts a node again from its disk, after crashing it if it is still up. */
  restart(id: NodeId): void {
    const node = this.node(id);
    if (node.isUp) node.crash();
    node.recreate(this.#seedFor(id));
    node.boot();
  }

  /** Pauses a node for `ms`, like a frozen browser tab. It handles the events that it missed when it resumes. */
  freeze(id: NodeId, ms: number): void {
    const node = this.node(id);
    const backlog: (() => void)[] = [];
    node.backlog = backlog;
    this.schedule(ms, () => {
      node.backlog = null;
      for (const handle of backlog) handle();
    });
  }

  /** Stops nodes and exempts them from the invariants, so that the test can send messages in their names. */
  markByzantine(...ids: readonly NodeId[]): void {
    if (this.#checker?.markByzantine === undefined)
      throw new Error('the protocol tolerates no Byzantine nodes');
    for (const id of ids) {
      this.#checker.markByzantine(id);
      this.node(id).isUp = false;
    }
  }

  step(id: NodeId, event: TestEvent<Message>): readonly Effect<Message>[] {
    return this.node(id).step(event);
  }

  /** Fires a timer now, whether or not it is due. */
  fire(id: NodeId, timer: string): void {
    this.node(id).fire(timer);
  }

  /** Completes all pending disk writes of one node, or of all nodes. */
  flush(id?: NodeId): void {
    for (const node of id === undefined ? this.#nodes.values() : [this.node(id)]) node.flush();
  }

  /** Delivers a message now, and removes it from `inFlight` if it is there. */
  deliver(flight: InFlightMessage<Message>): void {
    const at = this.inFlight.indexOf(flight);
    if (at >= 0) this.inFlight.splice(at, 1);
    this.node(flight.to).receive(flight);
    this.#reportSnapshotTransfer(flight, this.isUp(flight.to));
  }

  /** Delivers a message from a client or a Byzantine node to the given nodes. */
  sendFrom(from: NodeId, message: Message, ...receivers: readonly NodeId[]): void {
    for (const to of receivers) this.deliver({ from, to, message });
  }

  /** Calls `action` once the clock has advanced by `afterMs`. */
  schedule(afterMs: number, action: () => void): void {
    this.#scheduled.add(this.nowMs + afterMs, action);
  }

  /**
   * Completes writes and delivers messages until none are left, without advancing the clock. Messages with a
   * delay are scheduled instead.
   */
  settle(reaches: MessageFilter<Message> = deliverAll): void {
    for (let count = 0; count < maxConsecutiveSteps; count++) {
      this.flush();
      const flight = this.inFlight.shift();
      if (flight === undefined) return;
      if (reaches(flight)) this.#transmit(flight);
      else this.#reportSnapshotTransfer(flight, false);
    }
    throw new Error('the cluster keeps sending messages');
  }

  /** Advances the clock by `ms`, firing timers as they become due. The cluster settles after each. */
  advanceTime(ms: number, reaches: MessageFilter<Message> = deliverAll): void {
    this.advanceUntil(() => false, ms, reaches);
  }

  /** Advances the clock until `isDone` returns true, but by at most `maxMs`. Returns whether it did. */
  advanceUntil(isDone: () => boolean, maxMs: number, reaches: MessageFilter<Message> = deliverAll): boolean {
    const endMs = this.nowMs + maxMs;
    for (let sinceClockMoved = 0; sinceClockMoved < maxConsecutiveSteps; sinceClockMoved++) {
      this.settle(reaches);
      if (isDone()) return true;
      const next = this.#nextAction();
      if (next.dueMs > endMs) {
        this.nowMs = endMs;
        return isDone();
      }
      if (next.dueMs > this.nowMs) sinceClockMoved = 0;
      this.nowMs = Math.max(this.nowMs, next.dueMs);
      next.run();
    }
    throw new Error('timers keep firing without the clock advancing');
  }

  /** Returns the scheduled action or the timer that is due first. `dueMs` is infinite if there is none. */
  #nextAction(): { readonly dueMs: number; readonly run: () => unknown } {
    let first = {
      dueMs: this.#scheduled.firstDueMs ?? Number.POSITIVE_INFINITY,
      run: (): unknown => this.#scheduled.takeDue(this.nowMs)?.(),
    };
    for (const node of this.#nodes.values()) {
      const next = node.isUp ? node.nextTimer() : null;
      if (next !== null && next.dueMs < first.dueMs)
        first = { dueMs: next.dueMs, run: () => node.fire(next.timer) };
    }
    return first;
  }

  #transmit(flight: InFlightMessage<Message>): void {
    const delayMs = this.delayMs(flight);
    if (delayMs === 0) this.deliver(flight);
    else this.schedule(delayMs, () => this.deliver(flight));
  }

  #reportSnapshotTransfer({ from, to, snapshot }: InFlightMessage<Message>, ok: boolean): void {
    if (snapshot !== undefined) this.step(from, { type: 'snapshotSent', to, ok });
  }
}
