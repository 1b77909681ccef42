import { getEpochAtIndex, type NodeId, serverInstanceName } from '@quorate/protocols/core';
import { Runtime } from '@quorate/runtime';
import { type TraceEventBody, TraceRecorder } from '@quorate/runtime/trace';
import { type LabProgress, noAttempt } from '../../src/api/labs.js';
import type { PhoneRoom } from './phone-room.js';

type Body =
  | TraceEventBody
  | { readonly type: 'submitted'; readonly reply: { readonly atMs: number } }
  | { readonly type: 'pressed'; readonly move: string }
  | { readonly type: 'byzantine'; readonly isActive: boolean };

/** Something that a node's worker or user did, with the time on the room's clock. */
export type TrueEvent<Type extends Body['type'] = Body['type']> = Extract<Body, { type: Type }> & {
  readonly node: NodeId;
  readonly atMs: number;
  /** The time on the node's own clock. */
  readonly clusterMs: number;
};

type Sample = {
  readonly atMs: number;
  readonly running: readonly NodeId[];
  readonly responding: readonly NodeId[];
};

/** Time that a node may take to restore its links after an accident has ended. */
const reconnectMs = 12_000;

/**
 * What really happens in a simulated room. It taps each worker before any event is rate-limited, withheld or sent, and
 * inspects the tabs and disks. It uses nothing that a page has received.
 */
export class Oracle {
  /** The attempt that the queries are about. */
  attempt: Pick<LabProgress, 'run' | 'players' | 'spares'> = noAttempt;
  /** The time at which the current attempt's set-up ended. */
  startedAtMs = 0;
  readonly #room: PhoneRoom;
  readonly #events = new Map<string, TrueEvent[]>();
  readonly #samples: Sample[] = [];

  constructor(room: PhoneRoom) {
    this.#room = room;
  }

  /** Starts recording. Returns a function that stops it. */
  tap(): () => void {
    const add = this.add.bind(this);
    const { clock } = this.#room;
    // A spy would retain the arguments of every call.
    const { record } = TraceRecorder.prototype;
    const { request, setByzantine } = Runtime.prototype;
    TraceRecorder.prototype.record = function (run, instance, atMs, body) {
      const { node }: { node: NodeId } = Reflect.get(this, 'options');
      if (instance === serverInstanceName) add(run, node, body, atMs);
      record.call(this, run, instance, atMs, body);
    };
    Runtime.prototype.request = function (run, kind, operation, done, hints) {
      const reply = { atMs: Number.POSITIVE_INFINITY };
      add(run, this.self, { type: 'submitted', reply });
      const onReply: typeof done = (answer) => {
        reply.atMs = clock.now();
        done(answer);
      };
      return request.call(this, run, kind, operation, onReply, hints);
    };
    Runtime.prototype.setByzantine = function (run, spec) {
      add(run, this.self, { type: 'byzantine', isActive: spec !== null });
      setByzantine.call(this, run, spec);
    };
    return () => {
      Object.assign(TraceRecorder.prototype, { record });
      Object.assign(Runtime.prototype, { request, setByzantine });
    };
  }

