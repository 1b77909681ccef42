import { KeyedTokenBuckets, type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { fitsProjector } from '../../../api/projector-data.js';
import type {
  ProjectorOverlay,
  ProjectorPanel,
  ProjectorReplay,
  RoomInfo,
  TabInfo,
} from '../../../api/types.js';
import type { LinkInfo } from '../../../net/index.js';
import { Listeners } from '../../../net/index.js';
import { deriveNodeId } from '../../../node/index.js';
import {
  findActiveRunForNode,
  findSpare,
  getCurrentKey,
  getRoomRole,
  isRemovedFromRoom,
  listGroupNodes,
  listSeatClaimants,
  nodeRunsServer,
  type RunEntry,
  spareNames,
} from '../../state/index.js';
import { assignUniqueNames } from './names.js';
import { OwnRecord, type OwnRecordDependencies } from './own-record.js';
import type { ProjectorField, Roster, StoredTab, TabRecord } from './roster.js';
import type { SignedBroadcast } from './signed-broadcast.js';

/** Rate limits on the new tickets that a linked tab may present, because each costs a verification. */
const newTicketLimits = { burst: 4, perSecond: 0.5 } as const;

const closedTab = {
  self: false,
  host: false,
  coHost: false,
  presence: 'crashed',
  link: 'closed',
  links: [],
  roundTripMs: null,
} as const;

/** Tracks the room's tabs and their state, and maintains this tab's own record. */
export class TabPresenceTracker {
  readonly roster: Roster;
  readonly own: OwnRecord;
  readonly #updated = new Listeners<[tab: TabRecord]>();
  /** Subscribes to changes of other tabs' records. */
  readonly onRecord = this.#updated.add;
  readonly #context: OwnRecordDependencies;
  readonly #newTickets = new KeyedTokenBuckets(newTicketLimits);
  /** The cached result of `#displayNames`, which is costly in a large room, and what it was computed from. */
  #named: { readonly inputs: readonly unknown[]; readonly names: ReadonlyMap<NodeId, string> } = {
    inputs: [],
    names: new Map(),
  };

  constructor(context: OwnRecordDependencies) {
    this.#context = context;
    this.roster = context.roster;
    this.own = new OwnRecord(context);
  }

  /** Returns the `RoomInfo` fields that are derived from the tabs' records. */
  info(): Pick<RoomInfo, 'tabs' | 'removed' | ProjectorField> {
    const hosts = this.#hosts();
    const replaying = hosts.find(({ projectorReplay }) => projectorReplay !== null);
    const panel = this.#latestPanel(hosts);
    const inputs = [this.roster.list(), this.#context.document.version?.digest];
    if (inputs.some((input, i) => input !== this.#named.inputs[i]))
      this.#named = { inputs, names: this.#displayNames() };
    const { names } = this.#named;
    return {
      tabs: this.#withReplacedNodes(this.#tabs(names)),
      removed: this.#removed(names),
      projectorReplay: replaying?.projectorReplay ? { ...replaying.projectorReplay, by: replaying.id } : null,
      projectorOverlay: hosts.find((host) => host.projectorOverlay !== null)?.projectorOverlay ?? null,
      projectorPanel: panel && { name: panel.name, data: panel.data },
    };
  }

  /** Marks the replaced nodes, and adds those that the current run or round still names. */
  #withReplacedNodes(tabs: TabInfo[]): TabInfo[] {
    const { replaced = [], runs, group } = this.#context.document.version?.document ?? {};
    if (replaced.length === 0) return tabs;
    const named = [...(runs?.at(-1)?.servers ?? []), ...(group?.lab?.players ?? [])];
    const byId = new Map(tabs.map((tab) => [tab.id, tab]));
    for (const { node: id, by } of replaced) {
      const successor = byId.get(by);
      const tab = byId.get(id) ?? (successor && named.includes(id) && { ...successor, ...closedTab, id });
      if (tab) byId.set(id, { ...tab, name: successor?.name ?? tab.name, replacedBy: by });
    }
    return [...byId.values()];
  }

  /** Returns one tab, without its unique name. Returns undefined if it is not known, or was removed. */
  getTab(node: NodeId): TabInfo | undefined {
    const record = this.roster.get(node);
    if (record === undefined || this.#context.document.isRemoved(node)) return undefined;
    return this.#tabInfo(record, undefined, this.#context.mesh.links().get(node));
  }

  /**
   * Returns all tabs except those that were removed from the room. A student who works in a group receives no
   * updates about other students, so those are omitted too, unless the run names them or they ask for a seat.
   */
  #tabs(names: ReadonlyMap<NodeId, string>): TabInfo[] {
    const { self, document, reachability } = this.#context;
    const { version } = document;
    const isTeacher = (id: NodeId): boolean => getRoomRole(version, id) !== 'student';
    const listsAll = document.groupOf(self) === null || isTeacher(self);
    const isListed = (id: NodeId): boolean =>
      listsAll ||
      reachability.isInScope(id) ||
      isTeacher(id) ||
      listSeatClaimants(version?.document).includes(id) ||
      document.ownRun?.servers.includes(id) === true;
    const linkOf = this.#context.mesh.links();
    return this.roster
      .list()
      .filter(({ id }) =>
        id !== self && findSpare(version?.document, id)
          ? this.#isSpareInUse(id)
          : isListed(id) && !isRemovedFromRoom(version, id),
      )
      .map((record) => this.#tabInfo(record, names.get(record.id), linkOf.get(record.id)));
  }

  /** Returns whether a spare belongs to this tab's activity, or could join it. */
  #isSpareInUse(node: NodeId): boolean {
    const { document, reachability } = this.#context;
    const { version } = document;
    if (version === null) return false;
    const { group, groupWork, runs } = version.document;
    if (groupWork?.assignment && !group) return false;
    if (runs.at(-1)?.servers.includes(node)) return true;
    const holder = findSpare(version.document, node)?.holder ?? '';
    return (
      listGroupNodes(version.document)?.includes(node) ??
      (getRoomRole(version, holder) !== 'student' && reachability.isPresent(node))
    );
  }

  /**
   * Returns the known tabs that were removed from the room. Observers are omitted, because they return with a
   * new identity.
   */
  #removed(names: ReadonlyMap<NodeId, string>): RoomInfo['removed'] {
    const { version } = this.#context.document;
    return this.roster
      .list()
      .filter(({ id, ticket }) => !ticket.watch && isRemovedFromRoom(version, id))
      .map((record) => ({ id: record.id, name: names.get(record.id) ?? record.ticket.name }));
  }

  /**
   * Returns the signed records that this tab shares with a peer. While groups work, a member shares only its own
   * group's records, and only within that group.
   */
  sharedRecords(peer: NodeId): SignedBroadcast[] {
    const { self, document } = this.#context;
    const group = document.groupOf(self);
    if (document.groupOf(peer) !== group) return [];
    return this.roster
      .list()
      .filter(({ id }) => (group === null || document.groupOf(id) === group) && this.canShare(id))
      .flatMap(({ id }) => this.roster.getSigned(id)?.signed ?? []);
  }

  /** Returns whether a record may be passed on. Its ticket must be valid, and an observer must be present. */
  canShare(id: NodeId): boolean {
    const { identity, reachability } = this.#context;
    const ticket = this.roster.get(id)?.ticket;
    return (
      ticket !== undefined &&
      !identity.admission.isRevoked(ticket) &&
      (!ticket.watch || reachability.isPresent(id))
    );
  }

  /** Returns the tab records to store on disk: all except those of pages that only observe. */
  recordsToStore(): StoredTab[] {
    return this.roster
      .list()
      .filter(({ ticket }) => !ticket.watch)
      .map((record) => ({ ...record, copy: this.roster.getSigned(record.id) }));
  }

  /** Discards the records with revoked tickets. Those of removed tabs stay, so that the host can readmit them by name. */
  forgetRevoked(removed: readonly NodeId[]): void {
    const { self, identity } = this.#context;
    for (const { id, ticket } of this.roster.list())
      if (id !== self && identity.admission.isRevoked(ticket) && !removed.includes(id))
        this.roster.forget(id);
  }

  /**
   * Handles a record that a tab has sent over its own link. The first one on a link replaces even a record with a
   * higher stamp, which an earlier page with another clock may have sent.
   */
  receiveDirect(from: NodeId, tab: TabRecord, isFirst = false): void {
    const { identity, scheduler } = this.#context;
    if (tab.id !== from || tab.ticket.nodeId !== from || deriveNodeId(tab.publicKey) !== from) return;
    const isKnownTicket = JSON.stringify(tab.ticket) === JSON.stringify(this.roster.get(from)?.ticket);
    if (!isKnownTicket && !this.#newTickets.tryConsume(from, scheduler.now())) return;
    identity.admission.verify(tab.ticket, (isValid) => {
      if (isValid && (isFirst || this.#isNewer(tab)) && this.#store(tab)) this.#updated.emit(tab);
    });
  }

  /** Handles a record whose signature and ticket are valid. */
  receiveVerified(tab: TabRecord, signed: SignedBroadcast): void {
    const { self, reachability } = this.#context;
    if (tab.stamp < (this.roster.getSigned(tab.id)?.signed.stamp ?? 0)) return;
    // Without a link, the newest signed record counts, so that all tabs agree on it.
    const isCurrent = this.#isNewer(tab) || !reachability.peers.has(tab.id);
    const isStored = tab.id !== self && isCurrent && this.#store(tab);
    this.roster.setSigned(tab.id, { signed, isVerified: true });
    if (isStored) this.#updated.emit(tab);
    // An earlier page of this tab had a higher stamp.
    else if (tab.id === self && this.#isNewer(tab)) this.own.write({}, tab.stamp);
  }

  #isNewer({ id, stamp }: TabRecord): boolean {
    return stamp > (this.roster.get(id)?.stamp ?? -1);
  }

  /** Stores a record and returns whether there was space. A full roster evicts removed tabs before absent ones. */
  #store(tab: TabRecord): boolean {
    const { document, reachability } = this.#context;
    return (
      this.roster.set(tab, (id) => !document.isRemoved(id)) ||
      this.roster.set(tab, (id) => reachability.isConfirmed(id))
    );
  }

  /** Returns the servers of a run whose records say that they have been restarted with an empty disk in it. */
  listLostDisks(run: RunEntry): readonly NodeId[] {
    return this.roster
      .list()
      .flatMap(({ id }) =>
        this.roster.countDiskLosses(id, run.id) > 0 && nodeRunsServer(run, id) ? id : [],
      );
  }

  /** Marks a linked tab as having left the room permanently. */
  markLeft(node: NodeId): void {
    const record = this.roster.get(node);
    if (record !== undefined) this.roster.set({ ...record, left: true });
  }

  /** Makes the classroom's projector screens show a replay. Null returns them to the live run. */
  setProjectorReplay(projectorReplay: ProjectorReplay | null): void {
    const { self, scheduler } = this.#context;
    if (projectorReplay === null && this.roster.get(self)?.projectorReplay === null) return;
    this.own.publish({
      projectorReplay: projectorReplay && { ...projectorReplay, serial: scheduler.dateMs() },
    });
  }

  /**
   * Makes the classroom's projector screens show a dialog, such as the room code, over the cluster. Null
   * removes it.
   */
  setProjectorOverlay(projectorOverlay: ProjectorOverlay | null): void {
    if ((this.roster.get(this.#context.self)?.projectorOverlay ?? null) === projectorOverlay) return;
    this.own.publish({ projectorOverlay });
  }

  /** Makes the classroom's projector screens show a panel beside the cluster. Null selects the default. */
  setProjectorPanel(panel: ProjectorPanel | null): void {
    // Students can influence the data, and other tabs would reject this tab's whole record.
    if (panel?.data && !fitsProjector(panel.data)) {
      console.warn(`The data of the panel ${panel.name} is too long to send to the projector.`);
      return this.setProjectorPanel({ ...panel, data: null });
    }
    const before = this.roster.get(this.#context.self)?.projectorPanel;
    if (before?.name === panel?.name && before?.data === panel?.data) return;
    const isSameSelection = before && before.name === panel?.name;
    const serial = isSameSelection ? before.serial : nextCounterValue(this.#latestPanel()?.serial ?? 0);
    this.own.publish({ projectorPanel: panel && { ...panel, serial } });
  }

  #latestPanel(hosts = this.#hosts()): TabRecord['projectorPanel'] {
    const panels = hosts.flatMap(({ projectorPanel }) => projectorPanel ?? []);
    return panels.sort((a, b) => b.serial - a.serial)[0] ?? null;
  }

  /** Returns the records of the host and co-hosts, except those whose updates do not reach this tab. */
  #hosts(): readonly TabRecord[] {
    const { self, document, reachability } = this.#context;
    return this.roster
      .list()
      .filter(
        ({ id }) =>
          (id === self || reachability.peers.has(id) || reachability.reachable.has(id)) &&
          getRoomRole(document.version, id) !== 'student',
      );
  }

  /**
   * Returns each node's unique name. A closed tab keeps its name, because it may come back; one that left or
   * was removed does not.
   */
  #displayNames(): ReadonlyMap<NodeId, string> {
    const { version } = this.#context.document;
    // Teachers and the names that they have assigned come first, then the order of admission.
    const rank = ({ id, left }: TabRecord): number => {
      const role = getRoomRole(version, id);
      if (getCurrentKey(version?.document, id) !== id) return 3;
      if (role === 'host') return 0;
      if (left || isRemovedFromRoom(version, id)) return 3;
      return role === 'co-host' || version?.document.names.some(({ node }) => node === id) ? 1 : 2;
    };
    const nodes = this.roster
      .list()
      .filter(({ ticket }) => !ticket.watch)
      .sort((a, b) => rank(a) - rank(b));
    const spares = version?.document.spares ?? [];
    const people = nodes.filter(({ id }) => !findSpare(version?.document, id));
    // Spares with the same slot share a name, except within one cluster, where a hand-over brings a second holder's.
    const servers = version?.document.runs.at(-1)?.servers ?? [];
    const repeated = [...new Set([...servers, ...(listGroupNodes(version?.document) ?? [])])]
      .flatMap((node) => findSpare(version?.document, node) ?? [])
      .filter(({ slot }, i, all) => all.findIndex((spare) => spare.slot === slot) < i);
    const names = assignUniqueNames([
      ...people.map((record) => ({ id: record.id, name: this.#nameOf(record) })),
      ...spareNames.map((name, slot) => ({ id: String(slot), name })),
      ...repeated.map(({ node, slot }) => ({ id: node, name: spareNames[slot] ?? '' })),
    ]);
    return new Map([
      ...spares.map(({ node, slot }) => [node, names.get(String(slot)) ?? ''] as const),
      ...names,
    ]);
  }

  /** Returns a tab's name, or the one that the host or a co-host has assigned to it. */
  #nameOf({ id, ticket }: TabRecord): string {
    return (
      this.#context.document.version?.document.names.find(({ node }) => node === id)?.name ?? ticket.name
    );
  }

  /**
   * Returns the state of a tab's node. In a large room, tabs do not broadcast changes between `idle` and
   * `running`, so those states are derived from the room document.
   */
  #nodeStateOf({ id, nodeState, ticket }: TabRecord): TabRecord['nodeState'] {
    const { document, reachability } = this.#context;
    if (!reachability.isLargeRoom || nodeState === 'crashed' || ticket.watch) return nodeState;
    return findActiveRunForNode(document.version?.document ?? null, id) === null ? 'idle' : 'running';
  }

  /** Builds a `TabInfo` from the tab's own record and this tab's view of it. */
  #tabInfo(record: TabRecord, displayName: string | undefined, link: LinkInfo | undefined): TabInfo {
    const { self, document, reachability } = this.#context;
    const { id, ticket, hidden, browser, links, indirectLinks } = record;
    const role = getRoomRole(document.version, id);
    const isSelf = id === self;
    const holder = findSpare(document.version?.document, id)?.holder;
    const chosenName = this.#nameOf(record);
    const name = displayName ?? chosenName;
    const hasClosed = reachability.hasClosed(id);
    const isPresent = reachability.isPresent(id) && !hasClosed && !reachability.hasLeft(id);
    const state = reachability.isSilent(id) ? 'silent' : link?.state;
    return {
      id,
      name,
      ...(name === chosenName || holder ? {} : { chosenName }),
      self: isSelf,
      host: role === 'host',
      coHost: role === 'co-host',
      watching: ticket.watch,
      ...(holder && { holder }),
      ...(holder && browser !== '' && { hasOwnTab: true }),
      link: isSelf ? 'self' : (state ?? (isPresent ? 'indirect' : 'closed')),
      presence: isPresent ? 'here' : record.left ? 'left' : 'crashed',
      ...(!record.left && !isPresent && !hasClosed && { vanished: true }),
      ...(record.isLeaving && (isPresent || !record.left) && { isLeaving: true }),
      ...(record.crashedBy && record.nodeState === 'crashed' && { crashedBy: record.crashedBy }),
      nodeState: record.left ? 'idle' : this.#nodeStateOf(record),
      hidden,
      browser,
      roundTripMs: link?.roundTripMs ?? null,
      links,
      ...(indirectLinks === undefined ? {} : { indirectLinks }),
    };
  }
}
