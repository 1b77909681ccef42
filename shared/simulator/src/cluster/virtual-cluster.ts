import {
  checkQuorumSizes,
  getProcessNamesForNode,
  type NodeId,
  type Observation,
  type RandomState,
  type RunId,
  seedRandom,
} from '@quorate/protocols/core';
import type {
  BreakpointHit,
  BreakpointWithId,
  EquivocationProof,
  Run,
  Runtime,
  RuntimeOptions,
} from '@quorate/runtime';
import { type AdversarySpec, type FaultWithId, requireSupportedBehaviours } from '@quorate/runtime/faults';
import type { Situation } from '@quorate/runtime/situation';
import type { TraceEvent } from '@quorate/runtime/trace';
import { Scheduler } from '@quorate/runtime/util';
import { Checkpoint } from '../checkpoint.js';
import { InvariantMonitor, type ProcessStep, type SimulationViolation } from '../checks/invariant-monitor.js';
import type { SimulatedProtocol } from '../verification.js';
import { VirtualLinks } from './links.js';
import { VirtualNode, type VirtualNodeOptions } from './node.js';

/** Carries frames between the nodes of a `VirtualCluster`. */
export interface ClusterNetwork {
  send(from: NodeId, to: NodeId, frame: Uint8Array): void;
  /** Returns whether the network itself has cut a link. Absent if it never does. */
  isCut?(from: NodeId, to: NodeId): boolean;
}

/** What a cluster provides to its network. */
export type NetworkContext = {
  readonly scheduler: Scheduler;
  /** Passes a frame to its receiver. Returns false if the receiver is down or its buffer is full. */
  readonly deliver: (from: NodeId, to: NodeId, frame: Uint8Array) => boolean;
  readonly onCutsChange: () => void;
};

export type ClusterListeners = {
  /** Receives the nodes' trace events. Without it, tracing is off. */
  readonly onTrace?: ((events: readonly TraceEvent[]) => void) | undefined;
  /** Called after each step, before the invariants are checked. */
  readonly onStep?: (step: ProcessStep) => void;
  /** Called when a node crashes for any reason other than a failed assertion, which is a violation. */
  readonly onCrash?: (node: NodeId) => void;
  readonly onEvidence?: (node: NodeId, proof: EquivocationProof) => void;
  /** Called with the first violation of each invariant. */
  readonly onViolation?: (violation: SimulationViolation) => void;
};

export type VirtualClusterOptions<Network extends ClusterNetwork> = ClusterListeners & {
  readonly run: RunId;
  readonly protocol: SimulatedProtocol;
  /** The result of `protocol.parseOptions`. */
  readonly protocolOptions: unknown;
  readonly nodes: readonly NodeId[];
  /** The nodes that run a server, by default all. The others are only clients. */
  readonly servers?: readonly NodeId[];
  /** The initial voters. */
  readonly voters: readonly NodeId[];
  /** The nodes' durable state at the start, and who is crashed. Each of `voters` plays the line at its position. */
  readonly situation?: Situation | undefined;
  readonly seed: number;
  readonly createNetwork: (context: NetworkContext) => Network;
  /** Returns the duration of a node's next disk flush, in ms. */
  readonly flushMs: (random: RandomState, node: NodeId) => number;
  /** If true, reads and leases are not checked. */
  readonly allowsStaleReads?: boolean;
  /** If false, nodes are not notified when a link goes up or down. */
  readonly reportsLinks?: boolean;
  /** Adjusts the options of each node, given the defaults. */
  readonly configureNode?: (options: VirtualNodeOptions) => VirtualNodeOptions;
  /** Adjusts the options of a node's runtime each time it starts, given the defaults. */
  readonly configureRuntime?: (options: RuntimeOptions) => RuntimeOptions;
};

