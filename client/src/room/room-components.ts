import type { NodeId } from '@quorate/shared/core';
import type { PollInfo } from '../api/types.js';
import { AntiEntropy } from './control-plane/anti-entropy.js';
import { ControlPlane, type ControlPlaneListener } from './control-plane/control-plane.js';
import { createGossipOverlayEnvironment } from './control-plane/room-overlay.js';
import { DataPlane } from './data-plane/data-plane.js';
import { findActiveRunForNode, type RunEntry } from './document/document.js';
import { RoomDocumentReplica } from './document/document-replica.js';
import { isRemovedFromRoom, listSigners } from './document/permissions.js';
import type { RoomDocumentVersion } from './document/signed.js';
import { ByzantineController } from './remote-commands/byzantine-controller.js';
import { PollAnswers } from './remote-commands/poll-answers.js';
import { RemoteCommands } from './remote-commands/remote-commands.js';
import type { PersistedRoomState, RoomOptions } from './room-options.js';
import { TabPresenceTracker } from './tabs/presence.js';
import { RoomLinks } from './tabs/room-links.js';
import { RoomTopology } from './tabs/room-topology.js';
import type { TabRecord } from './tabs/roster.js';
import { createFailureLogger, type DoneCallback } from './tools/done.js';
import { TraceExchange } from './trace/trace-exchange.js';
import { Tunnels } from './tunnels/tunnels.js';

type RoomSecrets = Pick<PersistedRoomState, 'byzantine' | 'answers'>;

/** The callbacks through which the components notify their `Room` and read its state. */
export type RoomComponentsOwner = Pick<ControlPlaneListener, 'onMessage' | 'onPeer' | 'onRefused'> & {
  readonly onVersion: (version: RoomDocumentVersion, mustBroadcast: boolean) => void;
  readonly onChange: () => void;
  readonly runInView: () => RunEntry | null;
  /** Returns true once another tab has taken over this node. Nothing is then published or saved. */
  readonly isHalted: () => boolean;
};

/** Creates the components of a `Room`, connects them to each other, and saves their state to disk. */
export class RoomComponents {
  readonly self: NodeId;
  /** The room's runs, faults and permissions, signed by the host. */
  readonly document: RoomDocumentReplica;
  /** Sends and receives room messages over all links. */
  readonly controlPlane: ControlPlane;
  /** Connects this tab to the voters and the host through other tabs, in a large room. */
  readonly tunnels: Tunnels;
  /** Tracks which tabs are present and decides which of them this tab connects to. */
  readonly links: RoomLinks;
  /** Tracks the room's tabs through the status record that each one publishes about itself. */
  readonly presence: TabPresenceTracker;
  /** Exchanges the nodes' trace events and state summaries with other tabs. */
  readonly trace: TraceExchange;
  /** Connects this tab's own node to the room. */
  readonly dataPlane: DataPlane;
  readonly commands: RemoteCommands;
  readonly byzantine: ByzantineController;
  readonly answers: PollAnswers;
  /** Detects and repairs lost updates to the room document and to the tabs' status records. */
  readonly antiEntropy: AntiEntropy;

  readonly #options: RoomOptions;
  readonly #owner: RoomComponentsOwner;
  #secrets: RoomSecrets;

