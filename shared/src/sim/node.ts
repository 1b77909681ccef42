import {
  type AnyProtocol,
  type ControlAction,
  type Effect,
  instancesAt,
  type NodeId,
  type Notice,
  type ProcessEvent,
  type RequestId,
} from '../core/index.js';
import type { LiarSpec } from '../faults/index.js';
import { isRefusal } from '../fuzz/index.js';
import {
  type Contradiction,
  createRun,
  DiskError,
  Host,
  type HostOptions,
  imageOf,
  type LabClock,
  type LabStep,
  LinkRequests,
  type Network,
  type RequestAnswer,
  type Run,
  type RunSpec,
  readImage,
  restoreHost,
} from '../host/index.js';
import { everything, type TraceEvent } from '../trace/index.js';
import { createMemoryDisk, type MemoryDisk } from './disk/memory-disk.js';
import { Machine } from './machine.js';
import { oracle } from './oracle.js';
import type { Scheduler } from './scheduler.js';

/** Default time after which a connection attempt fails, in ms. */
export const linkTryMs = 1_000;

/**
 * Maximum number of turns queued on a frozen machine. Further frames are dropped, as by a full socket buffer.
 */
const turnsMax = 20_000;

export type VirtualNodeOptions = {
  readonly id: NodeId;
  readonly seed: number;
  readonly scheduler: Scheduler;
  readonly spec: (node: NodeId) => RunSpec;
  /** The node's Byzantine behaviour, or null if it is correct. */
  readonly liar?: LiarSpec | null;
  readonly flushMs: () => number;
  /**
   * Time after which a connection attempt fails. With 0 it fails immediately, as when a page knows that the
   * peer is absent.
   */
  readonly linkTryMs?: number;
  readonly send: (to: NodeId, frame: Uint8Array) => void;
  /** Whether a hostile client is present, in which case unparsable frames are not failures. */
  readonly hearsHostile?: boolean;
  /** Returns whether another node may request a change of voters or leader. */
  readonly isAdministrator?: (node: NodeId) => boolean;
  /** The nodes that have a server. Defaults to the initial voters. */
  readonly servers?: readonly NodeId[];
  /** Called when this node holds two conflicting statements from one signer. */
  readonly onEvidence?: (node: NodeId, contradiction: Contradiction) => void;
  readonly onStep: (
    node: NodeId,
    instance: string,
    state: unknown,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ) => void;
  /** Called after an injected write failure has crashed the node. */
  readonly onDiskFailure: (node: NodeId) => void;
  /** Called when the runtime fails for any other reason, such as a failed assertion. */
  readonly onFailure: (node: NodeId, why: string, cause: Error) => void;
  /** Called when the node starts or crashes. */
  readonly onLife: () => void;
  /** Called when the node's client has a notification for its users. */
  readonly onNotice?: (notice: Notice) => void;
  /** Receives the runtime's trace. Null disables tracing. */
  readonly onTrace: ((events: readonly TraceEvent[]) => void) | null;
};

/** A simulated node: a disk that survives crashes and, while the node is up, the production `Runtime`. */
export class VirtualNode {
  readonly id: NodeId;
  readonly disk: MemoryDisk;
  readonly machine: Machine;
  readonly #options: VirtualNodeOptions;
  readonly #peersUp = new Set<NodeId>();
  readonly #linkRequests = new LinkRequests();
  /** The callbacks of this incarnation's requests, for reattaching after a checkpoint is restored. */
  readonly #asked = new Map<RequestId, (answer: RequestAnswer) => void>();
  #host: Host | null = null;
  #clock: LabClock | undefined;
  #life = 0;
  #gone = false;
  #stalledUntilMs = 0;
  #pausedUntilMs = 0;
  /** Whether `pause` has paused this incarnation. */
  #isPausedAlone = false;
  /** The latest settings from the run's controls. They survive a crash, as they do in a tab. */
  #controls = { speed: 1, isPaused: false };
  #clockRate = 1;
  #clockOffsetMs = 0;
  #driftsUntilMs = 0;
  #afterDiskFailure: (() => void) | null = null;

