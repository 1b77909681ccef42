import type { NodeId, RunId } from '@quorate/shared/core';
import type { Member } from '@quorate/shared/wire';
import type { RoomInfo } from '../api/types.js';
import { Listeners } from '../mesh/index.js';
import { type Lab, nodeIdOf } from '../node/index.js';
import type { Change } from './document/changes.js';
import { agreedOn, type RoomDocument, type RunEntry, runInView, runOf, runsOn } from './document/document.js';
import { hostKeyOf } from './document/host-key.js';
import { isRemoved, labRefusal, roleOf } from './document/rights.js';
import { SharedDocument } from './document/shared-document.js';
import type { RoomVersion } from './document/signed.js';
import { LabPlane, leftTheRoom } from './lab/lab-plane.js';
import { AntiEntropy } from './news/anti-entropy.js';
import type { Refusal, SystemMessage } from './news/messages.js';
import type { OrderAction } from './news/order.js';
import { newPage } from './news/page.js';
import { SystemPlane } from './news/system-plane.js';
import { Answers } from './orders/answers.js';
import { Lies } from './orders/lies.js';
import { Orders } from './orders/orders.js';
import type { PagePort, RoomOptions, ToKeep } from './room-options.js';
import { Introductions, standing } from './tabs/introductions.js';
import { OverlayOrMesh } from './tabs/overlay-links.js';
import { Presence } from './tabs/presence.js';
import { RoomLinks } from './tabs/room-links.js';
import type { TabRecord } from './tabs/roster.js';
import { logUnproven } from './tabs/unproven.js';
import { type Done, logFailure } from './tools/done.js';
import { TraceExchange } from './trace/trace-exchange.js';

/** The interval, in real ms, for anti-entropy with a neighbour and for releasing unused links. */
const digestEveryMs = 5_000;

/**
 * This tab's membership of a room. The constructor creates the components in dependency order, and the
 * methods route link events, messages and document versions between them.
 */
export class Room {
  readonly self: NodeId;
  readonly page: PagePort;
  /** The room's runs, faults and permissions, signed by the host. */
  readonly #document: SharedDocument;
  /** Sends and receives room messages over all links. */
  readonly #plane: SystemPlane;
  /** Tracks which tabs are present and which links this tab requests. */
  readonly links: RoomLinks;
  /** The record that each tab publishes about itself. */
  readonly #presence: Presence;
  /** Exchanges the nodes' trace events. */
  readonly #trace: TraceExchange;
  /** Connects this tab's own node to the room. */
  readonly #lab: LabPlane;
  /** Sends and executes remote commands. */
  readonly #orders: Orders;
  readonly lies: Lies;
  /** Sends and collects poll answers. */
  readonly answers: Answers;
  #secrets: Pick<ToKeep, 'lies' | 'answers'>;
  /** Detects and repairs lost updates. */
  readonly #antiEntropy: AntiEntropy;
  /** Controls whether this tab is connected to the signaling server. */
  readonly #introductions: Introductions;
  readonly #unproven: ReturnType<typeof logUnproven>;

  readonly #options: RoomOptions;
  readonly #changed = new Listeners<[]>();
  readonly #flashed = new Listeners<[node: NodeId, serial: number]>();
  /** Subscribes to changes in `info()` or the document. Returns an unsubscribe function. */
  readonly onChange = this.#changed.add;
  readonly onFlash = this.#flashed.add;
  /** The run selected for viewing. If null, the tab views its own run or the first one. */
  #picked: RunId | null = null;
  /** Linked tabs that run another version and cannot read this tab's messages. */
  readonly #otherVersions = new Set<NodeId>();
  #wishesAreDue = false;
  #isOver = false;
  #halted = false;

