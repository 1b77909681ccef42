import { equalBytes, type NodeId, nextCounterValue } from '@quorate/shared/core';
import { getAvailability } from '../../api/availability.js';
import type {
  NodeAvailability,
  ProjectorOverlay,
  ProjectorPanel,
  ProjectorReplay,
  RoomInfo,
  TabInfo,
} from '../../api/types.js';
import type { LinkInfo } from '../../net/index.js';
import { Listeners } from '../../net/index.js';
import { deriveNodeId } from '../../node/index.js';
import { findActiveRunForNode, listActiveRuns } from '../document/document.js';
import { getRoomRole, isRemovedFromRoom } from '../document/permissions.js';
import type { SignedDocument } from '../document/signed.js';
import { OwnRecord, type OwnRecordDependencies } from './own-record.js';
import {
  maxProjectorDataLength,
  maxTabs,
  type ProjectorField,
  pickProjectorFields,
  type Roster,
  type TabRecord,
} from './roster.js';
import { assignUniqueNames } from './unique-names.js';

/** Maximum number of links kept from a tab record that may be forged. A correct tab rarely has more. */
const maxUnverifiedLinks = 64;

/**
 * Truncates the link lists of a tab record, so that even a roster full of forged records fits in one message.
 */
function truncateLinks({ links, indirectLinks, ...tab }: TabRecord): TabRecord {
  return {
    ...tab,
    links: links.slice(0, maxUnverifiedLinks),
    ...(indirectLinks && { indirectLinks: indirectLinks.slice(0, maxUnverifiedLinks) }),
  };
}

