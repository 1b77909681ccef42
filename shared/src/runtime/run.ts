import {
  byzantineFaultsTolerated,
  type InstanceName,
  type NodeId,
  nextUint32,
  type RandomState,
  seedRandom,
  serverInstanceName,
} from '../core/index.js';
import type { ByzantineSpec, FaultWithId } from '../faults/index.js';
import type { ChatValueCounts } from '../store/index.js';
import { maxChatValueCounts, maxCommandTextLength } from '../trace/index.js';
import { type Frame, truncateText } from '../wire/index.js';
import { BreakpointTable } from './breakpoints/breakpoint-table.js';
import type { RuntimeContext } from './context.js';
import { EquivocationDetector } from './evidence/equivocation-detector.js';
import { Instance } from './instance.js';
import type { LocalSnapshot } from './instance-context.js';
import { maxSignaturesPerMessage, snapshotAbandonTimeoutMs } from './limits.js';
import { ConnectionRequests } from './links/connection-requests.js';
import { FaultyLinks } from './links/faulty-links.js';
import { SenderAuthorisation } from './messages/authorisation.js';
import { type InboundItem, InboundPipeline } from './messages/inbound.js';
import { formatMessageId } from './messages/message-id.js';
import { MessageSigner } from './messages/message-signer.js';
import { OutboundPipeline } from './messages/outbound.js';
import { Transmitter } from './messages/transmitter.js';
import { RunTracer } from './record/run-tracer.js';
import type { RunServices } from './run-services.js';
import { getProcessDefinition, type RunSpec } from './run-spec.js';
import { SnapshotExchange } from './snapshots/snapshot-exchange.js';
import { ClockFaults } from './time/clock-faults.js';
import { ClusterClock } from './time/cluster-clock.js';
import { getClockDriftBound, notifyProtocolOfClockSpeed } from './time/speed.js';
import type { ManualStep, ManualStepError } from './time/stepping.js';
import { UserRequests } from './user-requests.js';

/** One execution of a protocol on one node. Owns its processes and connects them to the network. */
export class Run {
  /** The node's local clock in this run, used by its processes and their timers. Clock faults apply to it. */
  readonly clock: ClusterClock;
  readonly spec: RunSpec;
  readonly breakpoints: BreakpointTable;
  readonly requests: UserRequests;
  private readonly context: RuntimeContext;
  private readonly tracer: RunTracer;
  private readonly random: RandomState;
  private readonly authorisation: SenderAuthorisation;
  private readonly links: FaultyLinks;
  private readonly signing: MessageSigner;
  private readonly transmitter: Transmitter;
  private readonly outbound: OutboundPipeline;
  private readonly instancesByName = new Map<InstanceName, Instance>();
  private readonly inbound: InboundPipeline;
  private readonly snapshots: SnapshotExchange;
  private readonly equivocationDetector: EquivocationDetector;
  private readonly clockFaults: ClockFaults;
  private readonly connectionRequests = new Map<InstanceName, ConnectionRequests>();
  private readonly peersUp = new Set<NodeId>();
  private closed = false;

  constructor(spec: RunSpec, context: RuntimeContext) {
    this.spec = spec;
    this.context = context;
    this.random = seedRandom(context.seed, spec.run);
    this.authorisation = new SenderAuthorisation(spec, context);
    this.links = new FaultyLinks(context.self, this.random);
    this.clock = new ClusterClock(context.clock, context.clock.nowMs());
    this.clockFaults = new ClockFaults(context.self, this.clock);
    const { self, room, ports } = context;
    const { run, protocol, voters, options } = spec;
    const maxParts = protocol.signed?.maxStatements?.(voters.length, options) ?? maxSignaturesPerMessage;
    this.signing = new MessageSigner({ crypto: ports.crypto, self, room, run, protocol, maxParts });
    this.tracer = new RunTracer(spec, context);
    const { trace, lost, onFaultHits } = this.tracer;
    const transitMs = (fullMs: number): number => fullMs * Math.max(0, 1 - context.clock.speed);
    const shared: RunServices = {
      runtime: context,
      spec,
      links: this.links,
      signing: this.signing,
      trace,
      lost,
      onFaultHits,
      transitMs,
    };
    this.transmitter = new Transmitter(shared);
    this.outbound = new OutboundPipeline({
      self,
      protocol,
      voters,
      random: this.random,
      signing: this.signing,
      schedule: (afterMs, then) => void context.clock.schedule(afterMs, then),
      transmit: (name, to, target, message) => this.transmitter.transmit(name, to, target, message),
      overflow: (name, to) => this.transmitter.traceOverflow(name, to),
    });
    this.inbound = new InboundPipeline({
      ...shared,
      authorisation: this.authorisation,
      deliver: (name, from, arrived) => context.runForPeer(from, () => this.deliver(name, from, arrived)),
      onSnapshotDequeued: (name, from) => this.snapshots.onDequeued(name, from),
    });
    this.snapshots = new SnapshotExchange({
      ...shared,
      instance: (name) => this.instancesByName.get(name),
      onArrive: (name, from, snapshot) => this.inbound.receiveSnapshot(name, from, snapshot),
    });
    this.equivocationDetector = new EquivocationDetector({
      ...shared,
      colluders: () => this.outbound.colluders,
    });
    this.breakpoints = this.createBreakpoints();
    this.requests = new UserRequests(this.instancesByName, protocol.voters.canChange);
    for (const name of spec.instances) this.add(name);
  }

