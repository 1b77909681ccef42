import { type ClientNotification, evictOldest, type Index, type RunId } from '@quorate/shared/core';

/**
 * Maximum number of store change notifications buffered until a callback is registered for them. The oldest
 * is dropped first.
 */
const maxEarlyEvents = 1_024;

/**
 * Called once, with the index of the log entry that triggered the watch, or with null if the watch was lost.
 */
export type WatchCallback = (index: Index | null) => void;

/**
 * Holds the callbacks of the user's watches, which are one-time subscriptions to changes in the replicated
 * store, until each watch fires or is lost.
 */
export class WatchRegistry {
  readonly #open = new Map<RunId, Map<Index, WatchCallback>>();
  readonly #early = new Map<string, Index>();

  /** Registers a callback. `watch` is the index of the log entry that created the watch. */
  add(run: RunId, watch: Index, callback: WatchCallback): void {
    const name = `${run} ${watch}`;
    const index = this.#early.get(name);
    if (index !== undefined) {
      this.#early.delete(name);
      return callback(index);
    }
    const open = this.#open.get(run);
    if (open === undefined) this.#open.set(run, new Map([[watch, callback]]));
    else open.set(watch, callback);
  }

  handleNotice(run: RunId, notice: ClientNotification): void {
    if (notice.kind === 'session-expired') return this.cancelRun(run);
    const { watch, index } = notice;
    const callback = this.#open.get(run)?.get(watch);
    this.#open.get(run)?.delete(watch);
    if (callback !== undefined) return callback(index);
    this.#early.set(`${run} ${watch}`, index);
    evictOldest(this.#early, maxEarlyEvents);
  }

  /**
   * Reports all of a run's watches as lost, because the client that set them has stopped or its session has
   * expired.
   */
  cancelRun(run: RunId): void {
    const open = this.#open.get(run);
    this.#open.delete(run);
    for (const callback of open?.values() ?? []) callback(null);
  }

  cancelAll(): void {
    for (const run of [...this.#open.keys()]) this.cancelRun(run);
  }
}