  constructor(options: RoomOptions, owner: RoomComponentsOwner) {
    const { self, mesh, page } = options;
    this.self = self;
    this.#options = options;
    this.#owner = owner;
    this.#secrets = { byzantine: options.byzantine, answers: options.answers };
    this.document = this.#createDocument();
    this.controlPlane = this.#createControlPlane();
    this.tunnels = this.#createTunnels();
    this.links = this.#createLinks();
    this.presence = this.#createPresence();
    this.trace = this.#createTrace();
    const shared = { document: this.document, controlPlane: this.controlPlane, links: this.links };
    this.dataPlane = new DataPlane({
      ...shared,
      self,
      mesh,
      tunnels: this.tunnels,
      recordOf: (node) => this.#recordOf(node),
      presence: this.presence,
      trace: this.trace,
      createNode: options.createNode,
      change: (change, done) => this.commands.change(change, done),
    });
    this.commands = new RemoteCommands({
      ...shared,
      self,
      scheduler: page.scheduler,
      nodeHandle: this.dataPlane.nodeHandle,
      controlPlane: this.tunnels,
      roster: { get: (node) => this.#recordOf(node) },
      executeByzantine: (by, command, done) => this.byzantine.execute(by, command, done),
      receiveAnswer: (from, answer, done) => {
        this.answers.receiveAnswer(from, answer, done);
        this.publishAnswerCount();
      },
      run: () => this.run?.id ?? null,
      onOffer: owner.onChange,
      onRestart: () => {
        this.dataPlane.peers.restarted();
        this.presence.own.write({ nodeState: this.run === null ? 'idle' : 'running' });
        // Broadcast now, or a run that starts next would show this node as crashed.
        this.presence.own.publish();
      },
    });
    this.byzantine = this.#createByzantine();
    this.answers = this.#createAnswers();
    this.antiEntropy = new AntiEntropy({
      peers: this.controlPlane.peers,
      version: () => this.document.version,
      tabs: () => this.presence.sharedRecords(),
      isLargeRoom: () => this.links.isLargeRoom,
      send: (to, message) => this.controlPlane.send(to, message),
    });
  }

  /** The run that this tab takes part in. Null if no run is active or the tab is in no group. */
  get run(): RunEntry | null {
    return findActiveRunForNode(this.document.version?.document ?? null, this.#options.self);
  }

  isRemoved(node: NodeId): boolean {
    return isRemovedFromRoom(this.document.version, node);
  }

  /** Returns true if the id belongs to a connected or listed tab. Unknown ids in gossip may be forged. */
  isKnown(node: NodeId): boolean {
    return this.controlPlane.peers.has(node) || this.presence.roster.get(node) !== undefined;
  }

  /**
   * Returns a tab's roster record. Prefers the copy received from that tab itself, because gossip can be
   * forged.
   */
  #recordOf(node: NodeId): TabRecord | undefined {
    const tunnelled = this.controlPlane.peers.has(node) ? undefined : this.tunnels.peers.get(node);
    return tunnelled ?? this.presence.roster.get(node);
  }

  pollInfo(): PollInfo | null {
    return this.answers.info(
      () =>
        this.presence.roster
          .list()
          .filter(
            ({ id }) => (this.links.isPresent(id) || this.presence.isVerified(id)) && !this.isRemoved(id),
          ),
      (id) => this.links.isPresent(id),
    );
  }

  /**
   * Publishes the number of answers to the poll that this tab opened. Only large rooms need this, but once a
   * count has been published, it is kept up to date even if the room shrinks.
   */
  publishAnswerCount(): void {
    const poll = this.pollInfo();
    if (poll?.by !== this.self) return;
    const last = this.presence.roster.get(this.self)?.answerCount;
    if (last?.serial === poll.serial ? last.count !== poll.answered : this.links.isLargeRoom)
      this.presence.own.write({ answerCount: { serial: poll.serial, count: poll.answered } });
  }

  addPublicKey({ id, publicKey }: TabRecord): void {
    if (publicKey !== null) this.dataPlane.nodeHandle?.settings.addPublicKey(id, publicKey);
  }

  save(done = createFailureLogger('The room could not be saved to disk')): void {
    const { version } = this.document;
    if (version === null || this.#owner.isHalted()) return done(null);
    this.#options.save({ version, tabs: this.presence.recordsToStore(), ...this.#secrets }, done);
  }

  #saveSecrets(changed: Partial<RoomSecrets>, done: DoneCallback): void {
    this.#secrets = { ...this.#secrets, ...changed };
    this.save(done);
  }

  #createDocument(): RoomDocumentReplica {
    const { page, version } = this.#options;
    return new RoomDocumentReplica({
      ...this.#options,
      verify: page.verify,
      stored: version,
      dateMs: () => page.scheduler.dateMs(),
      onVersion: this.#owner.onVersion,
      onRejected: (from, code, message) =>
        this.controlPlane.refuse(from, { plane: 'document', code, message }),
      onChange: () => {
        if (this.document.hasHostMismatch) this.presence.own.write({});
        this.#owner.onChange();
      },
    });
  }