  private createBreakpoints(): BreakpointTable {
    return new BreakpointTable({
      self: this.context.self,
      protocol: this.spec.protocol,
      server: () => this.instancesByName.get(serverInstanceName),
      send: ({ to, target, message }) => this.outbound.send(serverInstanceName, to, target, message),
      overflow: (to) => this.transmitter.traceOverflow(serverInstanceName, to),
      onMatch: (breakpoint) => this.tracer.trace(serverInstanceName, { type: 'breakpoint', breakpoint }),
      stop: (hit) => this.context.stopAtBreakpoint(this.spec.run, hit),
    });
  }

  /** Loads each process's data from disk and calls `ready` once all processes have started. */
  start(ready: () => void): void {
    this.open([...this.instancesByName.values()], ready);
  }

  /**
   * Starts any of the named instances that this node does not run yet, for example when a tab becomes a voter
   * during a run.
   */
  extend(names: readonly InstanceName[]): void {
    const missing = names.filter((name) => !this.instancesByName.has(name));
    this.open(
      missing.map((name) => this.add(name)),
      () => undefined,
    );
  }

  private open(instances: readonly Instance[], ready: () => void): void {
    for (const instance of instances) {
      instance.start(() => {
        notifyProtocolOfClockSpeed(this, this.context.clock);
        for (const peer of this.peersUp) {
          if (!this.links.isPartitionedFrom(peer)) instance.dispatch({ type: 'peerUp', peer });
        }
        if (instances.every(({ running }) => running)) ready();
      });
    }
  }

  /** Stops the run. Pending requests fail with `stopped`. */
  close(): void {
    this.closed = true;
    this.outbound.close();
    this.snapshots.close();
    this.equivocationDetector.close();
    this.inbound.close();
    for (const instance of this.instancesByName.values()) instance.close();
    for (const connectionRequests of this.connectionRequests.values()) connectionRequests.close();
    this.requests.close();
  }

  instance(name: InstanceName): Instance | undefined {
    return this.instancesByName.get(name);
  }

  instances(): ReadonlyMap<InstanceName, Instance> {
    return this.instancesByName;
  }

  /** The latest commands that this node has seen committed since it started, newest last. */
  get recentCommands(): readonly string[] {
    return this.tracer.recent.texts();
  }

  /** Counts the clients by their latest chat message, for the most common messages only. */
  get tally(): ChatValueCounts {
    const counts = this.instancesByName.get(serverInstanceName)?.store.tally() ?? [];
    return counts
      .slice(0, maxChatValueCounts)
      .map(([value, count]) => [truncateText(value, maxCommandTextLength), count]);
  }

  faultCounts(): { readonly [fault: string]: number } {
    return this.links.counts();
  }

  /** Returns the ids of the queued messages that the `step` method can deliver or drop next. */
  waitingMessages(): readonly string[] {
    return this.inbound.nextMessageIds();
  }

  /**
   * Handles one waiting message, or fires one timer, regardless of its due time. Returns null on success.
   */
  step(step: ManualStep): ManualStepError | null {
    if (step.kind === 'fire') {
      if (step.instance === serverInstanceName) this.breakpoints.releaseTimer(step.timer);
      return this.instancesByName.get(step.instance)?.fireTimer(step.timer) === true ? null : 'not-pending';
    }
    if (step.kind === 'delay') return this.inbound.postpone(step.message);
    return this.inbound.deliverOrDrop(step.message, step.kind);
  }

