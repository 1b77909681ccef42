import { equalBytes, type NodeId, nextCounter } from '@quorate/shared/core';
import type { Enlarged, Replayed, RoomInfo, TabInfo } from '../../api/types.js';
import type { LinkInfo, Scheduler } from '../../mesh/index.js';
import { runsOn } from '../document/document.js';
import { isRemoved, roleOf } from '../document/rights.js';
import type { RoomVersion, SignedDocument } from '../document/signed.js';
import { Roster, type TabRecord, tabsMax } from './roster.js';
import { uniqueNames } from './unique-names.js';

/** Changes of one's own record within this time go out together. Real ms. */
const recordEveryMs = 150;
/** So many ms for each tab of a large room: while forty meet, each has a new link all the time, and all would hear of each. */
const recordEveryMsATab = 25;

export type PresenceContext = {
  readonly self: NodeId;
  readonly name: string;
  /** Null where the page only watches. */
  readonly publicKey: Uint8Array<ArrayBuffer> | null;
  readonly browser: string;
  readonly scheduler: Scheduler;
  /** Whether nobody sees this page. */
  readonly isHidden: () => boolean;
  readonly tabs: readonly TabRecord[];
  readonly peers: ReadonlySet<NodeId>;
  readonly links: () => ReadonlyMap<NodeId, LinkInfo>;
  readonly version: () => RoomVersion | null;
  /** Whether this tab can be chosen for a run: not where it only watches, and not in another host's room. */
  readonly takesPart: () => boolean;
  /** How many tabs are there, this one included. */
  readonly tabCount: () => number;
  /** Whether a tab is there, this one included. */
  readonly isHere: (node: NodeId) => boolean;
  /** Whether a link or the server confirms that a tab is there. */
  readonly isConfirmed: (node: NodeId) => boolean;
  readonly onForget: (node: NodeId) => void;
  /** Sends a record to the linked tab that it describes. */
  readonly sendToOwner: (tab: TabRecord) => void;
  readonly onWrite: () => void;
  /** This tab's record is to be told to everybody. */
  readonly onTell: (own: TabRecord) => void;
};

/** The tabs of the room and how each is, this one included: its record is written here. */
export class Presence {
  readonly roster: Roster;
  server: RoomInfo['server'] = 'online';
  readonly #context: PresenceContext;
  /** Tabs in the roster that a link or the server has confirmed at some time. Any other record may be invented. */
  readonly #verified: Set<NodeId>;
  #removedBefore: readonly NodeId[];
  #cancelTimer: (() => void) | null = null;

  constructor(context: PresenceContext) {
    this.#context = context;
    this.#removedBefore = context.version()?.document.removed ?? [];
    this.#verified = new Set(context.tabs.map(({ id }) => id));
    this.roster = new Roster(context.tabs, (id) => {
      this.#verified.delete(id);
      context.onForget(id);
    });
  }

  /** All that the room tells of its tabs. */
  info(): Pick<RoomInfo, 'tabs' | 'removed' | 'replayed' | 'enlarged'> {
    const enlarged = this.#hosts().find((record) => record.enlarged !== null)?.enlarged ?? null;
    const names = this.#displayNames();
    return { tabs: this.#tabs(names), removed: this.#removed(names), replayed: this.#replayed(), enlarged };
  }

  /** All tabs but those that were removed from the room. */
  #tabs(names: ReadonlyMap<NodeId, string>): TabInfo[] {
    const { links, version } = this.#context;
    const linkOf = links();
    return this.roster
      .list()
      .filter((record) => !isRemoved(version(), record.id))
      .map((record) => this.#tabInfo(record, names.get(record.id), linkOf.get(record.id)));
  }

  /** Nodes that were removed from the room, as far as this tab has heard of them. A page that watched would come back as another. */
  #removed(names: ReadonlyMap<NodeId, string>): RoomInfo['removed'] {
    const { version } = this.#context;
    return this.roster
      .list()
      .filter(({ id, watching }) => !watching && isRemoved(version(), id))
      .map((record) => ({ id: record.id, name: names.get(record.id) ?? record.name }));
  }

  /** The records that this tab passes on. Those of watching pages are passed on only while these are here. */
  told(): TabRecord[] {
    const { isHere } = this.#context;
    return this.roster.list().filter((record) => !record.watching || isHere(record.id));
  }

