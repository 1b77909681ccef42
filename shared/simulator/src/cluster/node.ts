import type { AdminAction, NodeId } from '@quorate/protocols/core';
import {
  type ClusterClock,
  DiskError,
  LinkRequests,
  type ManualStep,
  type Network,
  type RequestHints,
  type RequestResult,
  type Run,
  Runtime,
  type RuntimeOptions,
} from '@quorate/runtime';
import { unlimitedTraceLimits } from '@quorate/runtime/trace';
import type { Scheduler } from '@quorate/runtime/util';
import { createMemoryDisk, type MemoryDisk } from '../disk/memory-disk.js';
import { createIdealisedCrypto } from './crypto.js';
import { SimulatedMachine } from './machine.js';

/** Default time after which a connection attempt fails, in ms. */
export const connectTimeoutMs = 1_000;

/**
 * Maximum number of event-loop tasks queued on a frozen machine. Further frames are dropped, as by a full
 * socket buffer.
 */
const maxQueuedTurns = 20_000;

export type VirtualNodeOptions = {
  readonly id: NodeId;
  readonly seed: number;
  readonly scheduler: Scheduler;
  readonly flushMs: () => number;
  /**
   * Time after which a connection attempt fails. With 0 it fails immediately, as when a page knows that the
   * peer is absent.
   */
  readonly connectTimeoutMs?: number;
  /** Returns the interval between trace flushes at a given speed, in ms. By default there is no delay. */
  readonly traceEveryMs?: (speed: number) => number;
  /** Sends a frame. Returns false if there is no link to the receiver. */
  readonly send: (to: NodeId, frame: Uint8Array) => boolean;
  /** Adjusts the options of the runtime each time it starts, given the defaults. */
  readonly configureRuntime: (options: RuntimeOptions) => RuntimeOptions;
  /** Starts the protocol on a new runtime. */
  readonly startRun: (runtime: Runtime) => Run | undefined;
  readonly onStartOrCrash: () => void;
  /** Called after an injected write failure has crashed the node. */
  readonly onDiskFailure: () => void;
  /**
   * Called when the runtime fails for a reason other than an injected write failure, such as a failed
   * assertion or an invalid frame.
   */
  readonly onFailure: (why: string, cause: Error) => void;
};

/** A simulated node: a disk that survives crashes and, while the node is up, the production `Runtime`. */
export class VirtualNode {
  readonly id: NodeId;
  readonly disk: MemoryDisk;
  readonly machine: SimulatedMachine;
  private readonly options: VirtualNodeOptions;
  private readonly peersUp = new Set<NodeId>();
  private readonly linkRequests = new LinkRequests();
  private liveRuntime: Runtime | null = null;
  private startedRun: Run | undefined;
  private startCount = 0;
  private isRemoved = false;
  private stalledUntilMs = 0;
  private pausedUntilMs = 0;
  /** Whether a `pause` fault has paused this node alone, as opposed to the whole cluster being paused. */
  private isPausedAlone = false;
  /** The speed and pause settings that the node last received. They survive a simulated crash. */
  private controls = { speed: 1, isPaused: false };
  private clockRate = 1;
  private clockOffsetMs = 0;
  private driftsUntilMs = 0;
  private afterDiskFailure: (() => void) | null = null;

  constructor(options: VirtualNodeOptions) {
    this.options = options;
    const { id, scheduler, flushMs } = options;
    this.id = id;
    this.machine = new SimulatedMachine(scheduler);
    this.disk = createMemoryDisk({
      schedule: (afterMs, callback) => void scheduler.schedule(afterMs, callback),
      flushMs: () => Math.max(flushMs(), this.stalledUntilMs - scheduler.nowMs),
    });
  }

  get up(): boolean {
    return this.liveRuntime !== null;
  }

  /** Whether the node has been removed permanently. */
  get gone(): boolean {
    return this.isRemoved;
  }

  /**
   * The name that identifies the node's current incarnation (the period since its last start), or null while
   * the node is down.
   */
  get incarnation(): string | null {
    return this.liveRuntime === null ? null : `${this.id}.${this.startCount}`;
  }

  get runtime(): Runtime | null {
    return this.liveRuntime;
  }

  /** The clock that the protocol sees on this node, or undefined while the node is down. */
  get clock(): ClusterClock | undefined {
    return this.run?.clock;
  }

  /** The run that `start` began, or undefined while the node is down. */
  get run(): Run | undefined {
    return this.liveRuntime === null ? undefined : this.startedRun;
  }

