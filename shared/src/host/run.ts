import {
  type ControlAction,
  clientInstance,
  type Delivery,
  type Effect,
  type InstanceName,
  isDelivery,
  isRecovery,
  liarsTolerated,
  type NodeId,
  nextUint32,
  type RandomState,
  type RequestId,
  seedRandom,
  serverInstance,
} from '../core/index.js';
import type { FaultEntry, LiarSpec } from '../faults/index.js';
import type { Tally } from '../store/index.js';
import { decidedLengthMax, type LossReason, type TraceBody, talliedMax } from '../trace/index.js';
import { type Frame, shortened } from '../wire/index.js';
import type { HostContext } from './context.js';
import { Testimony } from './evidence/testimony.js';
import type { RunImage } from './image/images.js';
import { Instance } from './instance.js';
import type { HeldSnapshot } from './instance-context.js';
import { ClockFaults } from './lab/clock-faults.js';
import { LabClock } from './lab/lab-clock.js';
import { clockBoundOf, reportSpeed } from './lab/speed.js';
import { type LabStep, MilestoneWatch, type StepError, type Until } from './lab/stepping.js';
import { signaturesPerMessageMax, snapshotAbandonedMs } from './limits.js';
import { FaultyLinks, type Touch } from './links/faulty-links.js';
import { LinkWishes } from './links/link-wishes.js';
import { Arrivals, type Arrived, type MessageFrame } from './messages/arrivals.js';
import { Authorisation } from './messages/authorisation.js';
import { Departures } from './messages/departures.js';
import { messageId } from './messages/message-id.js';
import { Signing } from './messages/signing.js';
import { deliveryTold } from './record/delivery-told.js';
import { LastDecided } from './record/last-decided.js';
import { ProposalsTold } from './record/proposals-told.js';
import { WordsTold } from './record/words-told.js';
import { definitionOf, messageIn, type RunSpec } from './run-spec.js';
import { type Parcel, SnapshotExchange } from './snapshots/snapshot-exchange.js';
import { UnderWay } from './under-way.js';
import { type RequestAnswer, UserRequests } from './user-requests.js';

/** One run on one node. Owns the run's instances and handles all traffic between them and the network. */
export class Run {
  /** The node's local clock in this run, used by its processes and their timers. Clock faults apply to it. */
  readonly clock: LabClock;
  readonly spec: RunSpec;
  readonly #context: HostContext;
  readonly #random: RandomState;
  readonly #authorisation: Authorisation;
  readonly #links: FaultyLinks;
  readonly #signing: Signing;
  readonly #departures: Departures;
  readonly #instances = new Map<InstanceName, Instance>();
  readonly #arrivals: Arrivals;
  readonly #snapshots: SnapshotExchange;
  readonly #testimony: Testimony;
  readonly #requests = new UserRequests();
  readonly #decided = new LastDecided();
  readonly #words = new WordsTold();
  readonly #proposals = new ProposalsTold();
  readonly #clockFaults: ClockFaults;
  readonly #wishes = new Map<InstanceName, LinkWishes>();
  readonly #underWay = new UnderWay();
  /** Snapshots that this node is delaying or withholding because it is Byzantine. */
  readonly #keptBack = new Set<Parcel>();
  readonly #peersUp = new Set<NodeId>();
  #milestone: { readonly watch: MilestoneWatch; readonly reached: () => void } | null = null;
  #closed = false;