  /** The records that are kept on disk: those of verified tabs, except watching pages. */
  kept(): TabRecord[] {
    return this.roster.list().filter(({ id, watching }) => !watching && this.#isVerified(id));
  }

  /**
   * After each new removal, forgets absent tabs that this one knows only from other tabs' reports, since the removed tab may
   * have invented them. Anti-entropy restores the real ones from the tabs that have verified them.
   */
  followRemovals(removed: readonly NodeId[]): void {
    const hasNew = removed.some((node) => !this.#removedBefore.includes(node));
    this.#removedBefore = removed;
    if (!hasNew) return;
    for (const { id } of this.roster.list())
      if (!this.#isVerified(id) && !this.#context.isHere(id)) this.roster.forget(id);
  }

  /**
   * Returns the records to accept from a neighbour that has this document. With another version, it may have missed a removal and
   * still hold records that the removed tab invented; its records of absent tabs wait for the next anti-entropy exchange.
   */
  acceptable(tabs: readonly TabRecord[], document: SignedDocument | null): readonly TabRecord[] {
    const { isHere, isConfirmed } = this.#context;
    const version = this.#context.version();
    if (version === null || version.document.removed.length === 0) return tabs;
    if (document !== null && equalBytes(document.signature, version.signed.signature)) return tabs;
    return tabs.filter(({ id }) => isHere(id) || isConfirmed(id));
  }

  /** Whether a tab is known to exist: a link or the server has confirmed it, or the signed document names it. */
  #isVerified(id: NodeId): boolean {
    const version = this.#context.version();
    return (
      this.#verified.has(id) ||
      this.#context.isConfirmed(id) ||
      isRemoved(version, id) ||
      roleOf(version, id) !== 'student' ||
      runsOn(version?.document ?? null).some(({ servers }) => servers.includes(id))
    );
  }

  /** Merges another tab's record. In a full roster, a verified tab replaces an unverified one. */
  #merge(tab: TabRecord): boolean {
    const { isConfirmed, isHere } = this.#context;
    if (this.roster.get(tab.id) === undefined && this.roster.size >= tabsMax) {
      // Invented records must not displace real ones, even those of closed tabs.
      if (!this.#isVerified(tab.id))
        return this.roster.merge(tab, (id) => isHere(id) || this.#isVerified(id));
      const unverified = this.roster.list().findLast(({ id }) => !this.#isVerified(id));
      if (unverified !== undefined) this.roster.forget(unverified.id);
    }
    const isNews = this.roster.merge(tab, isConfirmed);
    if (isConfirmed(tab.id) && this.roster.get(tab.id) !== undefined) this.#verified.add(tab.id);
    return isNews;
  }

  /**
   * Merges a tab's record. Answers whether it was news of another tab. This tab's own record is never overwritten: if others
   * have a newer stamp of it, from before a reload, it is told again with a higher one.
   */
  hearRecord(tab: TabRecord, from: NodeId): boolean {
    const { self, peers } = this.#context;
    // Records are not signed, so only a linked tab's own link can update its record.
    const current = this.roster.get(tab.id);
    if (tab.id !== from && peers.has(tab.id) && current !== undefined) {
      // The sender would keep a forged record for ever, unless its owner learns of the stamp and exceeds it.
      if (tab.stamp > current.stamp) this.#context.sendToOwner(tab);
      return false;
    }
    // Anybody can pass on a record that they have made up: what the walls show is believed of the tab itself alone.
    const { replayed = null, enlarged = null } = (tab.id === from ? tab : current) ?? {};
    if (tab.id !== self) return this.#merge({ ...tab, replayed, enlarged });
    const own = this.roster.get(self);
    // Its own words come back with every exchange of news: only what it has not said by itself is answered.
    if (own !== undefined && tab.stamp > own.stamp) this.write({}, tab.stamp);
    return false;
  }

  /** A tab has said goodbye for good. */
  left(node: NodeId): void {
    const record = this.roster.get(node);
    if (record !== undefined) this.roster.merge({ ...record, left: true, stamp: nextCounter(record.stamp) });
  }

  /** Changes this tab's own record, and tells the others soon. */
  write(
    change: Partial<Pick<TabRecord, 'left' | 'lab' | 'answered' | 'replayed' | 'enlarged'>>,
    stampAbove = 0,
  ): void {
    const { self, name, publicKey, browser, scheduler, peers, takesPart, tabCount } = this.#context;
    const before = this.roster.get(self);
    const detours = this.#detours();
    this.roster.merge({
      id: self,
      publicKey,
      name,
      joinedMs: before?.joinedMs ?? scheduler.dateMs(),
      stamp: Math.max(scheduler.dateMs(), nextCounter(before?.stamp ?? 0, stampAbove)),
      watching: !takesPart(),
      hidden: this.#context.isHidden(),
      left: change.left ?? before?.left ?? false,
      lab: change.lab ?? (publicKey === null ? 'idle' : (before?.lab ?? 'idle')),
      browser,
      answered: change.answered ?? before?.answered ?? 0,
      replayed: change.replayed === undefined ? (before?.replayed ?? null) : change.replayed,
      enlarged: change.enlarged === undefined ? (before?.enlarged ?? null) : change.enlarged,
      links: [...peers].sort(),
      ...(detours.length === 0 ? {} : { detours }),
    });
    this.#context.onWrite();
    const waitMs = Math.max(recordEveryMs, recordEveryMsATab * tabCount());
    this.#cancelTimer ??= scheduler.after(waitMs, () => this.tellOwnRecord());
  }

  /** Writes this tab's record anew where a link has taken another path. */
  lookAtPaths(): void {
    const told = this.roster.get(this.#context.self)?.detours ?? [];
    if (JSON.stringify(told) !== JSON.stringify(this.#detours())) this.write({});
  }

  #detours(): NonNullable<TabRecord['detours']> {
    return [...this.#context.links()].flatMap(([to, { state: by }]) =>
      by === 'turn' || by === 'relayed' ? [{ to, by }] : [],
    );
  }

  /** Tells this tab's own record at once. */
  tellOwnRecord(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    const own = this.roster.get(this.#context.self);
    if (own !== undefined) this.#context.onTell(own);
  }

  /** Has this tab want every wall to show what was, at once; null: what is now. */
  replay(replayed: Replayed | null): void {
    const { self, scheduler } = this.#context;
    if (replayed === null && this.roster.get(self)?.replayed === null) return;
    this.write({ replayed: replayed && { ...replayed, serial: scheduler.dateMs() } });
    this.tellOwnRecord();
  }

  /** Has this tab want every wall to show something in large, at once; null: nothing. */
  enlarge(enlarged: Enlarged | null): void {
    if ((this.roster.get(this.#context.self)?.enlarged ?? null) === enlarged) return;
    this.write({ enlarged });
    this.tellOwnRecord();
  }

  /** What the first of host and co-hosts who are here and want it shows on every wall. */
  #replayed(): RoomInfo['replayed'] {
    const by = this.#hosts().find(({ replayed }) => replayed !== null);
    return by?.replayed ? { ...by.replayed, by: by.id } : null;
  }

  /** Host and co-hosts who are here. */
  #hosts(): readonly TabRecord[] {
    const { version, isHere } = this.#context;
    return this.roster.list().filter(({ id }) => isHere(id) && roleOf(version(), id) !== 'student');
  }

  /** Returns each node's unique name. A closed tab keeps its name, because it may come back; one that left or was removed does not. */
  #displayNames(): ReadonlyMap<NodeId, string> {
    const version = this.#context.version();
    // A tab reports its own join time and could claim to have been earlier, so whatever the host has signed comes first.
    const rank = ({ id, left }: TabRecord): number => {
      const role = roleOf(version, id);
      if (role === 'host') return 0;
      if (left || isRemoved(version, id)) return 3;
      return role === 'co-host' || version?.document.names.some(({ node }) => node === id) ? 1 : 2;
    };
    const nodes = this.roster
      .list()
      .filter(({ watching }) => !watching)
      .sort((a, b) => rank(a) - rank(b));
    return uniqueNames(nodes.map((record) => ({ id: record.id, name: this.#nameOf(record) })));
  }

  /** Host and co-hosts may have given it another. */
  #nameOf({ id, name }: TabRecord): string {
    return this.#context.version()?.document.names.find(({ node }) => node === id)?.name ?? name;
  }

  /** A tab as the API tells of it: what it says of itself, and how this tab sees it. */
  #tabInfo(record: TabRecord, displayName: string | undefined, link: LinkInfo | undefined): TabInfo {
    const { self, version, isHere } = this.#context;
    const { id, watching, lab, hidden, browser, links, detours } = record;
    const role = roleOf(version(), id);
    const isSelf = id === self;
    const chosenName = this.#nameOf(record);
    const name = displayName ?? chosenName;
    return {
      id,
      name,
      ...(name === chosenName ? {} : { chosenName }),
      self: isSelf,
      host: role === 'host',
      coHost: role === 'co-host',
      watching,
      link: isSelf ? 'self' : (link?.state ?? (isHere(id) ? 'indirect' : 'closed')),
      presence: isHere(id) ? 'here' : record.left ? 'left' : 'crashed',
      lab,
      hidden,
      browser,
      roundTripMs: link?.roundTripMs ?? null,
      links,
      ...(detours === undefined ? {} : { detours }),
    };
  }
}
