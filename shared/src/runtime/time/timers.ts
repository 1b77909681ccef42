import type { TimerPosition } from '../../core/index.js';
import type { RunningTimer } from '../../trace/index.js';
import type { CancelCallback, ClusterClock } from './cluster-clock.js';

/** Each running timer with the time at which it was set and its position in the timer queue. */
export type ProcessTimersCheckpoint = readonly (readonly [
  timer: string,
  setAtMs: number,
  at: TimerPosition,
])[];

/** The named one-shot timers of one protocol process. Setting a timer that is already running restarts it. */
export class Timers {
  readonly #clock: ClusterClock;
  readonly #onFire: (timer: string) => void;
  readonly #running = new Map<string, RunningTimer & { readonly cancel: CancelCallback }>();

  constructor(clock: ClusterClock, onFire: (timer: string) => void) {
    this.#clock = clock;
    this.#onFire = onFire;
  }

  /**
   * Returns the running timers for the trace, with their times converted from the local clock to cluster
   * time.
   */
  running(): { readonly [timer: string]: RunningTimer } {
    const timers: { [timer: string]: RunningTimer } = {};
    for (const [name, { setAtMs, dueAtMs }] of this.#running)
      timers[name] = { setAtMs: this.#clock.toParentMs(setAtMs), dueAtMs: this.#clock.toParentMs(dueAtMs) };
    return timers;
  }

  set(timer: string, afterMs: number): void {
    this.cancel(timer);
    const setAtMs = this.#clock.nowMs();
    const cancel = this.#clock.schedule(afterMs, () => this.#fire(timer));
    this.#running.set(timer, { setAtMs, dueAtMs: setAtMs + afterMs, cancel });
  }

  cancel(timer: string): void {
    this.#running.get(timer)?.cancel();
    this.#running.delete(timer);
  }

  checkpoint(): ProcessTimersCheckpoint {
    return [...this.#running].flatMap(([timer, { setAtMs, cancel }]) => {
      const at = this.#clock.positionOf(cancel);
      return at === null ? [] : [[timer, setAtMs, at] as const];
    });
  }

  restore(checkpoint: ProcessTimersCheckpoint): void {
    for (const [timer, setAtMs, at] of checkpoint) {
      const cancel = this.#clock.scheduleAt(at, () => this.#fire(timer));
      this.#running.set(timer, { setAtMs, dueAtMs: at[0], cancel });
    }
  }

  cancelAll(): void {
    for (const { cancel } of this.#running.values()) cancel();
    this.#running.clear();
  }

  /** Fires a running timer early. Returns false if no timer has that name. */
  fireNow(timer: string): boolean {
    const running = this.#running.get(timer);
    if (running === undefined) return false;
    running.cancel();
    this.#fire(timer);
    return true;
  }

  #fire(timer: string): void {
    this.#running.delete(timer);
    this.#onFire(timer);
  }
}