  constructor(options: RoomOptions) {
    const { self, mesh, page, introduce } = options;
    this.#options = options;
    this.#secrets = { lies: options.lies, answers: options.answers };
    this.self = self;
    this.page = page;
    this.#unproven = logUnproven(mesh, () => page.scheduler.dateMs());
    this.#document = this.#createDocument();
    this.#plane = this.#createPlane();
    this.links = this.#createLinks();
    this.#presence = this.#createPresence();
    this.#trace = this.#createTrace();
    const ways = { document: this.#document, plane: this.#plane, links: this.links };
    this.#lab = new LabPlane({
      ...ways,
      self,
      mesh,
      presence: this.#presence,
      trace: this.#trace,
      createLab: options.createLab,
    });
    this.#orders = new Orders({
      ...ways,
      self,
      scheduler: page.scheduler,
      lab: this.lab,
      roster: this.#presence.roster,
      lie: (by, order, done) => this.lies.obey(by, order, done),
      take: (from, answer, done) => this.answers.take(from, answer, done),
      run: () => this.run?.id ?? null,
      onRestart: () => {
        this.#lab.peers.restarted();
        this.#presence.write({ lab: this.run === null ? 'idle' : 'running' });
        // Broadcast now, or a run that starts next would show this node as crashed.
        this.#presence.tellOwnRecord();
      },
    });
    this.lies = this.#createLies(this.lab);
    this.answers = this.#createAnswers();
    this.#antiEntropy = new AntiEntropy({
      peers: this.#plane.peers,
      version: () => this.#document.version,
      tabs: () => this.#presence.told(),
      send: (to, message) => this.#plane.send(to, message),
    });
    this.#introductions = new Introductions(introduce, () => page.scheduler.now());
    this.#begin();
  }

  #createDocument(): SharedDocument {
    const { page, version } = this.#options;
    return new SharedDocument({
      ...this.#options,
      verify: page.verify,
      kept: version,
      dateMs: () => page.scheduler.dateMs(),
      onVersion: (next, mustTell) => this.#adopt(next, mustTell),
      onRefused: (from, code, message) => this.#plane.refuse(from, { plane: 'document', code, message }),
      onChange: () => {
        if (this.#document.isAstray) this.#presence.write({});
        this.#changed.emit();
      },
    });
  }

  #createPlane(): SystemPlane {
    const { mesh, page } = this.#options;
    return new SystemPlane(
      mesh,
      {
        onMessage: (from, message) => this.#receive(from, message),
        onLabFrame: (from, frame, isBulk) => this.#lab.receive(from, frame, isBulk),
        onTraceFrame: (from, frame) => this.#trace.receive(from, frame),
        onPeer: (peer, up, left) => this.#linkChanged(peer, up, left),
        onBadMessage: (from, { plane, code, message }) =>
          console.warn(`Dropped an invalid message from ${from} (${plane}, ${code}): ${message}`),
        onRefused: (by, refusal) => this.#refused(by, refusal),
      },
      {
        ...newPage(page.scheduler, page.random),
        self: this.self,
        isRemoved: (node) => this.#isRemoved(node),
        isPartial: () => this.links.isPartial,
        isHere: (peer) => this.links.isHere(peer),
        onWishes: () => this.#wishesSoon(),
      },
    );
  }

  #createLinks(): RoomLinks {
    const { code, mesh, fullMeshMax, page } = this.#options;
    return new RoomLinks({
      self: this.self,
      mesh,
      overlay: new OverlayOrMesh(this.self, code, this.#plane.overlay, fullMeshMax),
      linked: this.#plane.peers,
      linksOf: (node) => this.#presence.roster.get(node)?.links ?? [],
      isRemoved: (node) => this.#isRemoved(node),
      scheduler: page.scheduler,
    });
  }

  #createPresence(): Presence {
    const { signer, mesh, page } = this.#options;
    return new Presence({
      ...this.#options,
      ...page,
      publicKey: signer?.publicKey ?? null,
      peers: this.#plane.peers,
      links: () => mesh.links(),
      version: () => this.#document.version,
      takesPart: () => signer !== null && !this.#document.isAstray,
      tabCount: () => this.links.tabCount,
      isHere: (node) => this.links.isHere(node),
      isConfirmed: (node) => this.links.isConfirmed(node),
      onForget: (node) => {
        this.#trace.forget(node);
        this.lab?.forgetKey(node);
      },
      sendToOwner: (tab) => this.#antiEntropy.sendRecord(tab),
      onWrite: () => this.#changed.emit(),
      onTell: (tab) => {
        if (this.#halted) return;
        this.#plane.spread({ type: 'tab', tab });
        this.#save();
      },
    });
  }

  #createTrace(): TraceExchange {
    const { page, links } = this;
    return new TraceExchange({
      ...page,
      self: this.self,
      room: this.#options.code,
      plane: this.#plane,
      version: () => this.#document.version,
      isHere: (node) => links.isHere(node),
      tabs: () => this.#presence.roster.list().map(({ id }) => id),
      linksOf: (node) => this.#presence.roster.get(node)?.links ?? [],
      tabCount: () => links.tabCount,
      isKnown: (node) => this.#isKnown(node) && !this.#isRemoved(node),
      runInView: () => this.runInView,
      lab: () => this.lab,
    });
  }

  #createLies(lab: Lab | null): Lies {
    return new Lies({
      self: this.self,
      kept: this.#secrets.lies,
      save: (lies, done) => this.#saveSecrets({ lies }, done),
      version: () => this.#document.version,
      lab,
      isHere: (node) => this.links.isHere(node),
      change: (change, done) => this.change(change, done),
      order: (node, order, done) => this.order(node, order, done),
      onChange: () => this.#changed.emit(),
    });
  }

  #createAnswers(): Answers {
    return new Answers({
      self: this.self,
      kept: this.#secrets.answers,
      save: (answers, done) => this.#saveSecrets({ answers }, done),
      question: () => this.document?.question ?? null,
      isPerson: (node) => this.#presence.roster.get(node)?.watching === false,
      isRemoved: (node) => this.#isRemoved(node),
      change: (change, done) => this.change(change, done),
      send: (to, answer, done) => this.#orders.answer(to, answer, done),
      onAnswered: (answered) => this.#presence.write({ answered }),
      onChange: () => this.#changed.emit(),
    });
  }

  #begin(): void {
    const { tabs, mesh, page } = this.#options;
    for (const tab of tabs) this.#learnKey(tab);
    // The tab may have closed before it could announce that it had answered.
    this.#presence.write({
      left: false,
      lab: 'idle',
      answered: this.answers.lastAnswered,
      replayed: null,
      enlarged: null,
    });
    this.#followDocument();
    mesh.on({ onChange: () => this.#changed.emit(), onPath: () => this.#presence.lookAtPaths() });
    page.onVisibility(() => {
      this.#presence.write({});
      this.#trace.follow();
    });
    this.#every(digestEveryMs, () => this.#repair());
  }

  #every(ms: number, run: () => void): void {
    this.page.scheduler.after(ms, () => {
      if (this.#halted) return;
      run();
      this.#every(ms, run);
    });
  }

  get lab(): Lab | null {
    return this.#lab.lab;
  }

  /** The nodes' traces and summaries. */
  get trace(): TraceExchange {
    return this.#trace;
  }

  get document(): RoomDocument | null {
    return this.#document.version?.document ?? null;
  }

  get isHost(): boolean {
    return this.document?.host === this.self;
  }

  /** True if this tab may control the cluster, as host, co-host or a student with full permissions. */
  get mayDrive(): boolean {
    return this.lab !== null && labRefusal(this.#document.version, this.self) === null;
  }

  /** True if a linked tab, or one that failed to link, runs another version of Quorate. */
  get isMixed(): boolean {
    const links = [...this.#options.mesh.links().values()];
    return this.#otherVersions.size > 0 || links.some(({ problem }) => problem === 'other-version');
  }

  /** The run that this tab takes part in. Null if no run is active or the tab is in no group. */
  get run(): RunEntry | null {
    return runOf(this.document, this.self);
  }

  /** The run that this tab is viewing and that its controls act on. Null if no run is active. */
  get runInView(): RunEntry | null {
    return runInView(this.document, this.self, this.#picked);
  }

  /** Selects the run to view while it is active. Null selects the tab's own run or the first one. */
  show(run: RunId | null): void {
    this.#picked = run;
    this.#trace.follow();
    this.#changed.emit();
  }

  info(): RoomInfo {
    const { version } = this.#document;
    const host = version?.document.host ?? null;
    const known = this.#options.hostKey === null ? 'first-use' : 'link';
    return {
      code: this.#options.code,
      host: this.isHost,
      coHost: roleOf(version, this.self) === 'co-host',
      mayDrive: this.mayDrive,
      hostKey: host === null ? null : hostKeyOf(host),
      trust: host === null ? null : this.isHost ? 'own' : known,
      astray: this.#document.isAstray,
      refused: this.#document.refused,
      unproven: this.#unproven.entries,
      server: this.#presence.server,
      question: this.answers.info(() =>
        this.#presence.roster.list().filter(({ id }) => this.links.isHere(id) && !this.#isRemoved(id)),
      ),
      ...agreedOn(this.document),
      ...this.#presence.info(),
      unreached: this.links.unreached,
      liars: runsOn(this.document).flatMap((run) => this.lies.liars(run)),
    };
  }

  /** Returns true if a node can take part in a run: its tab is present and it has not crashed. */
  isUp(node: NodeId): boolean {
    const record = this.#presence.roster.get(node);
    return (
      record !== undefined && record.lab !== 'crashed' && this.links.isHere(node) && !this.#isRemoved(node)
    );
  }

  /** Applies the member list received from the signaling server. */
  setMembers(members: readonly Member[]): void {
    this.links.setMembers(members);
    this.#changed.emit();
  }

  setServer(state: RoomInfo['server']): void {
    this.#presence.server = state;
    if (state !== 'online') this.links.serverLost();
    this.#changed.emit();
  }

  /** Changes the room document. Hosts and co-hosts sign it; other permitted tabs ask one of them to. */
  change(change: Change, done: Done): void {
    this.#orders.change(change, done);
  }

  /** Sends a remote command, such as crash or restart, to a node if this tab is permitted to. */
  order(node: NodeId, action: OrderAction, done: Done): void {
    this.#orders.order(node, action, done);
  }

  flash(serial: number): void {
    this.#plane.spread({ type: 'flash', node: this.self, serial });
    this.#flashed.emit(this.self, serial);
  }

  /** Controls what every projector view shows. Effective only for the host and co-hosts. */
  get walls(): Pick<Presence, 'replay' | 'enlarge'> {
    return this.#presence;
  }

  /** Leaves the room permanently. Other tabs show this tab as having left rather than crashed. */
  leave(): void {
    this.#presence.write({ left: true });
    this.#presence.tellOwnRecord();
    this.lab?.crash(leftTheRoom);
    this.#plane.overlay.stop();
    this.#options.mesh.goodbye('leave');
    // Close the mesh, because a new link request would wake it up again.
    this.#options.mesh.close();
  }

  /** Stops without notifying peers, because another tab has taken over this node. */
  halt(): void {
    this.#halted = true;
    this.#plane.overlay.stop();
    this.#options.mesh.close();
    this.lab?.crash('another tab has taken over this node');
  }

  #linkChanged(peer: NodeId, isUp: boolean, hasLeft: boolean): void {
    this.#lab.peers.lookAtPeer(peer);
    if (isUp) {
      // A removed tab learns from this document that it was removed.
      const document = this.#document.version?.signed ?? null;
      this.#plane.send(peer, { type: 'hello', document, tabs: this.#presence.told() });
      // Neighbours send their summaries unprompted, but most tabs may not be neighbours.
      if (this.#plane.peers.size === 1) this.#plane.spread({ type: 'wantSummaries' });
      this.links.linkUp(peer);
    } else {
      this.#otherVersions.delete(peer);
      this.#orders.linkLost(peer);
      this.#document.forget(peer);
      this.#trace.linkLost(peer);
      // The roster normally triggers this cleanup, but this peer never sent a record.
      if (this.#presence.roster.get(peer) === undefined) this.#trace.forget(peer);
      if (hasLeft) this.#presence.left(peer);
    }
    this.links.update();
    this.#trace.follow();
    this.#presence.write({});
  }

  #receive(from: NodeId, message: SystemMessage): void {
    if (this.#isRemoved(from)) return this.#tellRemoved(from, message);
    switch (message.type) {
      case 'hello':
        this.lies.linkUp(from);
        this.#hearTabs(this.#presence.acceptable(message.tabs, message.document), from);
        if (message.document !== null) this.#document.offer(from, message.document);
        this.#trace.greet(from);
        this.answers.sendPending();
        break;
      case 'overlay':
      case 'told':
        // Handled by the control plane itself.
        return;
      case 'digest':
        return this.#antiEntropy.compare(from, message);
      case 'news':
        this.#hearTabs(this.#presence.acceptable(message.tabs, message.document), from);
        if (message.document !== null) this.#document.offer(from, message.document);
        if (message.wantsBack) this.#antiEntropy.tellNews(from, false);
        break;
      case 'document':
        // This arrived by room broadcast, so it need not be broadcast again.
        if (this.#isKnown(from)) this.#document.offer(from, message.document, false);
        break;
      case 'tab':
        if (message.tab.id === from) this.#hearTabs([message.tab], from);
        break;
      case 'wantSummaries':
        return this.#trace.repeatSummary();
      case 'labChannel':
        return this.#lab.peers.channels.receive(from, message.id);
      case 'order':
      case 'ordered':
        this.#orders.receive(from, message);
        break;
      case 'reached':
        this.#lab.reached(from, message.run, message.serial);
        break;
      case 'flash':
        if (message.node === from) this.#flashed.emit(from, message.serial);
        break;
      case 'proofs':
        return this.#trace.hearProofs(from, message.events);
      case 'summary':
        if (this.#isKnown(from)) this.#trace.hearSummary(from, message);
        return;
    }
    this.#changed.emit();
  }

  /** Answers a removed tab's digest with the document, in case it missed its own removal. */
  #tellRemoved(node: NodeId, { type }: SystemMessage): void {
    const document = this.#document.version?.signed ?? null;
    if (type === 'digest') this.#plane.send(node, { type: 'news', document, tabs: [], wantsBack: false });
  }

  #refused(by: NodeId, { plane, code, message }: Refusal): void {
    console.warn(`${by} dropped something that this tab sent (${plane}, ${code}): ${message}`);
    if (code !== 'wrong-version' || this.#otherVersions.has(by)) return;
    this.#otherVersions.add(by);
    this.#changed.emit();
  }

  #isRemoved(node: NodeId): boolean {
    return isRemoved(this.#document.version, node);
  }

  /** Returns true for linked or rostered tabs. A forwarding tab could invent any number of others. */
  #isKnown(node: NodeId): boolean {
    return this.#plane.peers.has(node) || this.#presence.roster.get(node) !== undefined;
  }

  #hearTabs(tabs: readonly TabRecord[], from: NodeId): void {
    for (const tab of tabs) {
      if (tab.publicKey !== null && nodeIdOf(tab.publicKey) !== tab.id) continue;
      if (!this.#presence.hearRecord(tab, from)) continue;
      this.#learnKey(tab);
      this.#lab.peers.lookAtPeer(tab.id);
      this.#save();
    }
    this.links.update();
  }

  #learnKey({ id, publicKey }: TabRecord): void {
    if (publicKey !== null) this.lab?.publicKey(id, publicKey);
  }

  /** Persists and applies a new document version, and broadcasts it if `mustBroadcast` is set. */
  #adopt(version: RoomVersion, mustTell: boolean): void {
    this.#save();
    if (mustTell) this.#plane.spread({ type: 'document', document: version.signed });
    for (const peer of version.document.removed) this.#plane.overlay.peer(peer, false);
    this.links.update();
    this.#presence.followRemovals(version.document.removed);
    this.#followDocument();
    this.#lookAtServer();
    this.#changed.emit();
  }

  #followDocument(): void {
    const { version } = this.#document;
    if (version === null) return;
    const { document } = version;
    this.#trace.telemetry.followRuns(document.runs);
    this.#trace.summaries.followRuns(document.runs);
    this.#trace.follow();
    this.lies.follow(document);
    this.answers.sendPending();
    this.#lab.follow(version);
    if (!document.ended) this.answers.correctResult();
    const isGone = this.#isRemoved(this.self);
    if (this.#isOver || !(isGone || document.ended)) return;
    this.#isOver = true;
    this.#options.onOver(isGone ? 'removed' : 'ended', document.changedAtMs);
  }

  /** Batches link updates, because one overlay step may request several links. */
  #wishesSoon(): void {
    if (this.#wishesAreDue) return;
    this.#wishesAreDue = true;
    this.page.scheduler.soon(() => {
      this.#wishesAreDue = false;
      this.links.update();
    });
  }

  #lookAtServer(): void {
    const { isStopped, isTogether } = standing(this.document, this.#options.mesh.links(), this.links);
    this.#introductions.updateConnection(isStopped, isTogether);
  }

  /** Runs periodically to detect and repair lost messages. */
  #repair(): void {
    this.links.update();
    this.#lookAtServer();
    this.#presence.lookAtPaths();
    this.#antiEntropy.askNeighbour();
    this.#trace.follow();
    // In a large room a summary may have been lost, and an idle cluster sends no new ones.
    if (this.run !== null) this.#trace.repeatSummary();
    this.lies.tellReturned();
    this.answers.sendPending();
    this.lies.refreshCollusion();
    this.#lab.reportReached();
  }

  #save(done = logFailure('The room could not be saved to disk')): void {
    const { version } = this.#document;
    if (version === null || this.#halted) return done(null);
    this.#options.save({ version, tabs: this.#presence.kept(), ...this.#secrets }, done);
  }

  #saveSecrets(changed: Partial<Pick<ToKeep, 'lies' | 'answers'>>, done: Done): void {
    this.#secrets = { ...this.#secrets, ...changed };
    this.#save(done);
  }
}
