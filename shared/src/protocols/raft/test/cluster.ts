import {
  type AdminAction,
  type DiskContents,
  type DiskOp,
  type Effect,
  emptyDisk,
  type Index,
  type NodeId,
  nextInt,
  type ProcessEvent,
  type RandomState,
  seedRandom,
  type Violation,
} from '../../../core/index.js';
import { type ClientResponse, initialClusterConfigurationId } from '../../common/client/index.js';
import { noLeaseGrant } from '../../common/log/index.js';
import { getServersForClients } from '../extensions/configuration-history.js';
import type { RaftMessage } from '../messages.js';
import { parseOptions, type RaftOptions } from '../options.js';
import { raftServer } from '../raft.js';
import type { RaftState } from '../state.js';
import { RaftInvariantChecker } from '../verification/invariants.js';

type RaftEvent = ProcessEvent<RaftMessage>;
type EventBody = RaftEvent extends infer E ? (E extends { now: number } ? Omit<E, 'now'> : never) : never;
type RaftEffect = Effect<RaftMessage>;

export type InFlightMessage = { readonly from: NodeId; readonly to: NodeId; readonly message: RaftMessage };

type Disk = {
  values: { [key: string]: unknown };
  log: DiskContents['log'][number][];
  snapshot: DiskContents['snapshot'];
};
type Write = { readonly write: number | null; readonly perform: () => void; readonly event: EventBody };

type Node = {
  state: RaftState;
  readonly disk: Disk;
  writes: Write[];
  held: { readonly after: number; readonly flight: InFlightMessage }[];
  durableWrite: number;
  isUp: boolean;
  timers: { [timer: string]: number };
};

/** Returns a message filter that drops all messages to or from the given nodes. */
export function createFilterExcludingNodes(
  ...nodes: readonly NodeId[]
): (flight: InFlightMessage) => boolean {
  return ({ from, to }) => !nodes.includes(from) && !nodes.includes(to);
}

/** Thrown when a step in a `TestCluster` violates a Raft invariant. */
export class InvariantViolationError extends Error {
  constructor(readonly violation: Violation) {
    super(`${violation.invariant} at ${violation.node}: ${violation.reason}`);
  }
}

/**
 * A manually driven Raft cluster for tests. Messages wait in `inFlight` until they are delivered or dropped,
 * writes wait for `flush`, and timers fire on demand or as the clock advances. Every step is checked against
 * Raft's invariants.
 */
export class TestCluster {
  readonly ids: readonly NodeId[];
  /**
   * The ids of the initial voters. The cluster's other nodes do not take part until a reconfiguration adds
   * them.
   */
  readonly voters: readonly NodeId[];
  readonly options: RaftOptions;
  readonly inFlight: InFlightMessage[] = [];
  /** The entries applied to each node's store, in index order. */
  readonly applied: { [node: NodeId]: { index: Index; epoch: number; command: Uint8Array | null }[] } = {};
  /** All responses sent to clients. */
  readonly responses: ClientResponse[] = [];
  readonly replies: { readonly client: NodeId; readonly message: RaftMessage }[] = [];
  /** Computes the result of applying a log entry on a node. It stands in for the replicated state machine. */
  execute: (node: NodeId, index: Index, command: Uint8Array | null) => Uint8Array = (
    _node,
    _index,
    command,
  ) => command ?? new Uint8Array();
  readonly notes: { readonly node: NodeId; readonly code: string }[] = [];
  nowMs = 1_000;
  readonly #nodes = new Map<NodeId, Node>();
  readonly #checker: RaftInvariantChecker;
  readonly #random: RandomState;
  #nextRequest = 1;

