import { type NodeId, nextCounterValue } from '@quorate/protocols/core';
import type { Mesh, MeshIdentityProvider, Scheduler } from '../../../net/index.js';
import { Listeners } from '../../../net/index.js';
import type { RoomDocuments } from '../../state/index.js';
import type { Reachability } from './reachability.js';
import { minLinksPerTab, unusedLinkLingerMs } from './reachability.js';
import type { ProjectorField, Roster, TabRecord } from './roster.js';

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
  Pick<
    TabRecord,
    'left' | 'isLeaving' | 'nodeState' | 'answered' | 'answerCount' | 'tunnelKey' | ProjectorField
  >
>;

export type OwnRecordDependencies = {
  readonly self: NodeId;
  readonly identity: Pick<MeshIdentityProvider, 'publicKey' | 'admission'>;
  readonly browser: string;
  readonly scheduler: Scheduler;
  /** Returns true if the page is not visible. */
  readonly isHidden: () => boolean;
  readonly mesh: Pick<Mesh, 'links'>;
  readonly changed: Listeners<[]>;
  readonly document: Pick<RoomDocuments, 'version' | 'ownRun' | 'groupOf' | 'isRemoved'>;
  readonly roster: Roster;
  readonly reachability: Pick<
    Reachability,
    | 'peers'
    | 'reachable'
    | 'server'
    | 'tabCount'
    | 'isLargeRoom'
    | 'isPresent'
    | 'isConfirmed'
    | 'isInScope'
    | 'isSilent'
    | 'hasClosed'
    | 'listClosedPages'
  >;
};

/** Maintains this tab's own record in the roster, and decides when to broadcast it. */
export class OwnRecord {
  readonly #published = new Listeners<[own: TabRecord]>();
  /** Subscribes to the versions of the record that must be broadcast to the room. */
  readonly onPublish = this.#published.add;
  readonly #context: OwnRecordDependencies;
  /** The changes that `writeLazily` has left for the next write. */
  #deferred: RecordChange | null = null;
  /** The deadline for adding newly opened links to this tab's record. */
  #newLinksDueMs = 0;
  /** Kept outside the record, because a stored record has the key of an earlier page. */
  #tunnelKey: string | undefined;
  #page: number | undefined;
  #isUnpublished = false;
  #cancelTimer: (() => void) | null = null;

  constructor(context: OwnRecordDependencies) {
    this.#context = context;
  }

  /** Updates the record and schedules a broadcast of it. */
  write(given: RecordChange, stampAbove = 0): void {
    const { self, identity, browser, scheduler } = this.#context;
    const change = { ...this.#deferred, ...given };
    this.#deferred = null;
    this.#newLinksDueMs = scheduler.now() + newLinkDelayMs;
    const before = this.#context.roster.get(self);
    const indirectLinks = this.#indirectLinks();
    const answerCount = change.answerCount ?? before?.answerCount;
    this.#tunnelKey ??= change.tunnelKey;
    const {
      projectorReplay = null,
      projectorOverlay = null,
      projectorPanel = null,
    } = { ...before, ...change };
    const stamp = Math.max(scheduler.dateMs(), nextCounterValue(before?.stamp ?? 0, stampAbove));
    this.#page ??= stamp;
    const closedPages = this.#context.reachability.listClosedPages();
    this.#context.roster.set({
      id: self,
      publicKey: identity.publicKey.slice(),
      ticket: identity.admission.ticket,
      stamp,
      page: this.#page,
      ...(closedPages.length === 0 ? {} : { closedPages }),
      hidden: this.#context.isHidden(),
      left: change.left ?? before?.left ?? false,
      ...((change.isLeaving ?? before?.isLeaving) && { isLeaving: true }),
      nodeState: change.nodeState ?? before?.nodeState ?? 'idle',
      browser,
      answered: change.answered ?? before?.answered ?? 0,
      ...(answerCount === undefined ? {} : { answerCount }),
      ...(this.#tunnelKey === undefined ? {} : { tunnelKey: this.#tunnelKey }),
      projectorReplay,
      projectorOverlay,
      projectorPanel,
      links: [...this.#links].sort(),
      ...(indirectLinks.length === 0 ? {} : { indirectLinks }),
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
  writeLazily(change: Pick<RecordChange, 'nodeState' | 'answered'> = {}): void {
    if (!this.#context.reachability.isLargeRoom) return this.write(change);
    this.#deferred = { ...this.#deferred, ...change };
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
    if (this.#isOutdated() || (this.#deferred !== null && !reachability.isLargeRoom)) this.writeLazily();
  }

  /** Broadcasts the record immediately. */
  publish(): void {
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
        if (this.#deferred !== null && this.#isOutdated()) this.write({});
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
    if (own === undefined || this.#havePathsChanged()) return true;
    // Routes and presence must not rely on a link that has closed.
    if (own.links.some((peer) => !peers.has(peer))) return true;
    const isDue =
      this.#areLinksUrgent || own.links.length < minLinksPerTab || scheduler.now() >= this.#newLinksDueMs;
    return isDue && peers.size > own.links.length;
  }

  #havePathsChanged(): boolean {
    const written = this.#context.roster.get(this.#context.self)?.indirectLinks ?? [];
    return JSON.stringify(written) !== JSON.stringify(this.#indirectLinks());
  }

  #indirectLinks(): NonNullable<TabRecord['indirectLinks']> {
    return [...this.#context.mesh.links()].flatMap(([to, { state: by }]) =>
      (by === 'turn' || by === 'relayed') && this.#context.reachability.isInScope(to) ? [{ to, by }] : [],
    );
  }
}
