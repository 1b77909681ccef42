import type { Clock, Disk } from '@quorate/runtime';
import type { Scheduler } from '@quorate/runtime/util';

type Turn = { readonly run: () => void; readonly dropped: () => void };

const noop = (): void => undefined;

/**
 * Simulates the event loop of one node, which runs tasks one at a time. It can be frozen (no tasks run),
 * throttled (tasks run in periodic bursts) or asleep (frozen, with its clock stopped).
 */
export class SimulatedMachine {
  private readonly scheduler: Scheduler;
  private queue: Turn[] = [];
  /** The function that cancels each running timer. */
  private readonly timers = new Map<symbol, () => void>();
  /** The simulated time until which the machine runs no tasks, or 0 if it is not frozen. */
  private frozenUntilMs = 0;
  private throttledUntilMs = 0;
  private everyMs = 1;
  /** Timers fire only at multiples of this many ms, as in a hidden tab. 0 if they fire on time. */
  private timersEveryMs = 0;
  /**
   * When a throttled machine last ran a burst of tasks. Tasks queued at that same instant run immediately.
   */
  private awakeAtMs = -1;
  /** When the machine fell asleep, or null while its clock is running. */
  private asleepAtMs: number | null = null;
  /** Total time for which this machine has been suspended, excluding a suspension that is still in progress. */
  private previousSleepMs = 0;
  private isWakeScheduled = false;
  private draining = false;

  constructor(scheduler: Scheduler) {
    this.scheduler = scheduler;
  }

  /** Number of event-loop tasks that are waiting to run. */
  get waiting(): number {
    return this.queue.length;
  }

  /** Total time for which the clock has been stopped by sleep. */
  get sleptMs(): number {
    return this.previousSleepMs + (this.asleepAtMs === null ? 0 : this.scheduler.nowMs - this.asleepAtMs);
  }

  /**
   * Runs `run` as an event-loop task: now, or later if the machine is frozen or throttled. Calls `dropped`
   * instead if the machine is reset first.
   */
  turn(run: () => void, dropped: () => void = noop): void {
    const runs =
      this.frozenUntilMs === 0 && (this.throttledUntilMs === 0 || this.scheduler.nowMs === this.awakeAtMs);
    if (runs && this.queue.length === 0 && !this.draining) return run();
    this.queue.push({ run, dropped });
    if (!runs) this.wakeLater();
  }

  /** Runs no event-loop tasks until `untilMs` of simulated time. */
  freeze(untilMs: number): void {
    if (untilMs <= this.frozenUntilMs) return;
    this.frozenUntilMs = untilMs;
    this.at(untilMs, () => {
      if (this.frozenUntilMs !== untilMs) return;
      this.thaw();
      this.wake();
    });
  }

  /** Freezes the machine until at least `untilMs` and stops its monotonic clock. Only the date advances. */
  sleep(untilMs: number): void {
    this.asleepAtMs ??= this.scheduler.nowMs;
    this.freeze(untilMs);
  }

  /** Runs event-loop tasks only at multiples of `everyMs`, until `untilMs` of simulated time. */
  throttle(everyMs: number, untilMs: number): void {
    this.everyMs = everyMs;
    if (untilMs <= this.throttledUntilMs) return;
    this.throttledUntilMs = untilMs;
    this.at(untilMs, () => {
      if (this.throttledUntilMs !== untilMs) return;
      this.throttledUntilMs = 0;
      this.wake();
    });
  }

  /**
   * Makes timers fire only at multiples of `everyMs`, as in a hidden page. Frames are still handled
   * immediately. 0 turns this off.
   */
  clampTimers(everyMs: number): void {
    this.timersEveryMs = everyMs;
  }

  /** Ends any freeze or throttling and runs the queued tasks. */
  release(): void {
    // A sleep cut short may be too brief to be realistic, so treat it as a freeze during which the clock ran.
    this.asleepAtMs = null;
    this.thaw();
    this.throttledUntilMs = 0;
    this.wake();
  }