  #createControlPlane(): ControlPlane {
    const { mesh, page } = this.#options;
    return new ControlPlane(
      mesh,
      {
        onMessage: this.#owner.onMessage,
        onDataFrame: (from, frame, isBulk) => this.dataPlane.receive(from, frame, isBulk),
        onTraceFrame: (from, frame) => this.trace.receive(from, frame),
        onPeer: this.#owner.onPeer,
        onBadMessage: (from, { plane, code, message }) =>
          console.warn(`Dropped an invalid message from ${from} (${plane}, ${code}): ${message}`),
        onRefused: this.#owner.onRefused,
      },
      {
        ...createGossipOverlayEnvironment(page.scheduler, page.random),
        self: this.#options.self,
        isRemoved: (node) => this.isRemoved(node),
        isPartial: () => this.links.isPartial,
        isPresent: (peer) => this.links.isPresent(peer),
        onLinkRequestsChanged: () => this.links.updateSoon(),
      },
    );
  }

  #createTunnels(): Tunnels {
    return new Tunnels({
      ...this.#options,
      scheduler: this.#options.page.scheduler,
      controlPlane: this.controlPlane,
      linksOf: (node) => this.presence.roster.get(node)?.links.filter((id) => !this.isRemoved(id)) ?? [],
      isPresent: (node) => this.links.isPresent(node),
      isLargeRoom: () => this.links.isLargeRoom,
      isPartial: () => this.links.isPartial,
      seemsAsleep: (node) => this.run?.servers.includes(node) === true && this.trace.isSummaryOverdue(node),
      isVerified: (node) => this.presence.roster.get(node) !== undefined && this.presence.isVerified(node),
      recordOf: (node) => this.presence.roster.get(node),
      onChange: (peer) => {
        const record = this.tunnels.peers.get(peer);
        if (record !== undefined && this.isKnown(peer)) this.addPublicKey(record);
        this.dataPlane.peers.updatePeer(peer);
        if (record !== undefined) this.links.linkUp(peer);
      },
      onMessage: this.#owner.onMessage,
      onDataFrame: (from, frame, isBulk) => this.dataPlane.receive(from, frame, isBulk),
    });
  }

  #createLinks(): RoomLinks {
    const { code, mesh, maxFullMeshSize, page } = this.#options;
    return new RoomLinks({
      self: this.#options.self,
      mesh,
      tunnels: this.tunnels,
      overlay: new RoomTopology(this.#options.self, code, this.controlPlane.overlay, maxFullMeshSize),
      linked: this.controlPlane.peers,
      projectorControllers: () => {
        const signers = this.document.version === null ? [] : listSigners(this.document.version);
        const isWatching = this.#options.createNode === null;
        return isWatching || signers.includes(this.self) ? signers : [];
      },
      linksOf: (node) => this.presence.roster.get(node)?.links ?? [],
      isRemoved: (node) => this.isRemoved(node),
      scheduler: page.scheduler,
    });
  }

  #createPresence(): TabPresenceTracker {
    const { signer, mesh, page } = this.#options;
    return new TabPresenceTracker({
      ...this.#options,
      ...page,
      publicKey: signer?.publicKey ?? null,
      peers: this.controlPlane.peers,
      links: () => mesh.links(),
      version: () => this.document.version,
      canTakePart: () => signer !== null && !this.document.hasHostMismatch,
      tabCount: () => this.links.tabCount,
      isLargeRoom: () => this.links.isLargeRoom,
      isPresent: (node) => this.links.isPresent(node),
      // Without signaling, only links show who is present. A lesson waits for the links between its voters.
      areLinksUrgent: () =>
        this.presence.server !== 'online' || this.run?.servers.includes(this.self) === true,
      isConfirmed: (node) => this.links.isConfirmed(node),
      onForget: (node) => {
        this.trace.forget(node);
        this.dataPlane.nodeHandle?.settings.forgetPublicKey(node);
      },
      sendToOwner: (tab) => this.antiEntropy.sendRecord(tab),
      onWrite: this.#owner.onChange,
      onPublish: (tab) => {
        if (this.#owner.isHalted()) return;
        this.controlPlane.broadcast({ type: 'tab', tab });
        this.tunnels.announce(tab);
        this.save();
      },
    });
  }

  #createTrace(): TraceExchange {
    const { links } = this;
    return new TraceExchange({
      ...this.#options.page,
      self: this.#options.self,
      room: this.#options.code,
      controlPlane: this.controlPlane,
      version: () => this.document.version,
      isPresent: (node) => links.isPresent(node),
      tabs: () => this.presence.roster.list().map(({ id }) => id),
      linksOf: (node) => this.presence.roster.get(node)?.links ?? [],
      tabCount: () => links.tabCount,
      isKnown: (node) => this.isKnown(node) && !this.isRemoved(node),
      runInView: this.#owner.runInView,
      nodeHandle: () => this.dataPlane.nodeHandle,
    });
  }

  #createByzantine(): ByzantineController {
    return new ByzantineController({
      self: this.#options.self,
      stored: this.#secrets.byzantine,
      save: (byzantine, done) => this.#saveSecrets({ byzantine }, done),
      version: () => this.document.version,
      settings: this.dataPlane.nodeHandle?.settings ?? null,
      isPresent: (node) => this.links.isPresent(node),
      change: (change, done) => this.commands.change(change, done),
      sendCommand: (node, command, done) => this.commands.sendToNode(node, command, done),
      onChange: this.#owner.onChange,
    });
  }

  #createAnswers(): PollAnswers {
    return new PollAnswers({
      self: this.#options.self,
      stored: this.#secrets.answers,
      save: (answers, done) => this.#saveSecrets({ answers }, done),
      poll: () => this.document.version?.document.poll ?? null,
      isParticipant: (node) => this.#recordOf(node)?.watching === false,
      isRemoved: (node) => this.isRemoved(node),
      change: (change, done) => this.commands.change(change, done),
      send: (to, answer, done) => this.commands.answer(to, answer, done),
      onAnswered: (answered) => this.presence.own.writeLazily({ answered }),
      onChange: this.#owner.onChange,
    });
  }
}