  /** Writes buffered diagnostic data, such as the text of recent commands, to the trace. */
  flushReports(): void {
    this.equivocationDetector.flushClaims();
    this.tracer.flush();
  }

  setByzantine(spec: ByzantineSpec | null): void {
    this.outbound.setByzantine(spec);
  }

  setFaults(entries: readonly FaultWithId[]): void {
    const before = new Map([...this.peersUp].map((peer) => [peer, this.links.isPartitionedFrom(peer)]));
    const { voters } = this.spec;
    const cutBefore = this.links.cutsAmong(voters);
    this.links.replace(entries);
    if (this.instancesByName.has(serverInstanceName))
      this.tracer.traceCuts(cutBefore, this.links.cutsAmong(voters));
    this.clockFaults.replace(entries);
    this.inbound.dropCutMessages();
    this.snapshots.dropCutFrames();
    for (const [peer, wasCut] of before) {
      const isCut = this.links.isPartitionedFrom(peer);
      if (isCut !== wasCut) this.notifyPeerChange(peer, !isCut);
    }
  }

  peer(peer: NodeId, up: boolean): void {
    if (up) this.peersUp.add(peer);
    else {
      this.peersUp.delete(peer);
      this.snapshots.peerDown(peer);
    }
    if (!this.links.isPartitionedFrom(peer)) this.notifyPeerChange(peer, up);
  }

  /**
   * Notifies the processes that the cluster resumed or changed speed, which ends a leader's lease. Does
   * nothing if an injected fault has made the clock too slow for leases to be safe. Otherwise pausing would
   * prevent the stale read that the fault is meant to demonstrate.
   */
  speedChanged(): void {
    if (!this.clockFaults.isSlowerThan(getClockDriftBound(this.spec))) this.clockJumped(0);
  }

  clockJumped(byMs: number): void {
    for (const instance of this.instancesByName.values()) instance.dispatch({ type: 'clockJumped', byMs });
  }

  /**
   * Handles a decoded frame of this run. `bytes` is its encoded size. Propagates errors from the protocol's
   * `parseMessage`.
   */
  receive(from: NodeId, frame: Frame, bytes: number): void {
    if (!this.authorisation.permitsFrame(from, frame)) {
      if (frame.kind === 'message')
        this.tracer.lost(frame.to, formatMessageId(from, frame), from, this.context.self, 'unauthorised');
      return;
    }
    if (frame.kind === 'snapshotChunk' || frame.kind === 'snapshotAck')
      return this.snapshots.receive(from, frame, bytes);
    if (frame.kind !== 'message') return this.equivocationDetector.receive(from, frame, bytes);
    if (this.instancesByName.get(frame.to)?.running === true) this.inbound.receiveMessage(from, frame, bytes);
    else this.tracer.lost(frame.to, formatMessageId(from, frame), from, this.context.self, 'no-instance');
  }

  private createConnectionRequests(name: InstanceName): ConnectionRequests {
    const { network } = this.context.ports;
    const connectionRequests = new ConnectionRequests(network, `${this.spec.run}/${name}`, (peer, up) => {
      // The `Process` sees a link that is partitioned in both directions as down.
      if (up && !this.links.isPartitionedFrom(peer)) return;
      this.instancesByName.get(name)?.dispatch({ type: 'connectFailed', peer });
    });
    this.connectionRequests.set(name, connectionRequests);
    return connectionRequests;
  }

