import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type {
  DiskContents,
  DiskOp,
  Effect,
  Index,
  NodeId,
  ProcessEvent,
  Violation,
  WriteId,
} from '../../../core/index.js';
import { createStore, type Store } from '../../../store/index.js';
import type { PbftMessage, ReplyMessage, Request } from '../messages.js';
import { type PbftOptions, parseOptions } from '../options.js';
import { pbftReplica } from '../replica.js';
import type { PbftState } from '../state.js';
import { PbftInvariantChecker } from '../verification/invariants.js';
import { makeRequest } from './message-builders.js';

type PbftEvent = ProcessEvent<PbftMessage>;
type EventBody = PbftEvent extends infer E ? (E extends { now: number } ? Omit<E, 'now'> : never) : never;
type PbftEffect = Effect<PbftMessage>;

/**
 * A message that has been sent but not yet delivered. A state transfer message also has the snapshot's data
 * attached.
 */
export type InFlightMessage = {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: PbftMessage;
  readonly snapshot?: Uint8Array;
};

type Disk = {
  values: { [key: string]: unknown };
  snapshot: { readonly index: Index; readonly meta: unknown; readonly data: Uint8Array } | null;
  readonly written: string[];
};
type Write = { readonly write: WriteId | null; readonly perform: () => EventBody };
type Node = {
  state: PbftState;
  store: Store;
  readonly disk: Disk;
  writes: Write[];
  held: { readonly after: WriteId; readonly flight: InFlightMessage }[];
  durableWrite: WriteId;
  isUp: boolean;
  timers: { [timer: string]: number };
  /** The snapshot that arrived with the message currently being processed. */
  received: Uint8Array | null;
};

/**
 * Maximum number of writes, deliveries or timer firings in one call before the harness assumes an infinite
 * loop.
 */
const maxRounds = 1_000;

/** Thrown when a step in a `TestReplicaGroup` violates a PBFT invariant. */
export class InvariantViolatedError extends Error {
  constructor(readonly violation: Violation) {
    super(`${violation.invariant} at ${violation.node}: ${violation.reason}`);
  }
}

/**
 * A test harness for a group of PBFT replicas, with `r0` as the first primary. The test decides when messages
 * arrive, disk writes complete and timers fire. Invariants are checked after every event at a correct
 * replica.
 */
export class TestReplicaGroup {
  readonly ids: readonly NodeId[];
  readonly options: PbftOptions;
  readonly flights: InFlightMessage[] = [];
  readonly replies: { readonly from: NodeId; readonly to: NodeId; readonly message: ReplyMessage }[] = [];
  /** The replicas that have rolled back a tentative execution. */
  readonly rolledBack: NodeId[] = [];
  readonly reads: { readonly from: NodeId; readonly result: Uint8Array }[] = [];
  readonly notes: { readonly node: NodeId; readonly code: string; readonly data: object }[] = [];
  nowMs = 1_000;
  /** Called after each step, before its effects are performed. */
  onStep: (id: NodeId, event: PbftEvent, effects: readonly PbftEffect[]) => void = () => undefined;
  readonly #nodes = new Map<NodeId, Node>();
  readonly #checker: PbftInvariantChecker;
  #nextRequest = 1;

  constructor(count = 4, given: Partial<PbftOptions> = {}) {
    this.ids = Array.from({ length: count }, (_, i) => `r${i}`);
    this.options = parseOptions({ requestsPerBatchMax: 1, checkpointInterval: 4, window: 8, ...given });
    this.#checker = new PbftInvariantChecker(this.ids, this.options);
    for (const id of this.ids) {
      this.#nodes.set(id, this.#boot(id, { values: {}, snapshot: null, written: [] }));
      this.#start(id);
    }
  }

  state(id: NodeId): PbftState {
    return this.#node(id).state;
  }

  store(id: NodeId): Store {
    return this.#node(id).store;
  }

  /** Returns the keys that a replica has written to disk, once per write. */
  written(id: NodeId): readonly string[] {
    return this.#node(id).disk.written;
  }

  isUp(id: NodeId): boolean {
    return this.#node(id).isUp;
  }

  /**
   * Marks a replica as Byzantine. It no longer takes steps or has its invariants checked, and the test sends
   * messages in its name.
   */
  markByzantine(id: NodeId): void {
    this.#checker.markByzantine(id);
    this.#node(id).isUp = false;
  }

  step(id: NodeId, body: EventBody): readonly PbftEffect[] {
    const node = this.#node(id);
    if (!node.isUp) return [];
    const event: PbftEvent = { ...body, now: this.nowMs };
    const effects = pbftReplica.step(node.state, event);
    const violation = this.#checker.afterStep(id, node.state, event, effects);
    if (violation !== null) throw new InvariantViolatedError(violation);
    this.onStep(id, event, effects);
    for (const effect of effects) this.#performEffect(id, node, effect);
    return effects;
  }

