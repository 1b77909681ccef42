import { type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { Listeners } from '../../../net/index.js';
import { minLinksPerTab, unusedLinkLingerMs } from './reachability.js';
import { maxRunsWithDiskLoss, type ProjectorField, type TabRecord } from './roster.js';
import type { TabServices } from './tab-services.js';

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

/** The fields of the record that other components set. The rest are derived whenever it is written. */
type Status = Pick<
  TabRecord,
  | 'left'
  | 'isLeaving'
  | 'joinsProgram'
  | 'nodeState'
  | 'crashedBy'
  | 'diskLosses'
  | 'answered'
  | 'answerCount'
  | 'tunnelKey'
  | ProjectorField
>;

export type OwnRecordDependencies = TabServices & { readonly browser: string };

/** Maintains this tab's own record in the roster, and decides when to broadcast it. */
export class OwnRecord {
  readonly #published = new Listeners<[own: TabRecord]>();
  /** Subscribes to the versions of the record that must be broadcast to the room. */
  readonly onPublish = this.#published.add;
  readonly #context: OwnRecordDependencies;
  readonly #status: Status;
  /** True if `writeLazily` has left something for the next write. */
  #isDeferred = false;
  /** The deadline for adding newly opened links to this tab's record. */
  #newLinksDueMs = 0;
  #page: number | undefined;
  #isUnpublished = false;
  #cancelTimer: (() => void) | null = null;

  constructor(context: OwnRecordDependencies) {
    this.#context = context;
    // The projector's panel is kept, so that a reload does not count as a new selection.
    const {
      answerCount,
      joinsProgram,
      diskLosses,
      projectorPanel = null,
    } = context.roster.get(context.self) ?? {};
    const projector = { projectorReplay: null, projectorOverlay: null, projectorPanel };
    this.#status = {
      left: false,
      nodeState: 'idle',
      answered: 0,
      ...(answerCount && { answerCount }),
      ...(joinsProgram && { joinsProgram }),
      ...(diskLosses && { diskLosses }),
      ...projector,
    };
  }

  /** Updates the record and schedules a broadcast of it. */
  write(change: Partial<Status>, stampAbove = 0): void {
    const { self, identity, browser, scheduler, roster, reachability, page } = this.#context;
    if (change.nodeState !== undefined) delete this.#status.crashedBy;
    const { isLeaving, ...status } = Object.assign(this.#status, change);
    this.#isDeferred = false;
    this.#newLinksDueMs = scheduler.now() + newLinkDelayMs;
    const stamp = Math.max(scheduler.dateMs(), nextCounterValue(roster.get(self)?.stamp ?? 0, stampAbove));
    this.#page ??= stamp;
    const [closedPages, indirectLinks] = [reachability.listClosedPages(), this.#indirectLinks()];
    roster.set({
      id: self,
      publicKey: identity.publicKey.slice(),
      ticket: identity.admission.ticket,
      stamp,
      page: this.#page,
      ...(closedPages.length > 0 && { closedPages }),
      hidden: page.isHidden(),
      browser,
      ...status,
      ...(isLeaving && { isLeaving }),
      links: [...this.#links].sort(),
      ...(indirectLinks.length > 0 && { indirectLinks }),
    });
    this.#isUnpublished = true;
    this.#context.changed.emit();
    this.#schedule();
  }

  /**
   * Updates the record with a change that is not urgent. A small room writes it at once. To save broadcasts,
   * a large room defers `change` until the next write, and writes the links only if they still differ after
   * the batching delay.
   */
  writeLazily(change: Partial<Pick<Status, 'nodeState' | 'answered'>> = {}): void {
    if (!this.#context.reachability.isLargeRoom) return this.write(change);
    Object.assign(this.#status, change);
    this.#isDeferred = true;
    this.#context.changed.emit();
    this.#schedule();
  }

  /**
   * Updates the record if it omits a link, if a link has switched between a direct connection, TURN and the server
   * relay, or if the room is no longer large and changes were deferred. Call it periodically.
   */
  refresh(): void {
    const { self, reachability, scheduler } = this.#context;
    if (this.#context.roster.get(self)?.links.length === this.#links.size)
      this.#newLinksDueMs = scheduler.now() + newLinkDelayMs;
    if (this.#isOutdated() || (this.#isDeferred && !reachability.isLargeRoom)) this.writeLazily();
  }

  /** Records that this tab's node has lost its disk in a run. */
  addDiskLoss(run: string): void {
    const { self, roster } = this.#context;
    const others = this.#status.diskLosses?.filter((each) => each.run !== run) ?? [];
    const count = roster.countDiskLosses(self, run) + 1;
    this.write({ diskLosses: [...others, { run, count }].slice(-maxRunsWithDiskLoss) });
  }

  /** Broadcasts the record immediately, after writing `change` if it is given. */
  publish(change?: Partial<Status>): void {
    if (change !== undefined) this.write(change);
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    this.#isUnpublished = false;
    const own = this.#context.roster.get(this.#context.self);
    if (own !== undefined) this.#published.emit(own);
  }

  #schedule(): void {
    const { scheduler, reachability } = this.#context;
    this.#cancelTimer ??= scheduler.after(
      Math.max(recordBatchMs, recordBatchMsPerTab * reachability.tabCount),
      () => {
        if (this.#isDeferred && this.#isOutdated()) this.write({});
        this.#cancelTimer = null;
        if (this.#isUnpublished) this.publish();
      },
    );
  }

  /** The links that the record lists. It omits those between groups, which carry nothing for other tabs. */
  get #links(): ReadonlySet<NodeId> {
    const { reachability } = this.#context;
    return new Set([...reachability.peers].filter((peer) => reachability.isInScope(peer)));
  }

  /** True if other tabs depend on learning of each new link promptly. */
  get #areLinksUrgent(): boolean {
    const { self, document, reachability } = this.#context;
    // Without signaling, only links show who is present. A lesson waits for the links between its voters.
    return reachability.server !== 'online' || document.ownRun?.servers.includes(self) === true;
  }

  #isOutdated(): boolean {
    const { self, scheduler } = this.#context;
    const peers = this.#links;
    const own = this.#context.roster.get(self);
    if (own === undefined) return true;
    if (JSON.stringify(own.indirectLinks ?? []) !== JSON.stringify(this.#indirectLinks())) return true;
    // Routes and presence must not rely on a link that has closed.
    if (own.links.some((peer) => !peers.has(peer))) return true;
    const isDue =
      this.#areLinksUrgent || own.links.length < minLinksPerTab || scheduler.now() >= this.#newLinksDueMs;
    return isDue && peers.size > own.links.length;
  }

  #indirectLinks(): NonNullable<TabRecord['indirectLinks']> {
    return [...this.#context.mesh.links()].flatMap(([to, { state: by }]) =>
      (by === 'turn' || by === 'relayed') && this.#context.reachability.isInScope(to) ? [{ to, by }] : [],
    );
  }
}