  constructor(spec: RunSpec, host: HostContext) {
    const context = { ...host, ports: this.#underWay.watch(host.ports) };
    this.spec = spec;
    this.#context = context;
    this.#random = seedRandom(context.seed, spec.run);
    this.#authorisation = new Authorisation(spec, context);
    this.#links = new FaultyLinks(context.self, this.#random);
    this.clock = new LabClock(context.clock, context.clock.nowMs());
    this.#clockFaults = new ClockFaults(context.self, this.clock);
    const { self, room, ports } = context;
    const { run, protocol, voters, options } = spec;
    const partsMax = protocol.signed?.partsMax?.(voters.length, options) ?? signaturesPerMessageMax;
    this.#signing = new Signing({ crypto: ports.crypto, self, room, run, protocol, partsMax });
    this.#departures = new Departures({
      self,
      protocol,
      voters,
      random: this.#random,
      signing: this.#signing,
      schedule: (afterMs, then) => void context.clock.schedule(afterMs, then),
      transmit: (name, to, target, message) => this.#transmit(name, to, target, message),
      overflow: (name, to) => this.#overflow(name, to),
    });
    this.#arrivals = new Arrivals({
      host: context,
      spec,
      authorisation: this.#authorisation,
      links: this.#links,
      signing: this.#signing,
      trace: (name, body) => this.#trace(name, body),
      touched: (name, message, touches) => this.#traceTouches(name, message, touches),
      lost: (name, message, from, to, reason) => this.#lost(name, message, from, to, reason),
      transitMs: (fullMs) => this.#transitMs(fullMs),
      deliver: (name, from, arrived) => context.heed(from, () => this.#deliver(name, from, arrived)),
      snapshotLeft: (name, from) => this.#snapshots.left(name, from),
    });
    this.#snapshots = new SnapshotExchange({
      host: context,
      spec,
      links: this.#links,
      signing: this.#signing,
      instance: (name) => this.#instances.get(name),
      trace: (name, body) => this.#trace(name, body),
      transitMs: (fullMs) => this.#transitMs(fullMs),
      onArrive: (name, from, snapshot) => this.#arrivals.takeSnapshot(name, from, snapshot),
    });
    this.#testimony = new Testimony({
      host: context,
      spec,
      links: this.#links,
      club: () => this.#departures.club,
      trace: (body) => this.#trace(serverInstance, body),
      transitMs: (fullMs) => this.#transitMs(fullMs),
    });
    for (const name of spec.instances) this.#add(name);
  }

  /** Opens every instance's disk area and calls `ready` once all instances have started. */
  start(ready: () => void): void {
    this.#open([...this.#instances.values()], ready);
  }

  /**
   * Starts any of the named instances that this node does not run yet, for example when a tab becomes a voter
   * during a run.
   */
  extend(names: readonly InstanceName[]): void {
    const missing = names.filter((name) => !this.#instances.has(name));
    this.#open(
      missing.map((name) => this.#add(name)),
      () => undefined,
    );
  }

  #open(instances: readonly Instance[], ready: () => void): void {
    let waiting = instances.length;
    for (const instance of instances) {
      instance.start(() => {
        reportSpeed(this, this.#context.clock);
        for (const peer of this.#peersUp) {
          if (!this.#links.separates(peer)) instance.dispatch({ type: 'peerUp', peer });
        }
        waiting -= 1;
        if (waiting === 0) ready();
      });
    }
  }

  /** Stops the run. Pending requests fail with `stopped`. */
  close(): void {
    this.#closed = true;
    this.#departures.close();
    this.#snapshots.close();
    this.#testimony.close();
    this.#arrivals.close();
    for (const instance of this.#instances.values()) instance.close();
    for (const wishes of this.#wishes.values()) wishes.close();
    this.#requests.close();
  }

  /**
   * Takes a checkpoint of the run, which must be paused. Returns null while I/O is pending, in which case the
   * caller should retry shortly.
   */
  image(): RunImage | null {
    const wishes = [...this.#wishes.values()];
    if (!this.#underWay.isNone || !wishes.every(({ areAnswered }) => areAnswered)) return null;
    const { run, protocol, voters, options } = this.spec;
    return {
      run,
      protocol: protocol.name,
      voters,
      options,
      random: this.#random,
      clock: this.clock.image(this.#context.clock),
      faults: this.#links.image(),
      clockFaults: this.#clockFaults.image(),
      peersUp: [...this.#peersUp],
      instances: [...this.#instances].map(
        ([name, instance]) => [name, instance.image(), this.#wishes.get(name)?.image() ?? []] as const,
      ),
      arrivals: this.#arrivals.image(),
      snapshots: this.#snapshots.image(),
      keptBack: [...this.#keptBack],
      testimony: this.#testimony.image(),
      requests: this.#requests.image(),
      decided: this.#decided.image(),
      words: this.#words.image(),
      proposals: this.#proposals.image(),
    };
  }

  /** Resumes from a checkpoint instead of calling `start`. */
  restore(image: RunImage): void {
    Object.assign(this.#random, image.random);
    this.clock.restore(image.clock, this.#context.clock);
    this.#links.restore(image.faults);
    this.#clockFaults.restore(image.clockFaults);
    for (const peer of image.peersUp) this.#peersUp.add(peer);
    this.#requests.restore(image.requests);
    for (const [name, instance, wishes] of image.instances) {
      this.#wishes.get(name)?.restore(wishes);
      this.#instances.get(name)?.restore(instance);
    }
    this.#arrivals.restore(image.arrivals);
    this.#snapshots.restore(image.snapshots);
    for (const { name, to, announcement, snapshot } of image.keptBack)
      this.#snapshots.send(name, to, announcement, snapshot);
    this.#testimony.restore(image.testimony);
    this.#decided.restore(image.decided);
    this.#words.restore(image.words);
    this.#proposals.restore(image.proposals);
  }

  instance(name: InstanceName): Instance | undefined {
    return this.#instances.get(name);
  }

  instances(): ReadonlyMap<InstanceName, Instance> {
    return this.#instances;
  }

  /** The latest commands that this incarnation has seen committed, newest last. */
  get decided(): readonly string[] {
    return this.#decided.words();
  }

  /**
   * The most common values among each sender's latest broadcast, with their counts. Empty if this node has no
   * store.
   */
  get tally(): Tally {
    const said = this.#instances.get(serverInstance)?.tally() ?? [];
    return said.slice(0, talliedMax).map(([word, count]) => [shortened(word, decidedLengthMax), count]);
  }

  faultCounts(): { readonly [fault: string]: number } {
    return this.#links.counts();
  }

  /**
   * Submits a local user's request to the client `Process`, or to the server if the protocol has no client.
   */
  request(
    kind: 'propose' | 'read',
    operation: Uint8Array,
    done: (answer: RequestAnswer) => void,
  ): RequestId | null {
    return this.#requests.ask(this.#asked(), done, (asked, request) =>
      asked.request({ type: kind, request, operation }),
    );
  }

  /** Submits an administrator's request to the client `Process`. A successful result is empty. */
  control(action: ControlAction, done: (answer: RequestAnswer) => void): RequestId | null {
    if (!this.spec.protocol.voters.canChange) {
      done({ ok: false, error: 'unsupported' });
      return null;
    }
    return this.#requests.ask(this.#asked(), done, (asked, request) =>
      asked.request({ type: 'control', request, action }),
    );
  }

  /** Attaches `done` to a request that was pending in the checkpoint from which this run was restored. */
  hear(request: RequestId, done: (answer: RequestAnswer) => void): void {
    this.#requests.hear(request, done);
  }

  #asked(): Instance | undefined {
    return this.#instances.get(clientInstance) ?? this.#instances.get(serverInstance);
  }

  /** Returns the ids of the messages that `step` can deliver or drop next. */
  waitingMessages(): readonly string[] {
    return this.#arrivals.next();
  }

  /**
   * Delivers or drops one message, or fires one timer, regardless of its due time. Returns null on success.
   */
  step(step: LabStep): StepError | null {
    if (step.kind === 'fire') {
      return this.#instances.get(step.instance)?.fireTimer(step.timer) === true ? null : 'nothing-waits';
    }
    return this.#arrivals.settle(step.message, step.kind === 'lose');
  }

  /** Calls `reached` once when this node's server reaches the milestone. Passing null cancels the watch. */
  watchFor(until: Until | null, reached: () => void): void {
    const server = this.#instances.get(serverInstance);
    this.#milestone = null;
    if (until === null || server === undefined) return;
    const watch = new MilestoneWatch(until, this.#context.self, server.observe(), this.spec.protocol);
    this.#milestone = { watch, reached };
  }

  /**
   * Emits the unsigned claims received from other nodes, and the text of new entries and proposals, to the
   * trace.
   */
  tellNews(): void {
    this.#testimony.tell();
    const words = this.#words.news();
    if (words !== null) this.#trace(serverInstance, words);
    for (const proposed of this.#proposals.news()) this.#trace(serverInstance, proposed);
  }

  #stepped(name: InstanceName, effects: readonly Effect<unknown>[]): void {
    if (this.#milestone === null || name !== serverInstance) return;
    const [{ watch, reached }, server] = [this.#milestone, this.#instances.get(name)];
    if (server === undefined || !watch.isReached(server.observe(), effects)) return;
    this.#milestone = null;
    reached();
  }

  lie(spec: LiarSpec | null): void {
    this.#departures.lie(spec);
  }

  setFaults(entries: readonly FaultEntry[]): void {
    const before = new Map([...this.#peersUp].map((peer) => [peer, this.#links.separates(peer)]));
    const cutBefore = this.#cutLinks();
    this.#links.replace(entries);
    const links = this.#cutLinks();
    if (this.#instances.has(serverInstance) && links.join() !== cutBefore.join())
      this.#trace(serverInstance, { type: 'cuts', links });
    this.#clockFaults.replace(entries);
    this.#arrivals.cut();
    this.#snapshots.cut();
    for (const [peer, wasCut] of before) {
      const isCut = this.#links.separates(peer);
      if (isCut !== wasCut) this.#tellPeer(peer, !isCut);
    }
  }

  #cutLinks(): readonly (readonly [NodeId, NodeId])[] {
    const { voters } = this.spec;
    return voters.flatMap((from) =>
      voters.filter((to) => to !== from && this.#links.isCut(from, to)).map((to) => [from, to] as const),
    );
  }

  peer(peer: NodeId, up: boolean): void {
    if (up) this.#peersUp.add(peer);
    else {
      this.#peersUp.delete(peer);
      this.#snapshots.peerDown(peer);
    }
    if (!this.#links.separates(peer)) this.#tellPeer(peer, up);
  }

  /**
   * Reports that the node resumed or changed speed, which ends a leader's lease. A clock that an injected fault has slowed beyond the protocol's
   * drift bound is exempt: its lease is already unsafe, and a class must be able to pause and discuss the stale read before it happens.
   */
  paceChanged(): void {
    if (!this.#clockFaults.isSlowerThan(clockBoundOf(this.spec))) this.clockJumped(0);
  }

  clockJumped(byMs: number): void {
    for (const instance of this.#instances.values()) instance.dispatch({ type: 'clockJumped', byMs });
  }

  /**
   * Handles a decoded frame of this run. `bytes` is its encoded form. Propagates errors from the protocol's
   * `parseMessage`.
   */
  receive(from: NodeId, frame: Frame, bytes: Uint8Array): void {
    if (!this.#authorisation.permitsFrame(from, frame)) {
      if (frame.kind === 'message')
        this.#lost(frame.to, messageId(from, frame), from, this.#context.self, 'unauthorised');
      return;
    }
    if (frame.kind === 'snapshotChunk' || frame.kind === 'snapshotAck')
      return this.#snapshots.receive(from, frame, bytes.length);
    if (frame.kind !== 'message') return this.#testimony.receive(from, frame, bytes.length);
    if (this.#instances.get(frame.to)?.running === true) this.#arrivals.take(from, frame, bytes);
    else this.#lost(frame.to, messageId(from, frame), from, this.#context.self, 'no-instance');
  }

  #wishesOf(name: InstanceName): LinkWishes {
    const { network } = this.#context.ports;
    const wishes = new LinkWishes(network, `${this.spec.run}/${name}`, (peer, up) => {
      // The `Process` sees a link that is partitioned in both directions as down.
      if (up && !this.#links.separates(peer)) return;
      this.#instances.get(name)?.dispatch({ type: 'connectFailed', peer });
    });
    this.#wishes.set(name, wishes);
    return wishes;
  }

  #add(name: InstanceName): Instance {
    const context = this.#context;
    const { protocol } = this.spec;
    const { process } = definitionOf(protocol, name);
    const bearsLiars = this.spec.protocol.bears.liars !== undefined;
    const wishes = this.#wishesOf(name);
    const instance: Instance = new Instance(process, {
      self: context.self,
      run: this.spec.run,
      name,
      voters: this.spec.voters,
      options: this.spec.options,
      seed: nextUint32(this.#random),
      clock: context.clock,
      ownClock: this.clock,
      disk: context.ports.disk,
      provesSnapshots: this.spec.protocol.signed?.provesSnapshots ?? false,
      tracing: context.tracing,
      trace: (body) => this.#trace(name, body),
      committed: (entries) => this.#decided.commit(entries),
      entryIn: name === serverInstance ? (protocol.entryIn ?? null) : null,
      written: (entries) => this.#words.add(entries),
      writes: (ops) => {
        if (name === serverInstance) this.#proposals.add(protocol.proposalsIn?.(ops) ?? []);
      },
      send: (to, target, message) => this.#send(name, to, target, message),
      overflow: (to) => this.#overflow(name, to),
      sendSnapshot: (to, message, snapshot) => this.#sendSnapshot(name, to, message, snapshot),
      connect: (peer, wanted) => {
        if (wanted) wishes.connect(peer);
        else wishes.disconnect(peer);
      },
      answer: (request, answer) => this.#requests.answer(request, answer),
      notify: (notice) => context.onNotify(this.spec.run, notice),
      expiry: {
        isLeaderBelieved: !bearsLiars,
        claimsNeeded: bearsLiars ? liarsTolerated(this.spec.voters.length) + 1 : 1,
        claim: (operation, done) => this.request('propose', operation, ({ ok }) => done(ok)),
        hear: (request, done) => this.hear(request, ({ ok }) => done(ok)),
      },
      isRemoved: (node) => this.#authorisation.isRemoved(node),
      indicate: (output) => this.#indicate(name, output),
      onStep:
        context.onStep === null
          ? null
          : (state, event, effects) => context.onStep?.(this.spec.run, name, state, event, effects),
      stepped: (effects) => this.#stepped(name, effects),
      fail: context.fail,
      noticeSleep: context.noticeSleep,
      recordInputs: context.recordInputs,
      decode: (frame) => messageIn(protocol, name, frame),
    });
    this.#instances.set(name, instance);
    this.#arrivals.open(name);
    return instance;
  }

  #trace(instance: InstanceName, body: TraceBody): void {
    const { run, protocol } = this.spec;
    const proves = body.type === 'note' && protocol.rules.provingNotes?.includes(body.code) === true;
    this.#context.trace(run, instance, proves ? { ...body, proves } : body);
  }

  #tellPeer(peer: NodeId, up: boolean): void {
    for (const [name, instance] of this.#instances) {
      this.#trace(name, { type: 'peer', peer, up });
      instance.dispatch({ type: up ? 'peerUp' : 'peerDown', peer });
    }
  }

  /**
   * Passes an instance's output to the instances that use it, or to the runtime's owner if there are none.
   */
  #indicate(name: InstanceName, output: unknown): void {
    const { run, protocol } = this.spec;
    if (this.#context.tracing) this.#traceDeliveries(name, output);
    let isHeard = false;
    for (const [above, instance] of this.#instances) {
      const read = protocol.instances[above]?.uses?.[name];
      if (read === undefined) continue;
      isHeard = true;
      instance.hear(read(output, name));
    }
    if (!isHeard) this.#context.onIndicate(run, name, output);
  }

  #traceDeliveries(name: InstanceName, output: unknown): void {
    const tell = (delivery: Delivery, isRecovered: boolean): void => {
      this.#trace(name, deliveryTold(delivery, isRecovered));
      this.#decided.deliver(delivery);
    };
    if (isDelivery(output)) tell(output, false);
    else if (isRecovery(output)) for (const delivery of output.deliveries) tell(delivery, true);
  }

  #send(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    if (to === this.#context.self) {
      this.#instances.get(target)?.hear({ type: 'deliver', from: to, message });
      return;
    }
    this.#departures.send(name, to, target, message);
  }

  /**
   * Sends a snapshot. A Byzantine node may withhold it, in which case its `Process` sees a failed transfer.
   */
  #sendSnapshot(name: InstanceName, to: NodeId, message: unknown, snapshot: HeldSnapshot): void {
    const isHonest = this.#departures.club.length === 0 || name !== serverInstance;
    if (isHonest) return this.#snapshots.send(name, to, message, snapshot);
    const handed = this.#departures.hand(name, to, message);
    const parcel = { name, to, announcement: message, snapshot };
    this.#keptBack.add(parcel);
    this.#context.clock.schedule(handed?.afterMs ?? snapshotAbandonedMs, () => {
      this.#keptBack.delete(parcel);
      if (this.#closed) return;
      if (handed === null) this.#instances.get(name)?.dispatch({ type: 'snapshotSent', to, ok: false });
      else this.#snapshots.send(name, to, handed.message, snapshot);
    });
  }

  #transmit(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    const { self, recorder } = this.#context;
    const frame: MessageFrame = {
      kind: 'message',
      run: this.spec.run,
      from: name,
      to: target,
      message: recorder.nextMessage(),
      life: this.#context.life,
      clock: recorder.tick(),
      body: message,
    };
    const bytes = this.#context.encode(frame);
    const id = messageId(self, frame);
    if (this.#context.tracing) {
      const info = this.spec.protocol.describe(message);
      this.#trace(name, { type: 'sent', message: id, to, info, bytes: bytes.length });
    }
    const { copies, touched, lostTo } = this.#links.depart(to);
    this.#traceTouches(name, id, touched);
    if (lostTo === 'cut' || lostTo === 'drop') return this.#lost(name, id, self, to, lostTo);
    for (let copy = 0; copy < copies; copy++) {
      if (!this.#context.ports.network.send(to, bytes, 'protocol')) this.#lost(name, id, self, to, 'no-link');
    }
  }

  /** Traces the loss of a message that overflowed an outgoing queue before it was given an id. */
  #overflow(name: InstanceName, to: NodeId): void {
    const { self, life, recorder } = this.#context;
    this.#lost(name, messageId(self, { life, message: recorder.nextMessage() }), self, to, 'overflow');
  }

  #lost(name: InstanceName, message: string, from: NodeId, to: NodeId, reason: LossReason): void {
    this.#trace(name, { type: 'lost', message, from, to, reason });
  }

  #traceTouches(name: InstanceName, message: string, touches: readonly Touch[]): void {
    for (const { by, fault } of touches) this.#trace(name, { type: 'touched', message, by, fault });
  }

  /** Returns the transit time that slow motion adds to a message, in cluster ms. Zero at normal speed. */
  #transitMs(fullMs: number): number {
    return fullMs * Math.max(0, 1 - this.#context.clock.pace);
  }

  #deliver(name: InstanceName, from: NodeId, arrived: Arrived): void {
    const { message } = arrived;
    if (name === serverInstance) this.#testimony.heard(from, message);
    if (arrived.snapshot !== null)
      return this.#instances.get(name)?.deliverSnapshot(from, message, arrived.snapshot);
    if (this.#context.tracing) {
      this.#trace(name, {
        type: 'delivered',
        message: arrived.id,
        from,
        info: this.spec.protocol.describe(message),
      });
    }
    if (name === serverInstance) this.#departures.heard(message);
    this.#instances.get(name)?.dispatch({ type: 'deliver', from, message }, arrived.frame);
  }
}

export type CreateRun = (spec: RunSpec, context: HostContext) => Run;

export const createRun: CreateRun = (spec, context) => new Run(spec, context);