  add(run: string | null, node: NodeId, body: Body, clusterMs = 0): void {
    const key = `${run}/${body.type}`;
    if (!this.#events.has(key)) this.#events.set(key, []);
    this.#events.get(key)?.push({ node, atMs: this.nowMs, clusterMs, ...body });
  }

  /** Records the state of the tabs. */
  sample(): void {
    const nodes = this.#room.nodeTabs.map(({ id }) => id);
    this.#samples.push({
      atMs: this.nowMs,
      running: nodes.filter((node) => !this.isDown(node)),
      responding: nodes.filter((node) => this.isResponding(node)),
    });
  }

  get nowMs(): number {
    return this.#room.clock.now();
  }

  /** The players and spares that have run a server. */
  get servers(): readonly NodeId[] {
    return [...this.attempt.players, ...this.attempt.spares].filter(
      (node) => this.list('started', node).length > 0,
    );
  }

  list<Type extends Body['type']>(type: Type, node?: NodeId): readonly TrueEvent<Type>[] {
    const events = (this.#events.get(`${this.attempt.run}/${type}`) ??
      []) as readonly unknown[] as TrueEvent<Type>[];
    return node === undefined ? events : events.filter((event) => event.node === node);
  }

  hasDisk(node: NodeId): boolean {
    return this.#room.disks.has(node);
  }

  /** Returns whether a node has no worker. A locked phone still has one. */
  isDown(node: NodeId): boolean {
    return !this.#room.nodeTabs.some((tab) => tab.id === node && tab.isOpen && tab.room.nodeHandle?.alive);
  }

  isResponding(node: NodeId): boolean {
    const room = this.#room;
    return room.nodeTabs.some(
      (tab) => tab.id === node && tab.isOpen && !tab.isFrozen && !room.isStalled(tab),
    );
  }

  /** Returns whether a node has lost its memory since a time. */
  hasCrashed(node: NodeId, sinceMs = this.startedAtMs): boolean {
    return (
      this.isDown(node) ||
      this.list('started', node).some(({ atMs }, i) => i > 0 && atMs > sinceMs) ||
      this.#samples.some(({ atMs, running }) => atMs > sinceMs && !running.includes(node))
    );
  }

  /** Returns whether a node was down or unresponsive at a time or in an interval, or shortly before. */
  wasAway(node: NodeId, timeMs = this.nowMs, fromMs = timeMs): boolean {
    return this.#samples.some(
      ({ atMs, running, responding }) =>
        atMs > fromMs - reconnectMs &&
        atMs < timeMs + 500 &&
        !(running.includes(node) && responding.includes(node)),
    );
  }

  /** Returns the nodes to which a node's links were cut at a time. */
  listCut(node: NodeId, timeMs = this.nowMs): readonly NodeId[] {
    const links = this.list('cuts', node).findLast(({ atMs }) => atMs <= timeMs)?.links ?? [];
    return links.flatMap(([from, to]) => (from === node ? to : []));
  }

  /** Returns whether the latest faults that any node has applied cut all of a node's links. */
  isIsolated(node: NodeId): boolean {
    const links = this.list('cuts').at(-1)?.links ?? [];
    return links.filter(([from]) => from === node).length === this.servers.length - 1;
  }

  /** Returns the servers that a cut or an accident can have separated from a node at a time. */
  listSeparated(node: NodeId, timeMs: number): readonly NodeId[] {
    const [cut, isAway] = [this.listCut(node, timeMs), this.wasAway(node, timeMs)];
    return this.servers.filter(
      (peer) => peer !== node && (isAway || cut.includes(peer) || this.wasAway(peer, timeMs)),
    );
  }

  /** Returns whether a node could reach no majority while one of its user's requests was pending. */
  hasSubmittedWithoutQuorum(node: NodeId): boolean {
    return this.list('submitted', node).some(({ atMs: fromMs, reply }) =>
      [{ atMs: fromMs }, ...this.list('peer', node)].some(
        ({ atMs }) =>
          atMs >= fromMs &&
          atMs < reply.atMs &&
          2 * this.listSeparated(node, atMs).length >= this.servers.length,
      ),
    );
  }

  findElection(node: NodeId, epoch: number): TrueEvent<'role'> | undefined {
    return this.list('role', node).find((event) => event.leader === node && event.epoch === epoch);
  }

  hasStored(node: NodeId, index: number, epoch: number): boolean {
    return this.list('state', node).some(
      ({ observation }) => observation.lastIndex >= index && getEpochAtIndex(observation, index) === epoch,
    );
  }

  /** Returns the commands that one node or each node has stored. */
  listStored(node?: NodeId) {
    return this.list('entryText', node).flatMap((event) =>
      event.entries.map(([index, epoch, author, text]) => ({ node: event.node, index, epoch, author, text })),
    );
  }

  /** Returns the commands that a node's commit index has covered, with the time at which it applied them. */
  listCommitted(node?: NodeId) {
    return this.listStored(node).flatMap((entry) => {
      const isCommitted = this.list('state', entry.node).some(
        ({ observation }) =>
          observation.commitIndex >= entry.index && getEpochAtIndex(observation, entry.index) === entry.epoch,
      );
      const applied = this.list('applied', entry.node).find(({ last }) => last >= entry.index);
      return isCommitted && applied !== undefined ? { ...entry, atMs: applied.atMs } : [];
    });
  }

  /** The running node that leads the highest epoch. */
  get leader(): NodeId | undefined {
    return this.servers
      .flatMap((node) => this.list('role', node).at(-1) ?? [])
      .filter(({ node, leader }) => node === leader && !this.isDown(node))
      .sort((a, b) => b.epoch - a.epoch)[0]?.node;
  }
}