  fire(id: NodeId, timer: string): void {
    delete this.#node(id).timers[timer];
    this.step(id, { type: 'timeout', timer });
  }

  timers(id: NodeId): readonly string[] {
    return Object.keys(this.#node(id).timers);
  }

  /** Returns the time until a timer fires in milliseconds, or 0 if it is not set. */
  timerRemainingMs(id: NodeId, timer: string): number {
    return (this.#node(id).timers[timer] ?? this.nowMs) - this.nowMs;
  }

  /** Completes all pending disk writes of one node, or of all nodes. */
  flush(id?: NodeId): void {
    for (const each of id === undefined ? this.ids : [id]) {
      const node = this.#node(each);
      let done = 0;
      for (let next = node.writes.shift(); next !== undefined; next = node.writes.shift()) {
        if (done++ > maxRounds) throw new Error(`${each} keeps writing to disk`);
        const event = next.perform();
        if (next.write !== null) node.durableWrite = next.write;
        this.#release(node);
        this.step(each, event);
      }
    }
  }

  /** Delivers a message, as the runtime does after verifying its signatures. */
  deliver({ from, to, message, snapshot: data }: InFlightMessage): void {
    if (data === undefined) {
      this.step(to, { type: 'deliver', from, message });
      return;
    }
    const node = this.#node(to);
    node.received = data;
    this.step(to, { type: 'deliver', from, message, snapshot: { digest: digestOf(data) } });
    node.received = null;
    this.step(from, { type: 'snapshotSent', to, ok: this.isUp(to) });
  }

  /** Delivers a message from a client or a Byzantine replica to the given replicas. */
  sendFrom(from: NodeId, message: PbftMessage, ...to: readonly NodeId[]): void {
    for (const each of to) this.deliver({ from, to: each, message });
  }

  /**
   * Flushes writes and delivers messages until none are left. Messages for which `reaches` returns false are
   * dropped.
   */
  settle(reaches: (flight: InFlightMessage) => boolean = () => true): void {
    for (let rounds = 0; rounds < maxRounds; rounds++) {
      this.flush();
      const flight = this.flights.shift();
      if (flight === undefined) return;
      if (reaches(flight)) this.deliver(flight);
      else if (flight.snapshot !== undefined)
        this.step(flight.from, { type: 'snapshotSent', to: flight.to, ok: false });
    }
    throw new Error('the group keeps sending messages');
  }

  /** Advances the clock by `ms`, firing timers when they are due and delivering messages immediately. */
  advanceTime(ms: number, reaches: (flight: InFlightMessage) => boolean = () => true): void {
    const until = this.nowMs + ms;
    for (let fired = 0; fired < maxRounds; fired++) {
      this.settle(reaches);
      const due = this.#nextTimer();
      if (due === null || due.at > until) {
        this.nowMs = until;
        return;
      }
      this.nowMs = Math.max(this.nowMs, due.at);
      this.fire(due.id, due.timer);
    }
    throw new Error('timers keep firing');
  }

  /** Sends a new request from `client` to the given replicas, and returns it. */
  sendRequest(client: NodeId, ...to: readonly NodeId[]): Request {
    const asked = makeRequest(client, this.#nextRequest++);
    this.sendFrom(client, { type: 'request', request: asked }, ...to);
    return asked;
  }

  /**
   * Sends `count` requests to the primary one at a time, delivering the messages that `reaches` allows after
   * each.
   */
  orderRequests(
    count: number,
    primary: NodeId,
    reaches: (flight: InFlightMessage) => boolean = () => true,
  ): void {
    for (let i = 0; i < count; i++) {
      this.sendRequest('client', primary);
      this.settle(reaches);
    }
  }

  crash(id: NodeId): void {
    const node = this.#node(id);
    node.isUp = false;
    node.writes = [];
    node.held = [];
    node.timers = {};
    this.#checker.afterCrash(id);
  }

  restart(id: NodeId): void {
    this.#nodes.set(id, this.#boot(id, this.#node(id).disk));
    this.#start(id);
  }

  /** Returns the undelivered messages of the given type. */
  inFlightOfType<Type extends PbftMessage['type']>(
    type: Type,
  ): readonly (InFlightMessage & { message: { type: Type } })[] {
    return this.flights.filter(
      (flight): flight is InFlightMessage & { message: { type: Type } & PbftMessage } =>
        flight.message.type === type,
    );
  }

  nodesThatNoted(code: string): readonly NodeId[] {
    return this.notes.filter((each) => each.code === code).map(({ node }) => node);
  }

  executed(): readonly number[] {
    return this.ids.map((id) => this.state(id).executed);
  }

  #node(id: NodeId): Node {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`unknown node ${id}`);
    return node;
  }

  #boot(id: NodeId, disk: Disk): Node {
    const state = pbftReplica.create({
      self: id,
      run: 'run',
      voters: this.ids,
      options: this.options,
      seed: 1,
    });
    const store = createStore();
    if (disk.snapshot !== null) store.restore(disk.snapshot.data);
    return {
      state,
      store,
      disk,
      writes: [],
      held: [],
      durableWrite: 0,
      isUp: true,
      timers: {},
      received: null,
    };
  }

  #start(id: NodeId): void {
    const { values, snapshot } = this.#node(id).disk;
    const held =
      snapshot === null
        ? null
        : { index: snapshot.index, meta: snapshot.meta, digest: digestOf(snapshot.data) };
    const disk: DiskContents = { values: { ...values }, log: [], snapshot: held };
    this.step(id, { type: 'start', disk });
  }