  /** Simulates switching the machine off: drops queued tasks and ends any freeze or throttling. */
  reset(): void {
    const dropped = this.queue;
    this.queue = [];
    this.thaw();
    this.throttledUntilMs = 0;
    for (const turn of dropped) turn.dropped();
  }

  /** Returns this machine's clock. Its timers stop firing once `alive` returns false. */
  clock(alive: () => boolean): Clock {
    return {
      nowMs: () => this.nowMs(),
      dateMs: () => this.scheduler.nowMs,
      schedule: (afterMs, callback) => this.schedule(this.clamped(afterMs), alive, callback),
    };
  }

  private schedule(afterMs: number, alive: () => boolean, callback: () => void): () => void {
    const timer = Symbol();
    this.arm(timer, afterMs, () => {
      if (alive()) callback();
    });
    return () => {
      this.timers.get(timer)?.();
      this.timers.delete(timer);
    };
  }

  /** Starts a timer, and postpones it if the clock is stopped by sleep in the meantime. */
  private arm(timer: symbol, afterMs: number, fire: () => void): void {
    const previousSleepMs = this.previousSleepMs;
    const dueMs = this.nowMs() + afterMs;
    const onDue = (): void => {
      if (!this.timers.delete(timer)) return;
      const leftMs = this.previousSleepMs === previousSleepMs ? 0 : dueMs - this.nowMs();
      if (leftMs > 0) this.arm(timer, leftMs, fire);
      else fire();
    };
    const cancel = this.scheduler.schedule(afterMs, () => this.turn(onDue, () => this.timers.delete(timer)));
    this.timers.set(timer, cancel);
  }

  /**
   * Wraps a disk so that its completion callbacks run on this machine's event loop. The disk itself keeps
   * working while the machine is frozen.
   */
  disk(disk: Disk): Disk {
    return {
      open: (area, done) => disk.open(area, (error, image) => this.turn(() => done(error, image))),
      write: (area, ops, done) => disk.write(area, ops, (error) => this.turn(() => done(error))),
      remove: (area, done) => disk.remove(area, (error) => this.turn(() => done(error))),
      list: (done) => disk.list((error, areas) => this.turn(() => done(error, areas))),
      close: (done) => disk.close(() => this.turn(done)),
    };
  }

  private nowMs(): number {
    return (this.asleepAtMs ?? this.scheduler.nowMs) - this.previousSleepMs;
  }

  private clamped(afterMs: number): number {
    const everyMs = this.timersEveryMs;
    if (everyMs === 0) return afterMs;
    const { nowMs } = this.scheduler;
    return Math.ceil((nowMs + Math.max(0, afterMs)) / everyMs) * everyMs - nowMs;
  }

  private thaw(): void {
    this.frozenUntilMs = 0;
    if (this.asleepAtMs === null) return;
    this.previousSleepMs += this.scheduler.nowMs - this.asleepAtMs;
    this.asleepAtMs = null;
  }

  private wakeLater(): void {
    // A frozen machine already has its thaw scheduled.
    if (this.isWakeScheduled || this.frozenUntilMs !== 0) return;
    this.isWakeScheduled = true;
    const { nowMs } = this.scheduler;
    this.at((Math.floor(nowMs / this.everyMs) + 1) * this.everyMs, () => {
      this.isWakeScheduled = false;
      this.wake();
    });
  }

  private wake(): void {
    if (this.frozenUntilMs !== 0 || this.draining) return;
    this.awakeAtMs = this.scheduler.nowMs;
    this.draining = true;
    for (let turn = this.queue.shift(); turn !== undefined; turn = this.queue.shift()) turn.run();
    this.draining = false;
  }

  private at(atMs: number, callback: () => void): void {
    this.scheduler.schedule(atMs - this.scheduler.nowMs, callback);
  }
}