/**
 * One run of a protocol on production runtimes, with a virtual network, virtual disks and virtual time. It is
 * synchronous and deterministic. Invariants are checked after every step, and a violation does not stop it.
 *
 * Nodes are down until they are started. Faults, breakpoints, Byzantine behaviour and speed also apply to
 * nodes that start later.
 */
export class VirtualCluster<Network extends ClusterNetwork = ClusterNetwork> {
  readonly scheduler = new Scheduler();
  readonly network: Network;
  /** The random generator for `flushMs`. */
  private readonly diskRandom: RandomState;
  readonly nodes: readonly VirtualNode[];
  readonly monitor: InvariantMonitor;
  readonly options: VirtualClusterOptions<Network>;
  private readonly links: VirtualLinks | null;
  private readonly byId = new Map<NodeId, VirtualNode>();
  private readonly servers: NodeId[];
  private readonly byzantineSpecs = new Map<NodeId, AdversarySpec>();
  private activeFaults: readonly FaultWithId[] = [];
  private activeBreakpoints: readonly BreakpointWithId[] = [];
  private readonly hitBy = new Map<string, NodeId>();
  private readonly diskLosses = new Map<NodeId, number>();
  private playback = { speed: 1, isPaused: false };

  constructor(options: VirtualClusterOptions<Network>) {
    const { nodes, servers = nodes, seed, reportsLinks = true } = options;
    const { scheduler } = this;
    checkQuorumSizes(options.protocol, options.voters.length, options.protocolOptions);
    this.options = options;
    this.servers = [...servers];
    this.diskRandom = seedRandom(seed, 'disk');
    this.monitor = new InvariantMonitor({
      ...options,
      allowsStaleReads: options.allowsStaleReads ?? false,
      nodes: () => this.nodes,
      nowMs: () => scheduler.nowMs,
      onViolation: (violation) => options.onViolation?.(violation),
    });
    const isCut = (from: NodeId, to: NodeId): boolean => this.network.isCut?.(from, to) ?? false;
    this.links = reportsLinks
      ? new VirtualLinks(scheduler, seedRandom(seed, 'links'), () => [...this.byId.values()], isCut)
      : null;
    this.network = options.createNetwork({
      scheduler,
      deliver: (from, to, frame) => this.byId.get(to)?.receive(from, frame) ?? false,
      onCutsChange: () => this.links?.update(),
    });
    this.nodes = nodes.map((id, i) => this.addNode(id, seed * 31 + i));
  }

  /** Returns the node with this id, or throws a `RangeError`. */
  node(id: NodeId): VirtualNode {
    const node = this.byId.get(id);
    if (node === undefined) throw new RangeError(`there is no ${id}`);
    return node;
  }

  /** The first violation of any invariant, or null if there is none. */
  get violation(): SimulationViolation | null {
    return this.monitor.violations[0] ?? null;
  }

  /** The self-declared leader with the highest epoch, or null if there is none. */
  get leader(): VirtualNode | null {
    return this.leaders.at(-1) ?? null;
  }

  /** The nodes that consider themselves leader, by ascending epoch. All but the last are stale. */
  get leaders(): readonly VirtualNode[] {
    const server = this.options.protocol.instances.server.process;
    const seen = this.nodes.flatMap((node) => {
      const state = this.monitor.stateOf(node.id);
      if (state === undefined || !node.up) return [];
      const { leader, epoch } = server.leadershipStatus?.(state) ?? server.observe(state);
      return leader === node.id ? [{ node, epoch }] : [];
    });
    return seen.sort((a, b) => a.epoch - b.epoch).map(({ node }) => node);
  }

  /** Returns a server's visible state, such as its role, after its last step. Null before its first. */
  observed(id: NodeId): Observation | null {
    const state = this.monitor.stateOf(id);
    return state === undefined ? null : this.options.protocol.instances.server.process.observe(state);
  }

  get speed(): number {
    return this.playback.speed;
  }

  get isPaused(): boolean {
    return this.playback.isPaused;
  }