  #nextTimer(): { readonly id: NodeId; readonly timer: string; readonly at: number } | null {
    let first: { readonly id: NodeId; readonly timer: string; readonly at: number } | null = null;
    for (const [id, { timers, isUp }] of this.#nodes) {
      if (!isUp) continue;
      for (const [timer, at] of Object.entries(timers)) {
        if (first === null || at < first.at) first = { id, timer, at };
      }
    }
    return first;
  }

  #performEffect(id: NodeId, node: Node, effect: PbftEffect): void {
    switch (effect.type) {
      case 'send':
        return this.#send(id, node, effect);
      case 'persist': {
        const { write, ops } = effect;
        const perform = (): EventBody => {
          applyOps(node.disk, ops);
          return { type: 'persisted', write };
        };
        node.writes.push({ write, perform });
        return;
      }
      case 'setTimer':
        node.timers[effect.timer] = this.nowMs + effect.afterMs;
        return;
      case 'cancelTimer':
        delete node.timers[effect.timer];
        return;
      case 'commit':
        return this.#execute(id, node, effect);
      case 'rollback':
        this.rolledBack.push(id);
        return;
      case 'query': {
        const result = node.store.query(effect.operation);
        this.step(id, { type: 'queried', query: effect.query, index: node.store.appliedIndex, result });
        return;
      }
      case 'takeSnapshot':
        return this.#takeSnapshot(node, effect);
      case 'sendSnapshot': {
        const snapshot = node.disk.snapshot?.data ?? new Uint8Array();
        this.flights.push({ from: id, to: effect.to, message: effect.message, snapshot });
        return;
      }
      case 'installSnapshot':
        return this.#installSnapshot(node, effect);
      case 'note':
        this.notes.push({ node: id, code: effect.code, data: effect.data });
        return;
      default:
        return;
    }
  }

  #execute(id: NodeId, node: Node, { entries, isTentative }: Extract<PbftEffect, { type: 'commit' }>): void {
    const store = isTentative ? createStore() : node.store;
    if (isTentative && node.store.appliedIndex > 0) store.restore(node.store.snapshot());
    const outcomes = entries.map(({ index, command }) => ({ index, result: store.apply(index, command) }));
    const digest = store.digest();
    this.step(id, { type: 'executed', outcomes, digest, ...(isTentative && { isTentative }) });
  }

  #send(id: NodeId, node: Node, { to, message, after = 0 }: Extract<PbftEffect, { type: 'send' }>): void {
    if (message.type === 'reply') this.replies.push({ from: id, to, message });
    else if (message.type === 'readReply') this.reads.push({ from: id, result: message.result });
    else {
      node.held.push({ after, flight: { from: id, to, message } });
      this.#release(node);
    }
  }

  #takeSnapshot(node: Node, { index, meta, ops }: Extract<PbftEffect, { type: 'takeSnapshot' }>): void {
    const data = node.store.snapshot();
    const perform = (): EventBody => {
      applyOps(node.disk, ops);
      node.disk.snapshot = { index, meta, data };
      return { type: 'snapshotTaken', index, digest: digestOf(data) };
    };
    node.writes.push({ write: null, perform });
  }

  #installSnapshot(node: Node, { index, meta, ops }: Extract<PbftEffect, { type: 'installSnapshot' }>): void {
    const data = node.received;
    if (data === null) throw new Error('a snapshot must be installed in the step that receives it');
    const perform = (): EventBody => {
      applyOps(node.disk, ops);
      node.store.restore(data);
      node.disk.snapshot = { index, meta, data };
      return { type: 'snapshotInstalled', index };
    };
    node.writes.push({ write: null, perform });
  }

  #release(node: Node): void {
    const ready = node.held.filter(({ after }) => after <= node.durableWrite);
    node.held = node.held.filter(({ after }) => after > node.durableWrite);
    this.flights.push(...ready.map(({ flight }) => flight));
  }
}

function applyOps(disk: Disk, ops: readonly DiskOp[]): void {
  for (const op of ops) {
    if (op.kind !== 'set') throw new Error(`unexpected disk operation for a PBFT replica: ${op.kind}`);
    disk.values[op.key] = op.value;
    disk.written.push(op.key);
  }
}

function digestOf(data: Uint8Array): string {
  return bytesToHex(sha256(data));
}
