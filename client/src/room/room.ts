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

/** How often what this tab has heard is compared with a neighbour's, and links that nobody needs are let go. Real ms. */
const digestEveryMs = 5_000;

/**
 * This tab's place in its room. Its parts are made in the constructor, in the order in which they stand on each other; below stands
 * what each hears of the others: links, messages, versions of the document.
 */
export class Room {
  readonly self: NodeId;
  readonly page: PagePort;
  /** The room's runs, faults and rights, signed by the host. */
  readonly #document: SharedDocument;
  /** The messages of the room, over all links there are. */
  readonly #plane: SystemPlane;
  /** The tabs that are here, and the links that this one wishes for. */
  readonly links: RoomLinks;
  /** Each tab's word of itself. */
  readonly #presence: Presence;
  /** Events that nodes tell of themselves. */
  readonly #trace: TraceExchange;
  /** This tab's own node. */
  readonly #lab: LabPlane;
  /** Orders to other tabs, and theirs to this one. */
  readonly #orders: Orders;
  readonly lies: Lies;
  /** What people think, while somebody asks. */
  readonly answers: Answers;
  #secrets: Pick<ToKeep, 'lies' | 'answers'>;
  /** Finds out what was lost on the way. */
  readonly #antiEntropy: AntiEntropy;
  /** Whether this tab does without the signaling server. */
  readonly #introductions: Introductions;
  readonly #unproven: ReturnType<typeof logUnproven>;

  readonly #options: RoomOptions;
  readonly #changed = new Listeners<[]>();
  readonly #flashed = new Listeners<[node: NodeId, serial: number]>();
  /** Called when anything of `info()` or of the document is another. Answers with a function that ends it. */
  readonly onChange = this.#changed.add;
  readonly onFlash = this.#flashed.add;
  /** The run that this tab has chosen to look at; null: it looks at its own, or else at the first. */
  #picked: RunId | null = null;
  /** Linked tabs that can't read what this one sends, since one of the two is older. */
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
        // At once, or a run that starts next would begin with this node shown as crashed.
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
          console.warn(`${from} sent something bad (${plane}, ${code}), which was dropped: ${message}`),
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
    // It may have been closed before it could say that it had answered.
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

  /** Whether this tab may drive the lab: as host, as co-host, or since students may do everything. */
  get mayDrive(): boolean {
    return this.lab !== null && labRefusal(this.#document.version, this.self) === null;
  }

  /** Some tab that is linked, or would be, runs another version of Quorate. */
  get isMixed(): boolean {
    const links = [...this.#options.mesh.links().values()];
    return this.#otherVersions.size > 0 || links.some(({ problem }) => problem === 'other-version');
  }

  /** The run that this tab takes part in; null where none is on, and where this tab is in no group. */
  get run(): RunEntry | null {
    return runOf(this.document, this.self);
  }

  /** The run that this tab looks at, and that its controls act on; null where none is on. */
  get runInView(): RunEntry | null {
    return runInView(this.document, this.self, this.#picked);
  }

  /** From now on this tab looks at this run, while it is on; null: at its own, or else at the first. */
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

  /** Whether a node can take part in a run: its tab is here, and its lab has not crashed. */
  isUp(node: NodeId): boolean {
    const record = this.#presence.roster.get(node);
    return (
      record !== undefined && record.lab !== 'crashed' && this.links.isHere(node) && !this.#isRemoved(node)
    );
  }

  /** The server has told who is here. */
  setMembers(members: readonly Member[]): void {
    this.links.setMembers(members);
    this.#changed.emit();
  }

  setServer(state: RoomInfo['server']): void {
    this.#presence.server = state;
    if (state !== 'online') this.links.serverLost();
    this.#changed.emit();
  }

  /** Changes the room document: host and co-hosts sign by themselves, others ask one of them, where they may. */
  change(change: Change, done: Done): void {
    this.#orders.change(change, done);
  }

  /** Crashes or restarts a node's lab, or has it do something else, where this tab may. */
  order(node: NodeId, action: OrderAction, done: Done): void {
    this.#orders.order(node, action, done);
  }

  flash(serial: number): void {
    this.#plane.spread({ type: 'flash', node: this.self, serial });
    this.#flashed.emit(this.self, serial);
  }

  /** What every wall is to show, where this tab is host or co-host. */
  get walls(): Pick<Presence, 'replay' | 'enlarge'> {
    return this.#presence;
  }

  /** Says goodbye for good: not a crash, but a leave. */
  leave(): void {
    this.#presence.write({ left: true });
    this.#presence.tellOwnRecord();
    this.lab?.crash(leftTheRoom);
    this.#plane.overlay.stop();
    this.#options.mesh.goodbye('leave');
    // A wish for a link would wake it.
    this.#options.mesh.close();
  }

  /** Ends without a word: another tab is this node now, and speaks for it. */
  halt(): void {
    this.#halted = true;
    this.#plane.overlay.stop();
    this.#options.mesh.close();
    this.lab?.crash('another tab has become this node');
  }

  #linkChanged(peer: NodeId, isUp: boolean, hasLeft: boolean): void {
    this.#lab.peers.lookAtPeer(peer);
    if (isUp) {
      // A removed tab learns from this document that it was removed.
      const document = this.#document.version?.signed ?? null;
      this.#plane.send(peer, { type: 'hello', document, tabs: this.#presence.told() });
      // Neighbours tell theirs by themselves; this tab may have none to most of the others.
      if (this.#plane.peers.size === 1) this.#plane.spread({ type: 'wantSummaries' });
      this.links.linkUp(peer);
    } else {
      this.#otherVersions.delete(peer);
      this.#orders.linkLost(peer);
      this.#document.forget(peer);
      this.#trace.linkLost(peer);
      // The roster tells when to forget a tab. This one never sent its record, so it is not there.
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
        // The plane's own.
        return;
      case 'digest':
        return this.#antiEntropy.compare(from, message);
      case 'news':
        this.#hearTabs(this.#presence.acceptable(message.tabs, message.document), from);
        if (message.document !== null) this.#document.offer(from, message.document);
        if (message.wantsBack) this.#antiEntropy.tellNews(from, false);
        break;
      case 'document':
        // This came as news, which reaches all tabs without this one's help.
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

  /** A removed tab that asks for news may have missed the version that says so. */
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

  /** Only known tabs have anything kept of them: a tab that passes on news could make up any number of others. */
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

  /** A version has come into force: keeps it and follows it. `mustTell`: it did not come to all alike. */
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

  /** A step of the overlay may wish for several links; all that comes of it is seen at once. */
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

  /** Looks now and then for what was lost on the way, and repairs it. */
  #repair(): void {
    this.links.update();
    this.#lookAtServer();
    this.#presence.lookAtPaths();
    this.#antiEntropy.askNeighbour();
    this.#trace.follow();
    // In a large room one may have been lost, and a quiet cluster has nothing new to tell.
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
