import { type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { getQueueEntryPrefix } from '@quorate/shared/store';
import type { ClientApi, NodeInfo, WatchEvent } from '../../api/types.js';

/**
 * One user's entry in a queue in the replicated store. `number` is its sequence number, which is never
 * reused. `owner` is the id of the node that created it.
 */
export type QueueEntry = { readonly path: string; readonly number: number; readonly owner: string };

/** The number of a queue entry whose session expired, and the run that it belonged to. */
export type ExpiredQueueEntry = { readonly number: number; readonly run: string | null };

/** How long a closed tab keeps its queue entry before its session expires, in real-time ms. */
const sessionTimeoutMs = 5_000;
const minSessionMs = 250;

/**
 * A queue in the replicated store, following ZooKeeper's recipe: each participant creates an ephemeral
 * sequential entry, which is deleted when its tab closes. A tab that joins or follows the queue is notified
 * of every change.
 */
export class DistributedQueue {
  /**
   * The queue's entries in order, as this tab last read them. Null until the tab joins or follows the queue.
   */
  readonly entries: ReadonlySignal<readonly QueueEntry[] | null>;
  /**
   * This tab's own entry. It can be stale after the tab has been suspended, until the next update arrives.
   */
  readonly own: ReadonlySignal<QueueEntry | null>;
  /** The entry that this tab lost because its session expired. Reset to null when the tab joins again. */
  readonly lost: ReadonlySignal<ExpiredQueueEntry | null>;
  readonly #entries: Signal<readonly QueueEntry[] | null> = signal(null);
  readonly #own: Signal<QueueEntry | null> = signal(null);
  readonly #lost: Signal<ExpiredQueueEntry | null> = signal(null);
  readonly #client: ClientApi;
  readonly #parent: string;
  /** The owner of each entry, by path. */
  readonly #owners = new Map<string, string>();
  /** The run in which this tab joined the queue. */
  #run: string | null = null;
  #isJoining = false;
  /** Path of the last queue entry that this tab deleted deliberately. */
  #released: string | null = null;
  /** True from when this tab requests a watch on the queue until that watch fires. */
  #isFollowing = false;
  /** The serial number of the current watch, so that events from earlier watches are ignored. */
  #watch = 0;
  /**
   * This tab's node, if it was restored from a checkpoint. The first read of the queue then treats that
   * node's existing entry as this tab's entry.
   */
  #restoredNode: string | null;

  /** Pass `restoredNode` if the client's node was restored from a checkpoint, with its session intact. */
  constructor(client: ClientApi, parent: string, restoredNode: string | null = null) {
    this.#restoredNode = restoredNode;
    this.#client = client;
    this.#parent = parent;
    this.entries = this.#entries;
    this.own = this.#own;
    this.lost = this.#lost;
  }

  /**
   * Joins the queue. Does nothing if this tab has an entry or a join is in progress, which can take a while
   * in slow motion.
   */
  async join(self: Pick<NodeInfo, 'id' | 'name'>): Promise<void> {
    if (this.#isJoining || this.#own.value !== null) return;
    this.#isJoining = true;
    this.#run = this.#client.status().run;
    try {
      const given = { value: self.name, sequential: true, ephemeral: true, sessionMs: this.#sessionMs() };
      const joined = await this.#client.submit({
        op: 'create',
        path: getQueueEntryPrefix(this.#parent),
        ...given,
      });
      if (!joined.ok) return;
      this.#owners.set(joined.path, self.id);
      this.#lost.value = null;
      this.#own.value = { path: joined.path, number: numberOf(joined.path), owner: self.id };
    } finally {
      this.#isJoining = false;
    }
    await this.follow();
  }

  /**
   * Starts watching the queue without joining it. Each watching tab reads the queue again after every change,
   * which adds an entry to the replicated log.
   */
  async follow(): Promise<void> {
    if (this.#isFollowing) return;
    try {
      await this.#read();
    } catch (error) {
      // Allow a later call to retry.
      this.#isFollowing = false;
      throw error;
    }
  }

  async leave(): Promise<void> {
    const own = this.#own.value;
    if (own === null) return;
    this.#released = own.path;
    await this.#client.submit({ op: 'delete', path: own.path });
  }

  /**
   * Updates the session timeout after the simulation's speed changes, so that the timeout stays the same in
   * real time.
   */
  async onSpeedChange(): Promise<void> {
    if (this.#isFollowing) await this.#read();
  }

  /** Reads the queue and sets a new watch, because each watch fires only once. */
  async #read(): Promise<void> {
    this.#isFollowing = true;
    this.#watch += 1;
    const watch = this.#watch;
    const onWatchEvent = ({ index }: WatchEvent): void => {
      // A null index means that the session expired, which deletes all of this tab's entries.
      if (index === null) this.#forget();
      else if (watch === this.#watch) this.#read().catch(() => this.#forget());
    };
    // A tab without an entry blocks no one, so use the default session timeout, which needs fewer renewals in
    // the log.
    const session = this.#own.value === null ? {} : { sessionMs: this.#sessionMs() };
    const found = await this.#client.watch(this.#parent, onWatchEvent, { of: 'children', ...session });
    if (!found.ok || !('paths' in found)) return;
    // The result comes from another tab, so it may list entries that the recipe cannot have created.
    const paths = found.paths.filter((path) => Number.isSafeInteger(numberOf(path)));
    for (const path of paths) if (!this.#owners.has(path)) this.#owners.set(path, await this.#ownerOf(path));
    // Discard this result if a newer read has started.
    if (watch !== this.#watch) return;
    for (const path of this.#owners.keys()) if (!paths.includes(path)) this.#owners.delete(path);
    this.#entries.value = paths.map((path) => ({
      path,
      number: numberOf(path),
      owner: this.#owners.get(path) ?? '',
    }));
    if (this.#restoredNode !== null) this.#adoptEntryOf(this.#restoredNode);
    const own = this.#own.value;
    // A read from before this tab joined cannot show whether its entry still exists.
    const isNewer = own !== null && 'index' in found && found.index > own.number;
    if (!isNewer || paths.includes(own.path)) return;
    // This read can show that the place has expired before the notice of the session's expiry arrives.
    if (own.path !== this.#released) this.#lost.value = { number: own.number, run: this.#run };
    this.#own.value = null;
  }

  #adoptEntryOf(node: string): void {
    // Only once, because an entry that is seen after a later crash belongs to a session that has ended.
    this.#restoredNode = null;
    this.#run = this.#client.status().run;
    this.#own.value ??= this.#entries.value?.find(({ owner }) => owner === node) ?? null;
  }

  #sessionMs(): number {
    return Math.max(minSessionMs, Math.round(sessionTimeoutMs * this.#client.status().speed));
  }

  async #ownerOf(path: string): Promise<string> {
    const found = await this.#client.submit({ op: 'get', path });
    return found.ok && found.op === 'get' ? (found.owner?.client ?? '') : '';
  }

  #forget(): void {
    this.#isFollowing = false;
    this.#watch += 1;
    const own = this.#own.value;
    if (own !== null) this.#lost.value = { number: own.number, run: this.#run };
    this.#own.value = null;
    this.#entries.value = null;
    this.#owners.clear();
  }
}

function numberOf(path: string): number {
  return Number(path.slice(path.lastIndexOf('-') + 1));
}