  /** Starts the protocol on the existing disk. Does nothing if the node is up or permanently removed. */
  start(): void {
    if (this.liveRuntime !== null || this.isRemoved) return;
    this.startedRun = this.options.startRun(this.boot());
    if (this.clockOffsetMs > 0) this.clock?.move(this.clockOffsetMs);
    if (this.clockRate !== 1) this.run?.setClockDrift(this.clockRate);
    this.options.onStartOrCrash();
  }

  /** Starts a new runtime on the existing disk, without a protocol. */
  boot(): Runtime {
    this.startCount += 1;
    this.liveRuntime = new Runtime(this.options.configureRuntime(this.defaultRuntimeOptions()));
    this.isPausedAlone = false;
    this.liveRuntime.setSpeed(this.controls.speed, this.controls.isPaused);
    return this.liveRuntime;
  }

  private defaultRuntimeOptions(): RuntimeOptions {
    const { id, seed, scheduler, traceEveryMs, onFailure } = this.options;
    const incarnation = this.startCount;
    const alive = (): boolean => this.startCount === incarnation && this.liveRuntime !== null;
    return {
      self: id,
      incarnation,
      seed: (seed + Math.imul(incarnation, 0x9e3779b9)) >>> 0,
      ports: {
        disk: this.machine.disk(this.disk),
        network: this.network(alive),
        clock: this.machine.clock(alive),
        crypto: createIdealisedCrypto(id),
      },
      wallMs: () => scheduler.nowMs,
      onTrace: null,
      traceEveryMs: traceEveryMs?.(this.controls.speed) ?? 0,
      traceLimits: unlimitedTraceLimits,
      onFailure: (why, cause) => this.onFailure(why, cause),
      onViolation: (_from, cause) => onFailure('a frame could not be read', cause),
    };
  }

  /** Notifies the node that a link went up or down. Ignored while the node is down. */
  link(peer: NodeId, up: boolean): void {
    if (this.liveRuntime === null) return;
    this.machine.turn(() => this.linked(peer, up));
  }

  /** Crashes the node. Pending writes are lost, except for the first `survivingWrites`. */
  crash(survivingWrites = 0): void {
    this.liveRuntime?.close();
    this.liveRuntime = null;
    this.peersUp.clear();
    this.linkRequests.clear();
    this.machine.reset();
    this.disk.crash(survivingWrites);
    this.options.onStartOrCrash();
  }

  /** Crashes the node permanently, and erases its disk if `isDiskLost` is set. */
  removePermanently(isDiskLost: boolean): void {
    this.isRemoved = true;
    this.crash();
    if (isDiskLost) this.disk.lose();
  }

  /** Queues a frame. Returns false if the node is down or its queue is full. */
  receive(from: NodeId, frame: Uint8Array): boolean {
    if (this.liveRuntime === null || this.machine.waiting >= maxQueuedTurns) return false;
    this.machine.turn(() => this.liveRuntime?.receive(from, frame));
    return true;
  }

  request(
    kind: 'propose' | 'read',
    operation: Uint8Array,
    run: string,
    done: (answer: RequestResult) => void,
    hints?: RequestHints,
  ): void {
    const stopped = (): void => done({ ok: false, error: 'stopped' });
    if (this.liveRuntime === null) return stopped();
    this.machine.turn(() => {
      if (this.liveRuntime === null) stopped();
      else this.liveRuntime.request(run, kind, operation, done, hints);
    }, stopped);
  }

  /**
   * Submits a request to change the voters or the leader. It fails with a `stopped` error if the node is
   * down.
   */
  control(action: AdminAction, run: string, done: (answer: RequestResult) => void): void {
    const stopped = (): void => done({ ok: false, error: 'stopped' });
    this.machine.turn(() => {
      if (this.liveRuntime === null) stopped();
      else this.liveRuntime.control(run, action, done);
    }, stopped);
  }

  /**
   * Makes the next flush fail, which crashes the node and then calls `crashed`. Cancelled if the node crashes
   * first.
   */
  failNextWrite(survivingWrites: number, crashed: () => void): void {
    if (this.liveRuntime === null) return;
    this.afterDiskFailure = crashed;
    this.disk.failNext(survivingWrites);
  }

  /** Prevents any flush from completing before `untilMs` of simulated time. */
  stallDisk(untilMs: number): void {
    this.stalledUntilMs = Math.max(this.stalledUntilMs, untilMs);
  }

  /** Pauses the runtime until `untilMs` of simulated time. */
  pause(untilMs: number): void {
    if (this.liveRuntime === null) return;
    this.pausedUntilMs = Math.max(this.pausedUntilMs, untilMs);
    this.setPaused(true);
    this.at(this.pausedUntilMs, (atMs) => {
      if (atMs === this.pausedUntilMs) this.setPaused(false);
    });
  }

