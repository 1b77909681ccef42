import { forgetOldest, type Index, type Notice, type RunId } from '@quorate/shared/core';

/**
 * Maximum number of buffered events that arrived before their watch was registered. Beyond that, the oldest
 * is dropped.
 */
const earlyMax = 1_024;

/**
 * Called once, with the index of the log entry that triggered the watch, or with null if the watch was lost.
 */
export type Told = (index: Index | null) => void;

/** Holds the user's pending watches until each one fires or is lost. */
export class Watches {
  readonly #open = new Map<RunId, Map<Index, Told>>();
  readonly #early = new Map<string, Index>();

  /** Registers a callback. `watch` is the index of the log entry that created the watch. */
  add(run: RunId, watch: Index, told: Told): void {
    const name = `${run} ${watch}`;
    const index = this.#early.get(name);
    if (index !== undefined) {
      this.#early.delete(name);
      return told(index);
    }
    const open = this.#open.get(run);
    if (open === undefined) this.#open.set(run, new Map([[watch, told]]));
    else open.set(watch, told);
  }

  take(run: RunId, notice: Notice): void {
    if (notice.kind === 'session-expired') return this.lose(run);
    const { watch, index } = notice;
    const told = this.#open.get(run)?.get(watch);
    this.#open.get(run)?.delete(watch);
    if (told !== undefined) return told(index);
    this.#early.set(`${run} ${watch}`, index);
    forgetOldest(this.#early, earlyMax);
  }

  /**
   * Reports all of a run's watches as lost, because the client that set them has stopped or its session has
   * expired.
   */
  lose(run: RunId): void {
    const open = this.#open.get(run);
    this.#open.delete(run);
    for (const told of open?.values() ?? []) told(null);
  }

  loseAll(): void {
    for (const run of [...this.#open.keys()]) this.lose(run);
  }
}