  constructor(count: number, given: Partial<RaftOptions> = {}, seed = 1, votersCount = count) {
    this.ids = Array.from({ length: count }, (_, i) => `s${i + 1}`);
    this.options = parseOptions({ commitNoticeMs: 0, ...given });
    this.voters = this.ids.slice(0, votersCount);
    this.#checker = new RaftInvariantChecker(this.voters);
    this.#random = seedRandom(seed, 'test');
    for (const id of this.ids) {
      this.applied[id] = [];
      const disk = { values: {}, log: [], snapshot: null };
      this.#nodes.set(id, this.#boot(id, disk));
      this.step(id, { type: 'start', disk: emptyDisk });
    }
  }

  state(id: NodeId): RaftState {
    return this.#node(id).state;
  }

  disk(id: NodeId): Disk {
    return this.#node(id).disk;
  }

  isUp(id: NodeId): boolean {
    return this.#node(id).isUp;
  }

  step(id: NodeId, body: EventBody): readonly RaftEffect[] {
    const node = this.#node(id);
    if (!node.isUp) return [];
    const event: RaftEvent = { ...body, now: this.nowMs };
    const effects = raftServer.step(node.state, event);
    const violation = this.#checker.afterStep(id, node.state, event, effects);
    if (violation !== null) throw new InvariantViolationError(violation);
    for (const effect of effects) this.#performEffect(id, node, effect);
    return effects;
  }

  /** Fires a timer immediately. */
  fire(id: NodeId, timer: string): void {
    delete this.#node(id).timers[timer];
    this.step(id, { type: 'timeout', timer });
  }

  /** Completes all pending disk writes of one node, or of all nodes. */
  flush(id?: NodeId): void {
    for (const each of id === undefined ? this.ids : [id]) {
      const node = this.#node(each);
      for (let next = node.writes.shift(); next !== undefined; next = node.writes.shift()) {
        next.perform();
        if (next.write !== null) node.durableWrite = next.write;
        this.step(each, next.event);
        this.#release(node);
      }
    }
  }

  deliver(flight: InFlightMessage): void {
    const at = this.inFlight.indexOf(flight);
    if (at >= 0) this.inFlight.splice(at, 1);
    const { from, to, message } = flight;
    if (message.type !== 'installSnapshot') {
      this.step(to, { type: 'deliver', from, message });
      return;
    }
    const ok = this.isUp(to);
    this.step(to, { type: 'deliver', from, message, snapshot: {} });
    this.step(from, { type: 'snapshotSent', to, ok });
  }

  /** Drops a message. If it is a snapshot, the sender is notified that the transfer failed. */
  drop({ from, to, message }: InFlightMessage): void {
    if (message.type === 'installSnapshot') this.step(from, { type: 'snapshotSent', to, ok: false });
  }

  /**
   * Delivers messages and flushes writes until none are pending. Messages that fail `shouldDeliver` are
   * dropped.
   */
  settle(shouldDeliver: (flight: InFlightMessage) => boolean = () => true): void {
    for (let rounds = 0; rounds < 10_000; rounds++) {
      this.flush();
      const flight = this.inFlight.shift();
      if (flight === undefined) return;
      if (shouldDeliver(flight)) this.deliver(flight);
      else this.drop(flight);
    }
    throw new Error('the cluster did not settle within 10,000 messages');
  }

  /** Advances the clock by `ms`, firing timers as they become due and delivering messages without delay. */
  advance(ms: number, shouldDeliver: (flight: InFlightMessage) => boolean = () => true): void {
    const until = this.nowMs + ms;
    for (;;) {
      this.settle(shouldDeliver);
      const due = this.nextTimer();
      if (due === null || due.at > until) break;
      this.nowMs = Math.max(this.nowMs, due.at);
      this.fire(due.id, due.timer);
    }
    this.nowMs = until;
  }

  /**
   * Makes node `id` start an election now, then delivers messages until none are left. Throws if `id` does
   * not become leader.
   */
  elect(id: NodeId, shouldDeliver: (flight: InFlightMessage) => boolean = () => true): void {
    for (const other of this.ids) Object.assign(this.state(other), { grant: noLeaseGrant });
    this.fire(id, 'election');
    this.settle(shouldDeliver);
    if (this.state(id).role.name !== 'leader') throw new Error(`${id} was not elected`);
  }