  /**
   * Sets the speed of the node's cluster time and whether it is paused. The settings also apply after a
   * restart.
   */
  setSpeed(speed: number, isPaused: boolean): void {
    this.controls = { speed, isPaused };
    const traceEveryMs = this.options.traceEveryMs?.(speed);
    if (traceEveryMs !== undefined) this.liveRuntime?.configureTrace(traceEveryMs, unlimitedTraceLimits);
    this.machine.turn(() => this.liveRuntime?.setSpeed(speed, isPaused || this.isPausedAlone));
  }

  /**
   * Performs one manual step on a paused node, such as delivering a message. `choose` selects the step. Does
   * nothing unless the node was paused with `setSpeed`.
   */
  step(id: string, choose: (run: Run) => ManualStep | null): void {
    this.machine.turn(() => {
      const run = this.isPausedAlone ? undefined : this.liveRuntime?.run(id);
      const step = run === undefined ? null : choose(run);
      if (step !== null) this.liveRuntime?.step(id, step);
    });
  }

  /**
   * Runs the clock at `rate` until `untilMs` of simulated time. If the node restarts in the meantime, its
   * clock starts `offsetMs` ahead.
   */
  driftClock(rate: number, offsetMs: number, untilMs: number): void {
    this.clockRate = rate;
    this.clockOffsetMs = offsetMs;
    this.driftsUntilMs = untilMs;
    this.run?.setClockDrift(rate);
    this.at(untilMs, (atMs) => {
      if (atMs === this.driftsUntilMs) this.resetClock();
    });
  }

  /** Lengthens the protocol's timeouts until the node restarts. See `Run#setMinTimeout`. */
  setMinTimeout(realMs: number): void {
    if (this.liveRuntime !== null) this.machine.turn(() => this.run?.setMinTimeout(realMs));
  }

  jumpClock(byMs: number): void {
    this.machine.turn(() => this.clock?.move(byMs));
  }

  /** Ends all of the node's faults and starts it if it is down, unless it was removed permanently. */
  heal(): void {
    this.disk.cancelFailure();
    this.stalledUntilMs = 0;
    this.resetClock();
    this.machine.release();
    this.setPaused(false);
    this.start();
  }

  private network(alive: () => boolean): Network {
    return {
      send: this.options.send,
      // Simulated links come up automatically, so connecting only means waiting for the link.
      connect: (peer, owner, done) => {
        if (this.liveRuntime === null) return;
        const { scheduler, connectTimeoutMs: timeoutMs = connectTimeoutMs } = this.options;
        this.linkRequests.add(peer, owner, done);
        const delayMs = this.peersUp.has(peer) ? 0 : timeoutMs;
        scheduler.schedule(delayMs, () =>
          this.machine.turn(() => {
            if (alive()) this.linkRequests.settle(peer, this.peersUp.has(peer));
          }),
        );
      },
      // Links also stay up. An overlay's topology shows only in where it sends messages.
      disconnect: (peer, owner) => this.linkRequests.drop(peer, owner),
    };
  }

  private linked(peer: NodeId, up: boolean): void {
    if (this.liveRuntime === null || up === this.peersUp.has(peer)) return;
    if (up) {
      this.peersUp.add(peer);
      this.liveRuntime.peerUp(peer);
      this.linkRequests.settle(peer, true);
    } else {
      this.peersUp.delete(peer);
      this.liveRuntime.peerDown(peer);
    }
  }

  private onFailure(why: string, cause: Error): void {
    // The only I/O errors in a simulation are injected ones.
    const isDisk = cause instanceof DiskError && cause.code === 'io';
    this.crash();
    if (!isDisk) return this.options.onFailure(why, cause);
    this.options.onDiskFailure();
    this.afterDiskFailure?.();
  }

  /**
   * Pauses or resumes the runtime. If the machine is frozen, the change takes effect when the freeze ends.
   */
  private setPaused(paused: boolean): void {
    this.machine.turn(() => {
      if (this.isPausedAlone === paused) return;
      this.isPausedAlone = paused;
      this.liveRuntime?.setSpeed(this.controls.speed, paused || this.controls.isPaused);
    });
  }

  private resetClock(): void {
    this.clockOffsetMs = 0;
    if (this.clockRate === 1) return;
    this.clockRate = 1;
    this.run?.setClockDrift(1);
  }

  private at(untilMs: number, callback: (untilMs: number) => void): void {
    const { scheduler } = this.options;
    scheduler.schedule(untilMs - scheduler.nowMs, () => callback(untilMs));
  }
}