  constructor(options: VirtualNodeOptions) {
    this.#options = options;
    const { id, scheduler, flushMs } = options;
    this.id = id;
    this.machine = new Machine(scheduler);
    this.disk = createMemoryDisk({
      schedule: (afterMs, callback) => void scheduler.schedule(afterMs, callback),
      flushMs: () => Math.max(flushMs(), this.#stalledUntilMs - scheduler.nowMs),
    });
  }

  get up(): boolean {
    return this.#host !== null;
  }

  /** Whether the node has been removed permanently. */
  get gone(): boolean {
    return this.#gone;
  }

  /** The name of the current incarnation, or null while the node is down. */
  get life(): string | null {
    return this.#host === null ? null : `${this.id}.${this.#life}`;
  }

  get host(): Host | null {
    return this.#host;
  }

  /** The node's local clock in its run, or undefined while the node is down. */
  get clock(): LabClock | undefined {
    return this.#host === null ? undefined : this.#clock;
  }

  /** Starts a new runtime on the existing disk. Does nothing if the node is up or permanently removed. */
  start(): void {
    if (this.#host !== null || this.#gone) return;
    const { id, spec, liar = null, onLife } = this.#options;
    this.#life += 1;
    const host = new Host({ self: id, life: this.#life, ...this.#hostOptions() });
    this.#host = host;
    this.#isPausedAlone = false;
    host.setPace(this.#controls.speed, this.#controls.isPaused);
    const runSpec = spec(id);
    host.startRun(runSpec);
    this.#clock = host.run(runSpec.run)?.clock;
    if (this.#clockOffsetMs > 0) this.clock?.move(this.#clockOffsetMs);
    if (this.#clockRate !== 1) this.clock?.setPace(this.#clockRate);
    host.lie(runSpec.run, liar);
    onLife();
  }

  /** Returns a checkpoint of the runtime, or null unless it is up, paused and idle. */
  image(): Uint8Array | null {
    return this.#host && imageOf(this.#host);
  }

  /**
   * Replaces the runtime with one restored from a checkpoint taken at this instant. The old runtime stays
   * paused and is never called again.
   */
  takeUp(bytes: Uint8Array): void {
    const { id, spec } = this.#options;
    const { run, protocol } = spec(id);
    // The old runtime has no pending operations, so it can simply be dropped.
    this.#host = null;
    const image = readImage(bytes);
    const host = new Host({ ...this.#hostOptions(), self: image.self, life: image.life });
    restoreHost(host, image, () => protocol);
    this.#host = host;
    this.#clock = host.run(run)?.clock;
    for (const [request, done] of this.#asked) host.run(run)?.hear(request, done);
  }

  #hostOptions(): Omit<HostOptions, 'self' | 'life'> {
    const { id, seed, scheduler, onTrace, isAdministrator = () => true } = this.#options;
    const { onEvidence, onStep, onFailure, onNotice, hearsHostile = false, servers } = this.#options;
    const membership = servers === undefined ? null : { servers, isGroup: false, removed: [] };
    const life = this.#life;
    const alive = (): boolean => this.#life === life && this.#host !== null;
    return {
      createRun,
      seed: (seed + Math.imul(life, 0x9e3779b9)) >>> 0,
      ports: {
        disk: this.machine.disk(this.disk),
        network: this.#network(alive),
        clock: this.machine.clock(alive),
        crypto: oracle(id),
      },
      wallMs: () => scheduler.nowMs,
      onTrace,
      // Flush immediately, because a crash discards unflushed events.
      traceEveryMs: 0,
      traceLimits: everything,
      onFailure: (why, cause) => this.#onFailure(why, cause),
      onViolation: (_from, cause) => {
        if (!(hearsHostile && isRefusal(cause))) onFailure(id, 'a frame could not be read', cause);
      },
      onEvidence: (_run, contradiction) => onEvidence?.(id, contradiction),
      onStep: (_run, instance, state, event, effects) => onStep(id, instance, state, event, effects),
      isAdministrator,
      membershipOf: () => membership,
      onNotify: (_run, notice) => onNotice?.(notice),
    };
  }

  /** Notifies the node that a link went up or down. Ignored while the node is down. */
  link(peer: NodeId, up: boolean): void {
    if (this.#host === null) return;
    this.machine.turn(() => this.#linked(peer, up));
  }

  /** Crashes the node. Pending writes are lost, except for the first `survivingWrites`. */
  crash(survivingWrites = 0): void {
    this.#host?.close();
    this.#host = null;
    this.#asked.clear();
    this.#peersUp.clear();
    this.#linkRequests.clear();
    this.machine.reset();
    this.disk.crash(survivingWrites);
    this.#options.onLife();
  }

  /** Crashes the node permanently, and erases its disk if `isDiskLost` is set. */
  leave(isDiskLost: boolean): void {
    this.#gone = true;
    this.crash();
    if (isDiskLost) this.disk.lose();
  }

  /** Queues a frame. Returns false if the node is down or its queue is full. */
  receive(from: NodeId, frame: Uint8Array): boolean {
    if (this.#host === null || this.machine.waiting >= turnsMax) return false;
    this.machine.turn(() => this.#host?.receive(from, frame));
    return true;
  }

  request(
    kind: 'propose' | 'read',
    operation: Uint8Array,
    run: string,
    done: (answer: RequestAnswer) => void,
  ): void {
    const stopped = (): void => done({ ok: false, error: 'stopped' });
    if (this.#host === null) return stopped();
    this.machine.turn(() => {
      if (this.#host === null) stopped();
      else this.#keep(this.#host.request(run, kind, operation, done), done);
    }, stopped);
  }

  /** Submits an administrator's request, which fails with `stopped` if the node is down. */
  control(action: ControlAction, run: string, done: (answer: RequestAnswer) => void): void {
    const stopped = (): void => done({ ok: false, error: 'stopped' });
    this.machine.turn(() => {
      if (this.#host === null) stopped();
      else this.#keep(this.#host.control(run, action, done), done);
    }, stopped);
  }

  #keep(request: RequestId | null, done: (answer: RequestAnswer) => void): void {
    if (request !== null) this.#asked.set(request, done);
  }

  /**
   * Makes the next flush fail, which crashes the node and then calls `crashed`. Cancelled if the node crashes
   * first.
   */
  failNextWrite(survivingWrites: number, crashed: () => void): void {
    if (this.#host === null) return;
    this.#afterDiskFailure = crashed;
    this.disk.failNext(survivingWrites);
  }

  /** Prevents any flush from completing before `untilMs` of simulated time. */
  stallDisk(untilMs: number): void {
    this.#stalledUntilMs = Math.max(this.#stalledUntilMs, untilMs);
  }

  /** Pauses the runtime until `untilMs` of simulated time. */
  pause(untilMs: number): void {
    if (this.#host === null) return;
    this.#pausedUntilMs = Math.max(this.#pausedUntilMs, untilMs);
    this.#setPaused(true);
    this.#at(this.#pausedUntilMs, (atMs) => {
      if (atMs === this.#pausedUntilMs) this.#setPaused(false);
    });
  }

  /** Applies the run's speed and pause controls, now and after a restart. */
  setSpeed(speed: number, isPaused: boolean): void {
    this.#controls = { speed, isPaused };
    this.machine.turn(() => this.#host?.setPace(speed, isPaused || this.#isPausedAlone));
  }

  /** Takes the manual step that `choose` returns, if the controls have paused this node. Checkpoints use `pause`, which allows no steps. */
  step(id: string, choose: (run: Run) => LabStep | null): void {
    this.machine.turn(() => {
      const run = this.#isPausedAlone ? undefined : this.#host?.run(id);
      const step = run === undefined ? null : choose(run);
      if (step !== null) this.#host?.step(id, step);
    });
  }

  /**
   * Runs the clock at `rate` until `untilMs` of simulated time. Incarnations that start in the meantime begin
   * `offsetMs` ahead.
   */
  driftClock(rate: number, offsetMs: number, untilMs: number): void {
    this.#clockRate = rate;
    this.#clockOffsetMs = offsetMs;
    this.#driftsUntilMs = untilMs;
    this.clock?.setPace(rate);
    this.#at(untilMs, (atMs) => {
      if (atMs === this.#driftsUntilMs) this.#trueClock();
    });
  }

  jumpClock(byMs: number): void {
    this.machine.turn(() => this.clock?.move(byMs));
  }

  /** Ends all of the node's faults and starts it if it is down, unless it was removed permanently. */
  heal(): void {
    this.disk.mend();
    this.#stalledUntilMs = 0;
    this.#trueClock();
    this.machine.release();
    this.#setPaused(false);
    this.start();
  }

  #network(alive: () => boolean): Network {
    return {
      send: (to, frame) => {
        this.#options.send(to, frame);
        return true;
      },
      // Simulated links come up automatically, so connecting only means waiting for the link.
      connect: (peer, owner, done) => {
        if (this.#host === null) return;
        const { scheduler, linkTryMs: lastsMs = linkTryMs } = this.#options;
        this.#linkRequests.add(peer, owner, done);
        const triesMs = this.#peersUp.has(peer) ? 0 : lastsMs;
        scheduler.schedule(triesMs, () =>
          this.machine.turn(() => {
            if (alive()) this.#linkRequests.settle(peer, this.#peersUp.has(peer));
          }),
        );
      },
      // Links also stay up. An overlay's topology shows only in where it sends messages.
      disconnect: (peer, owner) => this.#linkRequests.drop(peer, owner),
    };
  }

  #linked(peer: NodeId, up: boolean): void {
    if (this.#host === null || up === this.#peersUp.has(peer)) return;
    if (up) {
      this.#peersUp.add(peer);
      this.#host.peerUp(peer);
      this.#linkRequests.settle(peer, true);
    } else {
      this.#peersUp.delete(peer);
      this.#host.peerDown(peer);
    }
  }

  #onFailure(why: string, cause: Error): void {
    // The only I/O errors in a simulation are injected ones.
    const isDisk = cause instanceof DiskError && cause.code === 'io';
    this.crash();
    if (!isDisk) return this.#options.onFailure(this.id, why, cause);
    this.#options.onDiskFailure(this.id);
    this.#afterDiskFailure?.();
  }

  /** A frozen node applies the change when it thaws. */
  #setPaused(paused: boolean): void {
    this.machine.turn(() => {
      if (this.#isPausedAlone === paused) return;
      this.#isPausedAlone = paused;
      this.#host?.setPace(this.#controls.speed, paused || this.#controls.isPaused);
    });
  }

  #trueClock(): void {
    this.#clockOffsetMs = 0;
    if (this.#clockRate === 1) return;
    this.#clockRate = 1;
    this.clock?.setPace(1);
  }

  #at(untilMs: number, callback: (untilMs: number) => void): void {
    const { scheduler } = this.#options;
    scheduler.schedule(untilMs - scheduler.nowMs, () => callback(untilMs));
  }
}

/** Builds the `RunSpec` of a simulated node. Every node has a client, and all but guests have a server. */
export function specOf(
  run: string,
  protocol: AnyProtocol,
  voters: readonly NodeId[],
  options: unknown,
  serves = true,
): RunSpec {
  return { run, protocol, voters, options, instances: instancesAt(protocol, serves) };
}
