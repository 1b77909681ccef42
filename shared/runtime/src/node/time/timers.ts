import type { RunningTimer } from '../../trace/index.js';
import type { CancelCallback, ClusterClock } from './cluster-clock.js';
import type { SleepDetector } from './sleep-detector.js';

/** The named one-shot timers of one protocol process. Setting a timer that is already running restarts it. */
export class Timers {
  private readonly clock: ClusterClock;
  private readonly sleepDetector: SleepDetector;
  private readonly onFire: (timer: string) => void;
  private readonly hold: (timer: string, durationMs: number) => boolean;
  private readonly active = new Map<string, RunningTimer & { readonly cancel: CancelCallback }>();

  /** `hold` is called when a timer expires. If it returns true, the timer stops without firing. */
  constructor(
    clock: ClusterClock,
    sleepDetector: SleepDetector,
    onFire: (timer: string) => void,
    hold: (timer: string, durationMs: number) => boolean,
  ) {
    this.clock = clock;
    this.sleepDetector = sleepDetector;
    this.onFire = onFire;
    this.hold = hold;
  }

  /**
   * Returns the running timers for the trace, with their times converted from the local clock to cluster
   * time.
   */
  running(): { readonly [timer: string]: RunningTimer } {
    const timers: { [timer: string]: RunningTimer } = {};
    for (const [name, { setAtMs, dueAtMs }] of this.active)
      timers[name] = { setAtMs: this.clock.toParentMs(setAtMs), dueAtMs: this.clock.toParentMs(dueAtMs) };
    return timers;
  }

  set(timer: string, afterMs: number): void {
    this.cancel(timer);
    const setAtMs = this.clock.nowMs();
    const dueAtMs = setAtMs + afterMs;
    const cancel = this.clock.schedule(afterMs, () => this.expire(timer, dueAtMs - setAtMs));
    this.active.set(timer, { setAtMs, dueAtMs, cancel });
  }

  cancel(timer: string): void {
    this.active.get(timer)?.cancel();
    this.active.delete(timer);
  }

  cancelAll(): void {
    for (const { cancel } of this.active.values()) cancel();
    this.active.clear();
  }

  /** Fires a running timer early. Returns false if no timer has that name. */
  fireNow(timer: string): boolean {
    const running = this.active.get(timer);
    if (running === undefined) return false;
    running.cancel();
    this.fire(timer);
    return true;
  }

  private expire(timer: string, durationMs: number): void {
    // An overdue timer can be the first thing to run after a sleep. The process may restart it when it learns of that.
    const expired = this.active.get(timer);
    this.sleepDetector.check();
    if (this.active.get(timer) !== expired) return;
    if (this.hold(timer, durationMs)) this.active.delete(timer);
    else this.fire(timer);
  }

  private fire(timer: string): void {
    this.active.delete(timer);
    this.onFire(timer);
  }
}