  propose(id: NodeId, ...commands: readonly string[]): number[] {
    const requests = commands.map((command) => ({
      request: this.#nextRequest++,
      mode: 'write' as const,
      body: Uint8Array.from(command, (letter) => letter.charCodeAt(0)),
    }));
    const message: RaftMessage = {
      type: 'clientRequests',
      client: 'client',
      hops: 0,
      configuration: initialClusterConfigurationId,
      requests,
    };
    this.step(id, { type: 'deliver', from: 'client', message });
    return requests.map(({ request }) => request);
  }

  read(id: NodeId, what = 'x'): number {
    const request = this.#nextRequest++;
    const body = Uint8Array.from(what, (letter) => letter.charCodeAt(0));
    const requests = [{ request, mode: 'read' as const, body }];
    this.step(id, {
      type: 'deliver',
      from: 'client',
      message: {
        type: 'clientRequests',
        client: 'client',
        hops: 0,
        configuration: initialClusterConfigurationId,
        requests,
      },
    });
    return request;
  }

  /**
   * Sends `id` a request to change the voters or the leader, from a client that knows its latest
   * configuration.
   */
  control(id: NodeId, action: AdminAction): number {
    const request = this.#nextRequest++;
    const { configuration } = getServersForClients(this.state(id));
    const about = { client: 'client', hops: 0, configuration, request } as const;
    const message: RaftMessage = { type: 'controlRequest', ...about, action };
    this.step(id, { type: 'deliver', from: 'client', message });
    return request;
  }

  reconfigure(id: NodeId, ...voters: readonly NodeId[]): number {
    return this.control(id, { kind: 'reconfigure', voters });
  }

  transfer(id: NodeId, to: NodeId): number {
    return this.control(id, { kind: 'transferLeadership', to });
  }

  /**
   * Returns the status, or the refusal reason, of each response to a request. The list is empty while the
   * request is pending.
   */
  statusesOf(request: number | undefined): string[] {
    const responses = this.responses.filter((answer) => answer.request === request);
    return responses.map((answer) => (answer.status === 'refused' ? answer.reason : answer.status));
  }

  /** Returns the commands applied to a node's store, in order. */
  commands(id: NodeId): string[] {
    const entries = this.applied[id] ?? [];
    return entries.flatMap(({ command }) => (command === null ? [] : [String.fromCharCode(...command)]));
  }

  /** Returns the running leader with the highest term, or null. */
  leader(): NodeId | null {
    const leaders = this.ids.filter((id) => this.isUp(id) && this.state(id).role.name === 'leader');
    return leaders.sort((a, b) => this.state(b).currentTerm - this.state(a).currentTerm)[0] ?? null;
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
    const { disk } = this.#node(id);
    this.#nodes.set(id, this.#boot(id, disk));
    this.applied[id] = [];
    this.step(id, { type: 'start', disk: { ...disk, log: [...disk.log] } });
  }

  /** Returns a random integer in [min, max], derived from the cluster's seed. */
  random(min: number, max: number): number {
    return nextInt(this.#random, min, max);
  }

  #node(id: NodeId): Node {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`there is no ${id}`);
    return node;
  }

  #boot(id: NodeId, disk: Disk): Node {
    const seed = nextInt(this.#random, 1, 1e9);
    const state = raftServer.create({
      self: id,
      run: 'run',
      voters: this.voters,
      options: this.options,
      seed,
    });
    return { state, disk, writes: [], held: [], durableWrite: 0, isUp: true, timers: {} };
  }