  get faults(): readonly FaultWithId[] {
    return this.activeFaults;
  }

  get byzantineNodes(): ReadonlyMap<NodeId, AdversarySpec> {
    return this.byzantineSpecs;
  }

  /** The breakpoints, each with the node that has hit it, if any. */
  get breakpoints(): readonly (BreakpointWithId & { readonly hitBy: NodeId | null })[] {
    return this.activeBreakpoints.map((entry) => ({ ...entry, hitBy: this.hitBy.get(entry.id) ?? null }));
  }

  /**
   * Runs events until `done` returns true or none is due by `untilMs`. Returns whether `done` did. The time
   * stays at that of the last event.
   */
  runUntil(untilMs: number, done: () => boolean): boolean {
    while (!done()) if (!this.scheduler.runNext(untilMs)) return false;
    return true;
  }

  /** Saves the whole cluster. Call it between events, and `restore` the result to return to this point. */
  checkpoint(): Checkpoint {
    return new Checkpoint(this);
  }

  /** Crashes a node. Its first `survivingWrites` pending writes reach the disk. */
  crash(node: VirtualNode, survivingWrites = 0): void {
    node.crash(survivingWrites);
    this.afterCrash(node.id);
  }

  /** Crashes a node if it is up, and starts it without its data. It keeps its identity and its vote. */
  restartWithEmptyDisk(node: VirtualNode): void {
    if (node.up) this.crash(node);
    this.diskLosses.set(node.id, (this.diskLosses.get(node.id) ?? 0) + 1);
    this.monitor.afterDiskLoss(node.id);
    node.start();
  }

  /** Removes a node permanently, and erases its disk if `isDiskLost` is set. */
  remove(node: VirtualNode, isDiskLost: boolean): void {
    node.removePermanently(isDiskLost);
    this.afterCrash(node.id);
  }

  /** Starts a server on a node that was only a client, so that it can become a voter. */
  addServer(id: NodeId): void {
    const { runtime } = this.node(id);
    if (!this.isServer(id)) this.servers.push(id);
    runtime?.extendRun(this.options.run, getProcessNamesForNode(this.options.protocol, true));
  }

  /** Replaces all link and clock faults. */
  setFaults(faults: readonly FaultWithId[]): void {
    this.activeFaults = faults;
    for (const { runtime } of this.nodes) runtime?.setFaults(this.options.run, faults);
  }

  /**
   * Makes a node Byzantine, or correct again if `spec` is null. Throws a `RangeError` if the protocol does not
   * support the behaviour.
   */
  setByzantine(id: NodeId, spec: AdversarySpec | null): void {
    const { runtime } = this.node(id);
    const { protocol, run } = this.options;
    requireSupportedBehaviours(protocol, spec?.strategies ?? []);
    if (spec === null) this.byzantineSpecs.delete(id);
    else {
      this.byzantineSpecs.set(id, spec);
      this.monitor.markByzantine(id);
    }
    runtime?.setByzantine(run, spec);
  }

  /** Replaces all breakpoints. */
  setBreakpoints(breakpoints: readonly BreakpointWithId[]): void {
    this.activeBreakpoints = breakpoints.map(({ id, breakpoint }) => ({ id, breakpoint }));
    for (const { runtime } of this.nodes) if (runtime !== null) this.applyBreakpoints(runtime);
  }

  /**
   * Sets the speed of all nodes and pauses or resumes them, at the same instant. Resuming removes the
   * breakpoints that were hit or are marked `untilResume`. Throws a `RangeError` unless the speed is above 0.
   */
  setPlayback(speed: number, isPaused: boolean): void {
    if (!(speed > 0 && Number.isFinite(speed))) throw new RangeError(`invalid speed ${speed}`);
    if (this.isPaused && !isPaused)
      this.setBreakpoints(
        this.breakpoints.filter(({ breakpoint, hitBy }) => hitBy === null && breakpoint.untilResume !== true),
      );
    this.playback = { speed, isPaused };
    for (const node of this.nodes) node.setSpeed(speed, isPaused);
  }

