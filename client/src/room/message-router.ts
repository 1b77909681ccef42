import { type NodeId, Throttle } from '@quorate/shared/core';
import type { ControlMessage, RejectionNotice } from './control-plane/messages.js';
import type { RoomComponents } from './room-components.js';
import type { TabRecord } from './tabs/roster.js';

/**
 * Throttles the saving of received tab records and the updating of links in a large room. The interval is
 * this many real ms times the number of tabs, because both the cost and the frequency of updates grow with
 * the room.
 */
const recordIntervalMsPerTab = 5;

/** The messages that a tab accepts from outside its group. The recipients check the sender's authority. */
const typesAcrossGroups: ReadonlySet<ControlMessage['type']> = new Set([
  'hello',
  'digest',
  'sync',
  'document',
  'tab',
  'command',
  'commandReply',
  'group',
  'groupReport',
] as const);

/** Routes other tabs' control messages, and changes of the links to them, to the room's components. */
export class MessageRouter {
  readonly #components: RoomComponents;
  /** Linked tabs that run another version and cannot read this tab's messages. */
  readonly #otherVersions = new Set<NodeId>();
  readonly #recordsChanged: Throttle;

  constructor(components: RoomComponents) {
    const { scheduler, changed, reachability, saver, controlPlane, tunnels, links } = components;
    this.#components = components;
    this.#recordsChanged = new Throttle(
      () => {
        saver.save();
        links.update();
        changed.emit();
      },
      () => (reachability.isLargeRoom ? recordIntervalMsPerTab * reachability.tabCount : 0),
      scheduler,
    );
    controlPlane.onMessage((from, message) => this.#receive(from, message));
    controlPlane.onLinkChange((peer, isUp, hasLeft) => this.#linkChanged(peer, isUp, hasLeft));
    controlPlane.onRefused((by, refusal) => this.#receiveRefusal(by, refusal));
    controlPlane.onBadMessage(logBadMessage);
    const { self, quotas, commands, quotaReports } = components;
    quotas.exceeded.add((overrun) => quotaReports.add(self, overrun));
    commands.onOverrunReport((reporter, overrun) => quotaReports.add(reporter, overrun));
    components.groupSync.onMet((peer) => this.#greetGroupPeer(peer));
    tunnels.onMessage((from, message) => this.#receive(from, message));
    tunnels.onTunnelChange((peer) => this.#tunnelChanged(peer));
  }

  get hasPeerWithOtherVersion(): boolean {
    return this.#otherVersions.size > 0;
  }

  #linkChanged(peer: NodeId, isUp: boolean, hasLeft: boolean): void {
    const { dataPlane, controlPlane, presence, links, commands, trace, antiEntropy, self } = this.#components;
    const { reachability, groupSync } = this.#components;
    dataPlane.peers.updatePeer(peer);
    if (isUp) {
      // In a large room, a tab requests all records on its first link, instead of receiving them on every link.
      const shared = reachability.isLargeRoom ? [] : presence.sharedRecords(peer);
      const tabs = presence.roster.list().filter((tab) => tab.id === self || shared.includes(tab));
      // A removed tab learns from this document that it was removed.
      const document = this.#components.document.version?.signed ?? null;
      controlPlane.send(peer, { type: 'hello', document, tabs });
      if (reachability.isLargeRoom && reachability.peers.size === 1) antiEntropy.sendDigest();
      // Neighbours send their summaries unprompted, but most tabs may not be neighbours.
      if (reachability.peers.size === 1) controlPlane.broadcast({ type: 'requestSummaries' });
      groupSync.linkUp(peer);
      links.linkUp(peer);
    } else {
      groupSync.linkLost(peer);
      this.#otherVersions.delete(peer);
      commands.linkLost(peer);
      this.#components.document.forget(peer);
      trace.linkLost(peer);
      // The roster normally triggers this cleanup, but this peer never sent a record.
      if (presence.roster.get(peer) === undefined) trace.forget(peer);
      if (hasLeft) presence.markLeft(peer);
    }
    links.update();
    trace.follow();
    if (reachability.isInScope(peer)) presence.own.writeLazily();
  }

  /** Sends a group's new member or visitor the broadcasts that it did not receive while it was outside. */
  #greetGroupPeer(peer: NodeId): void {
    const { self, roster, controlPlane, trace } = this.#components;
    const tab = roster.get(self);
    if (tab !== undefined) controlPlane.send(peer, { type: 'tab', tab });
    trace.greet(peer);
    trace.repeatRequest(peer);
  }

  #tunnelChanged(peer: NodeId): void {
    const { tunnels, links, dataPlane } = this.#components;
    dataPlane.peers.updatePeer(peer);
    if (tunnels.peers.has(peer)) links.linkUp(peer);
  }

  #receive(from: NodeId, message: ControlMessage): void {
    const { byzantine, trace, answers, antiEntropy, document, dataPlane, commands } = this.#components;
    if (!this.#components.reachability.isInScope(from) && !typesAcrossGroups.has(message.type)) return;
    if (document.isRemoved(from)) return this.#notifyRemoved(from, message);
    switch (message.type) {
      case 'hello':
        byzantine.linkUp(from);
        this.#mergeState(from, message);
        if (this.#components.reachability.isInAudience(from)) trace.greet(from);
        this.#components.groupReports.greet(from);
        answers.sendPending();
        break;
      case 'overlay':
      case 'broadcast':
        // Handled by the control plane itself.
        return;
      case 'tunnel':
        return this.#components.tunnels.router.receive(from, message);
      case 'group':
        return this.#components.groupSync.receive(from, message);
      case 'groupReport':
        return this.#components.groupReports.receive(from, message);
      case 'digest':
        return antiEntropy.compare(from, message);
      case 'sync':
        this.#mergeState(from, message);
        if (message.wantsReply) antiEntropy.sendState(from, false, message.buckets);
        break;
      case 'document':
        // This arrived by room broadcast, so it need not be broadcast again.
        if (this.#components.reachability.isKnown(from)) document.room.offer(from, message.document, false);
        break;
      case 'tab':
        if (message.tab.id === from) this.#applyTabRecords([message.tab], from);
        break;
      case 'requestSummaries':
        return trace.repeatSummary();
      case 'nodeChannel':
        return dataPlane.peers.channels.receive(from, message.id);
      case 'command':
      case 'commandReply':
        commands.receive(from, message);
        break;
      case 'breakpointHit':
        dataPlane.onBreakpointHit(from, message.run, message.breakpoint);
        break;
      case 'flash':
        if (message.node === from) this.#components.flashed.emit(from, message.serial);
        break;
      case 'proofs':
        return trace.receiveProofs(from, message.events);
      case 'summary':
        if (this.#components.reachability.isKnown(from)) trace.receiveSummary(from, message);
        return;
    }
    this.#components.changed.emit();
  }

  /** Sends the room document to a removed tab that still sends messages, so it learns of its removal. */
  #notifyRemoved(node: NodeId, { type }: ControlMessage): void {
    const document = this.#components.document.version?.signed ?? null;
    if (type === 'digest')
      this.#components.controlPlane.send(node, { type: 'sync', document, tabs: [], wantsReply: false });
  }

  #receiveRefusal(by: NodeId, { plane, code, message }: RejectionNotice): void {
    console.warn(`${by} dropped something that this tab sent (${plane}, ${code}): ${message}`);
    if (code !== 'wrong-version' || this.#otherVersions.has(by)) return;
    this.#otherVersions.add(by);
    this.#components.changed.emit();
  }

  /** Merges a neighbour's copy of the room document and of the tabs' records. */
  #mergeState(from: NodeId, { tabs, document }: Extract<ControlMessage, { type: 'hello' | 'sync' }>): void {
    this.#applyTabRecords(this.#components.presence.filterAcceptable(tabs, document), from);
    if (document !== null) this.#components.document.room.offer(from, document);
  }

  #applyTabRecords(tabs: readonly TabRecord[], from: NodeId): void {
    const { presence, dataPlane, reachability } = this.#components;
    const updated = tabs
      .filter(({ id }) => id === from || reachability.isInScope(from))
      .filter((tab) => presence.receiveRecord(tab, from));
    for (const tab of updated) {
      if (presence.roster.get(tab.id) !== undefined) dataPlane.addPublicKey(tab);
      this.#components.tunnels.followRecord(tab);
      dataPlane.peers.updatePeer(tab.id);
    }
    if (updated.length > 0) this.#recordsChanged.request();
  }
}

function logBadMessage(from: NodeId, { plane, code, message }: RejectionNotice): void {
  console.warn(`Dropped an invalid message from ${from} (${plane}, ${code}): ${message}`);
}