  private add(name: InstanceName): Instance {
    const context = this.context;
    const { protocol } = this.spec;
    const { process } = getProcessDefinition(protocol, name);
    const toleratesByzantine = this.spec.protocol.faultModel.maxByzantineNodes !== undefined;
    const connectionRequests = this.createConnectionRequests(name);
    const instance: Instance = new Instance(process, {
      self: context.self,
      run: this.spec.run,
      name,
      voters: this.spec.voters,
      options: this.spec.options,
      seed: nextUint32(this.random),
      clock: context.clock,
      localClock: this.clock,
      disk: context.ports.disk,
      usesSnapshotDigests: this.spec.protocol.signed?.provesSnapshots ?? false,
      ...this.tracer.hooksFor(name),
      send: (to, target, message) => this.send(name, to, target, message),
      overflow: (to) => this.transmitter.traceOverflow(name, to),
      sendSnapshot: (to, message, snapshot) => this.sendSnapshot(name, to, message, snapshot),
      connect: (peer, wanted) => {
        if (wanted) connectionRequests.connect(peer);
        else connectionRequests.disconnect(peer);
      },
      answer: (request, answer) => this.requests.answer(request, answer),
      notify: (notice) => context.onNotify(this.spec.run, notice),
      expiry: {
        trustsLeader: !toleratesByzantine,
        claimsNeeded: toleratesByzantine ? byzantineFaultsTolerated(this.spec.voters.length) + 1 : 1,
        claim: (operation, done) => this.requests.request('propose', operation, ({ ok }) => done(ok)),
      },
      isRemoved: (node) => this.authorisation.isRemoved(node),
      indicate: (output) => this.indicate(name, output),
      onStep:
        context.onStep === null
          ? null
          : (state, event, effects) => context.onStep?.(this.spec.run, name, state, event, effects),
      stepped: (event, effects) => {
        if (name === serverInstanceName) this.breakpoints.afterStep(event, effects);
      },
      holdTimer: (timer, ms) => name === serverInstanceName && this.breakpoints.holdTimer(timer, ms),
      fail: context.fail,
      detectSleep: context.detectSleep,
    });
    this.instancesByName.set(name, instance);
    this.inbound.open(name);
    return instance;
  }

  private notifyPeerChange(peer: NodeId, up: boolean): void {
    for (const [name, instance] of this.instancesByName) {
      this.tracer.trace(name, { type: 'peer', peer, up });
      instance.dispatch({ type: up ? 'peerUp' : 'peerDown', peer });
    }
  }

  /** Passes a process's output to the processes layered on it, or to `onIndicate` if there are none. */
  private indicate(name: InstanceName, output: unknown): void {
    const { run, protocol } = this.spec;
    if (this.context.tracing) this.tracer.traceDeliveries(name, output);
    let isConsumed = false;
    for (const [above, instance] of this.instancesByName) {
      const read = protocol.instances[above]?.uses?.[name];
      if (read === undefined) continue;
      isConsumed = true;
      instance.dispatchLocal(read(output, name));
    }
    if (!isConsumed) this.context.onIndicate(run, name, output);
  }

  private send(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    if (to === this.context.self) {
      this.instancesByName.get(target)?.dispatchLocal({ type: 'deliver', from: to, message });
      return;
    }
    if (name === serverInstanceName && this.breakpoints.holdMessage({ to, target, message })) return;
    this.outbound.send(name, to, target, message);
  }

  /**
   * Sends a snapshot. A Byzantine node may withhold it, in which case its `Process` sees a failed transfer.
   */
  private sendSnapshot(name: InstanceName, to: NodeId, message: unknown, snapshot: LocalSnapshot): void {
    const isCorrect = this.outbound.colluders.length === 0 || name !== serverInstanceName;
    if (isCorrect) return this.snapshots.send(name, to, message, snapshot);
    const outgoing = this.outbound.mutateAnnouncement(name, to, message);
    this.context.clock.schedule(outgoing?.afterMs ?? snapshotAbandonTimeoutMs, () => {
      if (this.closed) return;
      if (outgoing === null)
        this.instancesByName.get(name)?.dispatch({ type: 'snapshotSent', to, ok: false });
      else this.snapshots.send(name, to, outgoing.message, snapshot);
    });
  }

  private deliver(name: InstanceName, from: NodeId, arrived: InboundItem): void {
    const { message } = arrived;
    if (name === serverInstanceName) this.equivocationDetector.observe(from, message);
    if (arrived.snapshot !== null)
      return this.instancesByName.get(name)?.deliverSnapshot(from, message, arrived.snapshot);
    if (this.context.tracing) {
      this.tracer.trace(name, {
        type: 'delivered',
        message: arrived.id,
        from,
        info: this.spec.protocol.describe(message),
      });
    }
    if (name === serverInstanceName) this.outbound.observe(message);
    this.instancesByName.get(name)?.dispatch({ type: 'deliver', from, message });
  }
}

export type CreateRun = (spec: RunSpec, context: RuntimeContext) => Run;

export const createRun: CreateRun = (spec, context) => new Run(spec, context);
