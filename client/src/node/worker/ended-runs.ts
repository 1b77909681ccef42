import { evictOldest, type RunId } from '@quorate/protocols/core';
import type { Disk } from '@quorate/runtime';

/**
 * The storage namespace that holds the list of ended runs. It cannot collide with the namespaces of runs,
 * whose names contain a slash.
 */
const area = 'ended';
const key = 'runs';
/** Maximum number of ended runs to remember. A room does not have more than this in a day. */
const maxEndedRuns = 1_024;

/**
 * Stores the ids of the ended runs whose data this node has deleted. The node must never rejoin them: having
 * forgotten what it signed, it could sign a conflicting message and appear Byzantine.
 */
export class EndedRuns {
  readonly #disk: Disk;
  readonly #onFailure: (error: Error) => void;
  readonly #runs: Set<RunId>;

  private constructor(disk: Disk, runs: Set<RunId>, onFailure: (error: Error) => void) {
    this.#disk = disk;
    this.#runs = runs;
    this.#onFailure = onFailure;
  }

  /** Loads the set from disk. */
  static load(disk: Disk, onFailure: (error: Error) => void, done: (ended: EndedRuns) => void): void {
    disk.open(area, (error, { values }) => {
      if (error !== null) return onFailure(error);
      const stored = values.get(key);
      const runs = stored === undefined ? [] : new TextDecoder().decode(stored).split('\n');
      done(new EndedRuns(disk, new Set(runs), onFailure));
    });
  }

  has(run: RunId): boolean {
    return this.#runs.has(run);
  }

  /**
   * Records that a run has ended. Disk writes complete in order, so the record is durable before the run's
   * data is deleted.
   */
  add(run: RunId): void {
    if (this.#runs.has(run)) return;
    this.#runs.add(run);
    evictOldest(this.#runs, maxEndedRuns);
    const value = new TextEncoder().encode([...this.#runs].join('\n'));
    this.#disk.write(area, [{ kind: 'set', key, value }], (error) => {
      if (error !== null) this.#onFailure(error);
    });
  }
}