/** Tracks the room's tabs and their state, and maintains this tab's own record. */
export class TabPresenceTracker {
  readonly roster: Roster;
  readonly own: OwnRecord;
  readonly #forged = new Listeners<[tab: TabRecord]>();
  /** Subscribes to records about a linked tab that are newer than any that the tab itself has sent. */
  readonly onForgedRecord = this.#forged.add;
  readonly #context: OwnRecordDependencies;
  /**
   * The tabs whose existence a direct link or the signaling server has confirmed at some time. The record of
   * any other tab may be forged.
   */
  readonly #verified: Set<NodeId>;
  #removedBefore: readonly NodeId[];
  /** The cached result of `#displayNames`, which is costly in a large room, and what it was computed from. */
  #named: { readonly inputs: readonly unknown[]; readonly names: ReadonlyMap<NodeId, string> } = {
    inputs: [],
    names: new Map(),
  };

  constructor(context: OwnRecordDependencies) {
    this.#context = context;
    this.roster = context.roster;
    this.#removedBefore = context.document.version?.document.removed ?? [];
    this.#verified = new Set(this.roster.list().map(({ id }) => id));
    this.roster.onForget((id) => this.#verified.delete(id));
    this.own = new OwnRecord(context);
  }

  /** Returns the `RoomInfo` fields that are derived from the tabs' records. */
  info(): Pick<RoomInfo, 'tabs' | 'removed' | ProjectorField> {
    const projectorOverlay =
      this.#hosts().find((record) => record.projectorOverlay !== null)?.projectorOverlay ?? null;
    const panel = this.#latestPanel();
    const inputs = [this.roster.list(), this.#context.document.version?.digest];
    if (inputs.some((input, i) => input !== this.#named.inputs[i]))
      this.#named = { inputs, names: this.#displayNames() };
    const { names } = this.#named;
    return {
      tabs: this.#tabs(names),
      removed: this.#removed(names),
      projectorReplay: this.#projectorReplay(),
      projectorOverlay,
      projectorPanel: panel && { name: panel.name, data: panel.data },
    };
  }

  getAvailability(node: NodeId): NodeAvailability {
    const record = this.roster.get(node);
    if (record === undefined || this.#context.document.isRemoved(node)) return 'closed';
    return getAvailability(this.#tabInfo(record, undefined, this.#context.mesh.links().get(node)));
  }

  /**
   * Returns all tabs except those that were removed from the room. A student who works in a group receives no
   * updates about other students, so those are omitted too.
   */
  #tabs(names: ReadonlyMap<NodeId, string>): TabInfo[] {
    const { self, document, reachability } = this.#context;
    const { version } = document;
    const isTeacher = (id: NodeId): boolean => getRoomRole(version, id) !== 'student';
    const listsAll = document.groupOf(self) === null || isTeacher(self);
    const linkOf = this.#context.mesh.links();
    return this.roster
      .list()
      .filter(
        ({ id }) =>
          (listsAll || reachability.isInScope(id) || isTeacher(id)) && !isRemovedFromRoom(version, id),
      )
      .map((record) => this.#tabInfo(record, names.get(record.id), linkOf.get(record.id)));
  }

  /**
   * Returns the known tabs that were removed from the room. Observers are omitted, because they return with a
   * new identity.
   */
  #removed(names: ReadonlyMap<NodeId, string>): RoomInfo['removed'] {
    const { version } = this.#context.document;
    return this.roster
      .list()
      .filter(({ id, watching }) => !watching && isRemovedFromRoom(version, id))
      .map((record) => ({ id: record.id, name: names.get(record.id) ?? record.name }));
  }

  /**
   * Returns the records that this tab shares with a peer. Observers' records are shared only while they are
   * present. While groups work, a member shares only its own group's records, and only within that group.
   */
  sharedRecords(peer: NodeId): TabRecord[] {
    const { self, document, reachability } = this.#context;
    const group = document.groupOf(self);
    if (document.groupOf(peer) !== group) return [];
    return this.roster
      .list()
      .filter(({ id }) => group === null || document.groupOf(id) === group)
      .filter((record) => !record.watching || reachability.isPresent(record.id));
  }

  /**
   * Returns the tab records to store on disk: those of tabs that are known to exist, except pages that only
   * observe.
   */
  recordsToStore(): TabRecord[] {
    return this.roster.list().filter(({ id, watching }) => !watching && this.isVerified(id));
  }

  /**
   * Handles an update of the list of tabs removed from the room. A removed tab may have invented other tabs,
   * so a new removal discards the records of absent, unverified tabs. Anti-entropy later restores the real
   * ones.
   */
  followRemovals(removed: readonly NodeId[]): void {
    const hasNew = removed.some((node) => !this.#removedBefore.includes(node));
    this.#removedBefore = removed;
    if (!hasNew) return;
    for (const { id } of this.roster.list())
      if (!this.isVerified(id) && !this.#context.reachability.isPresent(id)) this.roster.forget(id);
  }

  /**
   * Returns the tab records from a neighbour that are safe to accept. If the neighbour's room `document`
   * differs from this tab's, only records of present tabs are kept. That neighbour may still hold records
   * forged by a tab that has since been removed.
   */
  filterAcceptable(tabs: readonly TabRecord[], document: SignedDocument | null): readonly TabRecord[] {
    const { reachability } = this.#context;
    const { version } = this.#context.document;
    if (version === null || version.document.removed.length === 0) return tabs;
    if (document !== null && equalBytes(document.signature, version.signed.signature)) return tabs;
    return tabs.filter(({ id }) => reachability.isPresent(id) || reachability.isConfirmed(id));
  }

  /**
   * Whether a tab is known to exist: a link or the server has confirmed it, or the signed document names it.
   */
  isVerified(id: NodeId): boolean {
    const { version } = this.#context.document;
    return (
      this.#verified.has(id) ||
      this.#context.reachability.isConfirmed(id) ||
      isRemovedFromRoom(version, id) ||
      this.#context.document.groupOf(id) !== null ||
      getRoomRole(version, id) !== 'student' ||
      listActiveRuns(version?.document ?? null).some(({ servers }) => servers.includes(id))
    );
  }

  /**
   * Stores another tab's status record if it is newer than the stored one. If the list is full, a verified
   * tab replaces an unverified one.
   */
  #merge(tab: TabRecord): boolean {
    const { reachability } = this.#context;
    if (this.roster.get(tab.id) === undefined && this.roster.size >= maxTabs) {
      // Invented records must not displace real ones, even those of closed tabs.
      if (!this.isVerified(tab.id))
        return this.roster.merge(tab, (id) => reachability.isPresent(id) || this.isVerified(id));
      const unverified = this.roster.list().findLast(({ id }) => !this.isVerified(id));
      if (unverified !== undefined) this.roster.forget(unverified.id);
    }
    const isNewer = this.roster.merge(tab, (id) => reachability.isConfirmed(id));
    if (reachability.isConfirmed(tab.id) && this.roster.get(tab.id) !== undefined) this.#verified.add(tab.id);
    return isNewer;
  }

  /**
   * Merges a received status record. Returns true if it updated another tab's record.
   *
   * A record about this tab is never stored. If it has a higher version, left from before a reload, this tab
   * republishes its own record to supersede it.
   */
  receiveRecord(tab: TabRecord, from: NodeId): boolean {
    const { self } = this.#context;
    const { peers } = this.#context.reachability;
    const current = this.roster.get(tab.id);
    const isKnownKey = tab.publicKey && current?.publicKey && equalBytes(tab.publicKey, current.publicKey);
    if (tab.publicKey !== null && !isKnownKey && deriveNodeId(tab.publicKey) !== tab.id) return false;
    // Records are not signed, so only a linked tab's own link can update its record.
    if (tab.id !== from && peers.has(tab.id) && current !== undefined) {
      // The sender would keep a forged record for ever, unless its owner learns of the stamp and exceeds it.
      if (tab.stamp > current.stamp) this.#forged.emit(tab);
      return false;
    }
    // Any tab can forward a forged record, so accept projector settings only over the tab's own link.
    const isAuthentic = tab.id === from && peers.has(from);
    if (isAuthentic) this.roster.setProjectorFields(tab);
    const settings = pickProjectorFields(isAuthentic ? tab : current);
    if (tab.id !== self)
      return this.#merge({ ...(peers.has(tab.id) ? tab : truncateLinks(tab)), ...settings });
    const own = this.roster.get(self);
    // This tab's own record comes back in every anti-entropy exchange. React only to a stamp that it did not
    // publish.
    if (own !== undefined && tab.stamp > own.stamp) this.own.write({}, tab.stamp);
    return false;
  }

  /** Marks a tab as having left the room permanently. */
  markLeft(node: NodeId): void {
    const record = this.roster.get(node);
    if (record !== undefined)
      this.roster.merge({ ...record, left: true, stamp: nextCounterValue(record.stamp) });
  }

  /** Makes the classroom's projector screens show a replay. Null returns them to the live run. */
  setProjectorReplay(projectorReplay: ProjectorReplay | null): void {
    const { self, scheduler } = this.#context;
    if (projectorReplay === null && this.roster.get(self)?.projectorReplay === null) return;
    this.own.write({
      projectorReplay: projectorReplay && { ...projectorReplay, serial: scheduler.dateMs() },
    });
    this.own.publish();
  }

  /**
   * Makes the classroom's projector screens show a dialog, such as the room code, over the cluster. Null
   * removes it.
   */
  setProjectorOverlay(projectorOverlay: ProjectorOverlay | null): void {
    if ((this.roster.get(this.#context.self)?.projectorOverlay ?? null) === projectorOverlay) return;
    this.own.write({ projectorOverlay });
    this.own.publish();
  }

  /** Makes the classroom's projector screens show a panel beside the cluster. Null selects the default. */
  setProjectorPanel(panel: ProjectorPanel | null): void {
    // Students can influence the data, and other tabs would reject this tab's whole record.
    if (panel?.data && panel.data.length > maxProjectorDataLength) {
      console.warn(`The data of the panel ${panel.name} is too long to send to the projector.`);
      return this.setProjectorPanel({ ...panel, data: null });
    }
    const before = this.roster.get(this.#context.self)?.projectorPanel;
    if (before?.name === panel?.name && before?.data === panel?.data) return;
    const isSameSelection = before && before.name === panel?.name;
    const serial = isSameSelection ? before.serial : nextCounterValue(this.#latestPanel()?.serial ?? 0);
    this.own.write({ projectorPanel: panel && { ...panel, serial } });
    this.own.publish();
  }

  #latestPanel(): TabRecord['projectorPanel'] {
    const panels = this.#hosts().flatMap(({ projectorPanel }) => projectorPanel ?? []);
    return panels.sort((a, b) => b.serial - a.serial)[0] ?? null;
  }

  /** Returns the replay that the host or a co-host has requested for the projector screens, if any. */
  #projectorReplay(): RoomInfo['projectorReplay'] {
    const by = this.#hosts().find(({ projectorReplay }) => projectorReplay !== null);
    return by?.projectorReplay ? { ...by.projectorReplay, by: by.id } : null;
  }

  /** Returns the records of the host and co-hosts, except unlinked ones, whose projector settings may be stale. */
  #hosts(): readonly TabRecord[] {
    const { self, document, reachability } = this.#context;
    return this.roster
      .list()
      .filter(
        ({ id }) =>
          (id === self || reachability.peers.has(id)) && getRoomRole(document.version, id) !== 'student',
      );
  }

  /**
   * Returns each node's unique name. A closed tab keeps its name, because it may come back; one that left or
   * was removed does not.
   */
  #displayNames(): ReadonlyMap<NodeId, string> {
    const { version } = this.#context.document;
    // A tab reports its own join time and could claim to have been earlier, so whatever the host has signed comes first.
    const rank = ({ id, left }: TabRecord): number => {
      const role = getRoomRole(version, id);
      if (role === 'host') return 0;
      if (left || isRemovedFromRoom(version, id)) return 3;
      return role === 'co-host' || version?.document.names.some(({ node }) => node === id) ? 1 : 2;
    };
    const nodes = this.roster
      .list()
      .filter(({ watching }) => !watching)
      .sort((a, b) => rank(a) - rank(b));
    return assignUniqueNames(nodes.map((record) => ({ id: record.id, name: this.#nameOf(record) })));
  }

  /** Returns a tab's name, or the one that the host or a co-host has assigned to it. */
  #nameOf({ id, name }: TabRecord): string {
    return this.#context.document.version?.document.names.find(({ node }) => node === id)?.name ?? name;
  }

  /**
   * Returns the state of a tab's node. In a large room, tabs do not broadcast changes between `idle` and
   * `running`, so those states are derived from the room document.
   */
  #nodeStateOf({ id, nodeState, watching }: TabRecord): TabRecord['nodeState'] {
    const { document, reachability } = this.#context;
    if (!reachability.isLargeRoom || nodeState === 'crashed' || watching) return nodeState;
    return findActiveRunForNode(document.version?.document ?? null, id) === null ? 'idle' : 'running';
  }

  /** Builds a `TabInfo` from the tab's own record and this tab's view of it. */
  #tabInfo(record: TabRecord, displayName: string | undefined, link: LinkInfo | undefined): TabInfo {
    const { self, document, reachability } = this.#context;
    const { id, watching, hidden, browser, links, indirectLinks } = record;
    const role = getRoomRole(document.version, id);
    const isSelf = id === self;
    const chosenName = this.#nameOf(record);
    const name = displayName ?? chosenName;
    const state = reachability.isSilent(id) ? 'silent' : link?.state;
    return {
      id,
      name,
      ...(name === chosenName ? {} : { chosenName }),
      self: isSelf,
      host: role === 'host',
      coHost: role === 'co-host',
      watching,
      link: isSelf ? 'self' : (state ?? (reachability.isPresent(id) ? 'indirect' : 'closed')),
      presence: reachability.isPresent(id) ? 'here' : record.left ? 'left' : 'crashed',
      nodeState: this.#nodeStateOf(record),
      hidden,
      browser,
      roundTripMs: link?.roundTripMs ?? null,
      links,
      ...(indirectLinks === undefined ? {} : { indirectLinks }),
    };
  }
}
