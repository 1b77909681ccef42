import { type NodeId, nextCounterValue } from '@quorate/shared/core';
import type { LinkInfo, Scheduler } from '../../net/index.js';
import { unusedLinkLingerMs } from './link-request-set.js';
import { type ProjectorField, pickProjectorFields, type Roster, type TabRecord } from './roster.js';
import { minLinksPerTab } from './spare-links.js';

/** Changes to this tab's status record within this many real ms are broadcast together. */
const recordBatchMs = 150;
/**
 * How long changes to this tab's status are batched before being broadcast, in real ms per tab in the room.
 * Larger rooms wait longer, because every change is sent to every tab.
 */
const recordBatchMsPerTab = 25;
/**
 * Maximum delay before this tab announces a new link in a large room, in real ms. A new link usually replaces
 * another one, which closes within this time, so one broadcast reports both changes.
 */
const newLinkDelayMs = 2 * unusedLinkLingerMs;

export type RecordChange = Partial<
  Pick<TabRecord, 'left' | 'nodeState' | 'answered' | 'answerCount' | ProjectorField>
>;

export type OwnRecordDependencies = {
  readonly self: NodeId;
  readonly name: string;
  /** This tab's public key, or null if the page only observes. */
  readonly publicKey: Uint8Array<ArrayBuffer> | null;
  readonly browser: string;
  readonly isExtra?: boolean;
  readonly scheduler: Scheduler;
  /** Returns true if the page is not visible. */
  readonly isHidden: () => boolean;
  readonly peers: ReadonlySet<NodeId>;
  readonly links: () => ReadonlyMap<NodeId, LinkInfo>;
  /**
   * Returns whether this tab can take part in a run. It cannot if it is only an observer or has joined the
   * wrong room.
   */
  readonly canTakePart: () => boolean;
  /** Returns the number of present tabs, including this one. */
  readonly tabCount: () => number;
  readonly isLargeRoom: () => boolean;
  /** Returns whether other tabs depend on learning of each new link promptly. */
  readonly areLinksUrgent: () => boolean;
  readonly onWrite: () => void;
  /** Called to broadcast this tab's record to the room. */
  readonly onPublish: (own: TabRecord) => void;
};

/** Maintains this tab's own record in the roster, and decides when to broadcast it. */
export class OwnRecord {
  readonly #context: OwnRecordDependencies;
  readonly #roster: Roster;
  /** The changes that `writeLazily` has left for the next write. */
  #deferred: RecordChange | null = null;
  /** The deadline for adding newly opened links to this tab's record. */
  #newLinksDueMs = 0;
  #isUnpublished = false;
  #cancelTimer: (() => void) | null = null;

  constructor(context: OwnRecordDependencies, roster: Roster) {
    this.#context = context;
    this.#roster = roster;
  }

  /** Updates the record and schedules a broadcast of it. */
  write(given: RecordChange, stampAbove = 0): void {
    const { self, name, publicKey, browser, scheduler, peers, canTakePart } = this.#context;
    const change = { ...this.#deferred, ...given };
    this.#deferred = null;
    this.#newLinksDueMs = scheduler.now() + newLinkDelayMs;
    const before = this.#roster.get(self);
    const indirectLinks = this.#indirectLinks();
    const answerCount = change.answerCount ?? before?.answerCount;
    this.#roster.merge({
      id: self,
      publicKey,
      name,
      joinedMs: before?.joinedMs ?? scheduler.dateMs(),
      stamp: Math.max(scheduler.dateMs(), nextCounterValue(before?.stamp ?? 0, stampAbove)),
      watching: !canTakePart(),
      hidden: this.#context.isHidden(),
      left: change.left ?? before?.left ?? false,
      nodeState: change.nodeState ?? (publicKey === null ? 'idle' : (before?.nodeState ?? 'idle')),
      browser,
      ...(this.#context.isExtra === true ? { extra: true } : {}),
      answered: change.answered ?? before?.answered ?? 0,
      ...(answerCount === undefined ? {} : { answerCount }),
      ...pickProjectorFields({ ...before, ...change }),
      links: [...peers].sort(),
      ...(indirectLinks.length === 0 ? {} : { indirectLinks }),
    });
    this.#isUnpublished = true;
    this.#context.onWrite();
    this.#schedule();
  }

  /**
   * Updates the record with a change that is not urgent. A small room writes it at once. To save broadcasts,
   * a large room defers `change` until the next write, and writes the links only if they still differ after
   * the batching delay.
   */
  writeLazily(change: Pick<RecordChange, 'nodeState' | 'answered'> = {}): void {
    if (!this.#context.isLargeRoom()) return this.write(change);
    this.#deferred = { ...this.#deferred, ...change };
    this.#context.onWrite();
    this.#schedule();
  }

  /**
   * Updates the record if it omits a link, if a link has switched between a direct connection, TURN and the server
   * relay, or if the room is no longer large and changes were deferred. Call it periodically.
   */
  refresh(): void {
    const { self, peers, scheduler } = this.#context;
    if (this.#roster.get(self)?.links.length === peers.size)
      this.#newLinksDueMs = scheduler.now() + newLinkDelayMs;
    if (this.#isOutdated() || (this.#deferred !== null && !this.#context.isLargeRoom())) this.writeLazily();
  }

  /** Broadcasts the record immediately. */
  publish(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    this.#isUnpublished = false;
    const own = this.#roster.get(this.#context.self);
    if (own !== undefined) this.#context.onPublish(own);
  }

  #schedule(): void {
    const { scheduler, tabCount } = this.#context;
    this.#cancelTimer ??= scheduler.after(Math.max(recordBatchMs, recordBatchMsPerTab * tabCount()), () => {
      if (this.#deferred !== null && this.#isOutdated()) this.write({});
      this.#cancelTimer = null;
      if (this.#isUnpublished) this.publish();
    });
  }

  #isOutdated(): boolean {
    const { self, peers, canTakePart, areLinksUrgent, scheduler } = this.#context;
    const own = this.#roster.get(self);
    if (own === undefined || own.watching === canTakePart() || this.#havePathsChanged()) return true;
    // Routes and presence must not rely on a link that has closed.
    if (own.links.some((peer) => !peers.has(peer))) return true;
    const isDue =
      areLinksUrgent() || own.links.length < minLinksPerTab || scheduler.now() >= this.#newLinksDueMs;
    return isDue && peers.size > own.links.length;
  }

  #havePathsChanged(): boolean {
    const written = this.#roster.get(this.#context.self)?.indirectLinks ?? [];
    return JSON.stringify(written) !== JSON.stringify(this.#indirectLinks());
  }

  #indirectLinks(): NonNullable<TabRecord['indirectLinks']> {
    return [...this.#context.links()].flatMap(([to, { state: by }]) =>
      by === 'turn' || by === 'relayed' ? [{ to, by }] : [],
    );
  }
}