  /** Returns the timer that is due first on any node. */
  nextTimer(): { readonly id: NodeId; readonly timer: string; readonly at: number } | null {
    let first: { readonly id: NodeId; readonly timer: string; readonly at: number } | null = null;
    for (const [id, { timers }] of this.#nodes) {
      for (const [timer, at] of Object.entries(timers)) {
        if (first === null || at < first.at) first = { id, timer, at };
      }
    }
    return first;
  }

  #performEffect(id: NodeId, node: Node, effect: RaftEffect): void {
    switch (effect.type) {
      case 'send':
        if (effect.message.type === 'clusterServers') return;
        if (effect.message.type === 'clientResponses') {
          this.responses.push(...effect.message.responses);
          this.replies.push({ client: effect.to, message: effect.message });
          return;
        }
        node.held.push({
          after: effect.after ?? 0,
          flight: { from: id, to: effect.to, message: effect.message },
        });
        return this.#release(node);
      case 'persist': {
        const { write, ops } = effect;
        node.writes.push({
          write,
          perform: () => perform(node.disk, ops),
          event: { type: 'persisted', write },
        });
        return;
      }
      case 'setTimer':
        node.timers[effect.timer] = this.nowMs + effect.afterMs;
        return;
      case 'cancelTimer':
        delete node.timers[effect.timer];
        return;
      case 'commit': {
        this.applied[id]?.push(...effect.entries);
        const outcomes = effect.entries.map(({ index, command }) => ({
          index,
          result: this.execute(id, index, command),
        }));
        this.step(id, { type: 'executed', outcomes, digest: '' });
        return;
      }
      case 'query':
        this.step(id, {
          type: 'queried',
          query: effect.query,
          index: effect.atIndex,
          result: effect.operation,
        });
        return;
      case 'takeSnapshot': {
        const { index, meta, ops } = effect;
        const write = (): void => {
          perform(node.disk, ops);
          node.disk.snapshot = { index, meta };
        };
        node.writes.push({ write: null, perform: write, event: { type: 'snapshotTaken', index } });
        return;
      }
      case 'sendSnapshot':
        this.inFlight.push({ from: id, to: effect.to, message: effect.message });
        return;
      case 'installSnapshot': {
        const { index, meta, ops } = effect;
        const write = (): void => {
          perform(node.disk, ops);
          node.disk.snapshot = { index, meta };
        };
        node.writes.push({ write: null, perform: write, event: { type: 'snapshotInstalled', index } });
        return;
      }
      case 'note':
        this.notes.push({ node: id, code: effect.code });
        return;
      default:
        return;
    }
  }

  /**
   * Delivers up to `count` in-flight messages in random order, randomly duplicating messages and flushing
   * writes.
   */
  deliverOutOfOrder(count: number): void {
    for (let i = 0; i < count && this.inFlight.length > 0; i++) {
      const flight = this.inFlight[this.random(0, this.inFlight.length - 1)];
      if (flight === undefined) return;
      if (this.random(1, 5) === 1) this.inFlight.push({ ...flight });
      this.deliver(flight);
      if (this.random(1, 3) === 1) this.flush(flight.to);
    }
  }

  #release(node: Node): void {
    const ready = node.held.filter(({ after }) => after <= node.durableWrite);
    node.held = node.held.filter(({ after }) => after > node.durableWrite);
    this.inFlight.push(...ready.map(({ flight }) => flight));
  }
}

function perform(disk: Disk, ops: readonly DiskOp[]): void {
  for (const op of ops) {
    switch (op.kind) {
      case 'set':
        disk.values[op.key] = op.value;
        break;
      case 'append': {
        const last = disk.log.at(-1);
        if (last !== undefined && last.index + 1 !== op.index)
          throw new Error(`append ${op.index} after ${last.index}`);
        disk.log.push({ index: op.index, value: op.value });
        break;
      }
      case 'truncateFrom':
        disk.log = disk.log.filter(({ index }) => index < op.index);
        break;
      case 'compactTo':
        disk.log = disk.log.filter(({ index }) => index > op.index);
        break;
    }
  }
}