  /** Returns whether a node runs a server, as opposed to being only a client. */
  isServer(id: NodeId): boolean {
    return this.servers.includes(id);
  }

  /** Creates a node that is down. `send` replaces the default way of sending its frames. */
  protected addNode(id: NodeId, seed: number, send?: VirtualNodeOptions['send']): VirtualNode {
    const { flushMs, configureNode = (defaults) => defaults } = this.options;
    const node = new VirtualNode(
      configureNode({
        id,
        seed,
        scheduler: this.scheduler,
        flushMs: () => flushMs(this.diskRandom, id),
        send: send ?? ((to, frame) => this.send(id, to, frame)),
        configureRuntime: (defaults) => this.configureRuntime(defaults),
        startRun: (runtime) => this.startRun(runtime),
        onStartOrCrash: () => this.links?.update(),
        onDiskFailure: () => this.afterCrash(id),
        onFailure: (why, cause) =>
          this.monitor.report({ invariant: 'node-assertion', node: id, reason: `${why}: ${cause.stack}` }),
      }),
    );
    this.byId.set(id, node);
    return node;
  }

  /** Sends a frame. Returns false if the receiver does not exist, as with a reply to a forged request. */
  protected send(from: NodeId, to: NodeId, frame: Uint8Array): boolean {
    if (!this.byId.has(to)) return false;
    this.network.send(from, to, frame);
    return true;
  }

  private configureRuntime(defaults: RuntimeOptions): RuntimeOptions {
    const { onTrace = null, onStep, onEvidence, configureRuntime } = this.options;
    const node = defaults.self;
    const membership = { servers: this.servers, participants: null, removed: [] };
    const options: RuntimeOptions = {
      ...defaults,
      onTrace,
      membershipOf: () => membership,
      onStep: (_run, instance, state, event, effects) => {
        const step = { node, instance, state, event, effects };
        onStep?.(step);
        this.monitor.afterStep(step);
      },
      onEvidence: (_run, proof) => {
        onEvidence?.(node, proof);
        this.monitor.afterEvidence(node, proof);
      },
      onBreakpoint: (_run, hit) => this.onBreakpointHit(node, hit),
      onInitialCrash: () => this.crash(this.node(node)),
    };
    return configureRuntime?.(options) ?? options;
  }

  private startRun(runtime: Runtime): Run | undefined {
    const { run, protocol, voters, protocolOptions: options, situation } = this.options;
    const instances = getProcessNamesForNode(protocol, this.isServer(runtime.self));
    const diskLosses = this.diskLosses.get(runtime.self);
    runtime.startRun({ run, protocol, voters, options, instances, situation, diskLosses });
    runtime.setByzantine(run, this.byzantineSpecs.get(runtime.self) ?? null);
    runtime.setFaults(run, this.activeFaults);
    this.applyBreakpoints(runtime);
    return runtime.run(run);
  }

  /**
   * Sets the cluster's breakpoints on a runtime. Those already hit are left out, except for `pause`
   * breakpoints, which may be holding messages until the run resumes.
   */
  private applyBreakpoints(runtime: Runtime): void {
    const active = this.activeBreakpoints.filter(
      ({ id, breakpoint }) => breakpoint.action === 'pause' || !this.hitBy.has(id),
    );
    runtime.setBreakpoints(this.options.run, active);
  }

  private onBreakpointHit(node: NodeId, { id, action }: BreakpointHit): void {
    if (!this.hitBy.has(id)) this.hitBy.set(id, node);
    if (action === 'pause') return this.setPlayback(this.speed, true);
    this.crash(this.node(node));
    this.setBreakpoints(this.activeBreakpoints);
  }

  private afterCrash(node: NodeId): void {
    this.options.onCrash?.(node);
    this.monitor.afterCrash(node);
  }
}
