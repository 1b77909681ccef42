import {
  type AnyProtocol,
  type ClientNotification,
  type Effect,
  type InvariantChecker,
  type NodeId,
  nextFloat,
  nextInt,
  type Observation,
  type ProcessEvent,
  type RandomState,
  seedRandom,
  serverInstanceName,
  type Violation,
} from '../core/index.js';
import type { EquivocationProof } from '../runtime/index.js';
import type { TraceEvent } from '../trace/index.js';
import { DurabilityChecker } from './checks/durability.js';
import { LinearizableReadChecker } from './checks/read-checker.js';
import { SequentialConsistencyChecker } from './checks/sequential-consistency.js';
import { StoreDigestChecker } from './checks/store-digests.js';
import { formatScheduledFault, type ScheduledFault } from './faults/actions.js';
import { type ByzantineNodes, noByzantineNodes } from './faults/byzantine-nodes.js';
import { VirtualLinks } from './faults/links.js';
import type { DirectedLink } from './faults/partitions.js';
import { type NetworkConditions, VirtualNetwork } from './network.js';
import { connectTimeoutMs, createSimulatedRunSpec, VirtualNode, type VirtualNodeOptions } from './node.js';
import { Scheduler } from './scheduler.js';
import { TraceHash } from './seeds/trace-hash.js';
import { formatTraceEventLine } from './seeds/transcript.js';
import { describeFrameForTranscript, type TranscriptLog } from './seeds/transcript-log.js';
import { createViolationOutcome, type SeedOutcome } from './workloads/workload-types.js';

export type SimulatedClusterOptions = {
  readonly protocol: AnyProtocol;
  readonly nodes: readonly NodeId[];
  /** The initial voters. */
  readonly voters: readonly NodeId[];
  readonly seed: number;
  readonly network: NetworkConditions;
  readonly diskLatencyMaxMs: number;
  readonly protocolOptions: unknown;
  /** Receives the run's human-readable transcript. Null disables it. */
  readonly transcript: TranscriptLog | null;
  /** An optional listener for the trace events that the nodes emit. */
  readonly onTrace?: ((events: readonly TraceEvent[], world: SimulatedCluster) => void) | undefined;
  /** The Byzantine nodes. By default there are none. */
  readonly byzantineNodes?: ByzantineNodes;
  /** Whether a hostile client sends frames to the nodes. */
  readonly expectsHostileFrames?: boolean;
  /**
   * False if clock faults may exceed the drift that the protocol assumes, in which case reads may be stale.
   */
  readonly respectsClockBound?: boolean;
  /** If set, only a violation of one of these invariants ends the run. By default, any violation ends it. */
  readonly stopOnInvariants?: ReadonlySet<string> | null;
};

export const simulatedRunId = 'sim';

/**
 * On one in this many nodes, connection attempts to an unreachable peer fail immediately instead of timing
 * out.
 */
const failFastOneIn = 4;

/**
 * Offset added to the random seed of a client-only node. It is larger than any node count, so that the seed
 * differs from every other node's.
 */
const guestSeedOffset = 100;

/**
 * Maximum number of events that `drainTraces` simulates after the end of a run to collect the last trace
 * events.
 */
const maxDrainEvents = 10_000;
const drainMs = 100;

/** The violation that ended a simulation, with its time and step. A node's internal failure counts as one. */
export type SimulationViolation = Violation & { readonly atMs: number; readonly step: number };

/** Returns the ids of a simulation's nodes: node1, node2 and so on. */
export function createSimulatedNodeIds(count: number): NodeId[] {
  return Array.from({ length: count }, (_, i) => `node${i + 1}`);
}

/** The simulated nodes, network and time of one seed. Checks the invariants after every step. */
export class SimulatedCluster {
  readonly scheduler = new Scheduler();
  readonly network: VirtualNetwork;
  readonly nodes: readonly VirtualNode[];
  readonly hash = new TraceHash();
  readonly transcript: TranscriptLog | null;
  /** Checks clients' results in runs where reads may be stale. Null if reads are linearizable. */
  readonly consistencyChecker: SequentialConsistencyChecker | null;
  /** Called when a node's store client emits a notification, such as a watch event. */
  onNotice: ((node: VirtualNode, notice: ClientNotification) => void) | null = null;
  /** Called with every frame that a node sends, except for frames from client-only nodes. */
  onSend: ((to: NodeId, frame: Uint8Array) => void) | null = null;
  private readonly options: SimulatedClusterOptions;
  private readonly links: VirtualLinks;
  private readonly byId: Map<NodeId, VirtualNode>;
  /** The client-only nodes, which submit requests but run no server. */
  private readonly guests: VirtualNode[] = [];
  private readonly diskRandom: RandomState;
  private readonly checker: InvariantChecker<unknown, unknown>;
  private readonly durability = new DurabilityChecker();
  private readonly reads: LinearizableReadChecker | null;
  private readonly byzantineNodes: ByzantineNodes;
  private readonly digests = new StoreDigestChecker();
  /** Each server's state as of its last step. */
  private readonly states = new Map<NodeId, unknown>();
  /**
   * The nodes that are proven Byzantine, because some node holds two conflicting statements that they signed.
   */
  private readonly proven = new Set<NodeId>();
  private stepCount = 0;
  private firstViolation: SimulationViolation | null = null;
  private readonly violated = new Set<string>();

  constructor(options: SimulatedClusterOptions) {
    const { protocol, nodes, voters, seed, network, protocolOptions, transcript } = options;
    this.options = options;
    this.transcript = transcript;
    this.diskRandom = seedRandom(seed, 'disk');
    this.checker = protocol.invariants.createChecker(voters, protocolOptions);
    this.consistencyChecker = protocol.voters.allowsObservers?.(protocolOptions)
      ? new SequentialConsistencyChecker()
      : null;
    // Reads may be stale if they are served locally or if clocks exceed their bound.
    const allowsStaleReads = this.consistencyChecker !== null || options.respectsClockBound === false;
    this.reads = allowsStaleReads ? null : new LinearizableReadChecker(protocol, protocolOptions);
    this.byzantineNodes = options.byzantineNodes ?? noByzantineNodes;
    for (const [byzantineNode, { strategies }] of this.byzantineNodes) {
      this.checker.markByzantine?.(byzantineNode);
      this.log(byzantineNode, `is Byzantine: ${strategies.join(', ')}`);
    }
    this.links = new VirtualLinks(
      this.scheduler,
      seedRandom(seed, 'links'),
      () => [...this.nodes, ...this.guests],
      (from, to) => this.network.isCut(from, to),
    );
    this.network = new VirtualNetwork({
      scheduler: this.scheduler,
      random: seedRandom(seed, 'network'),
      auxiliaryRandom: seedRandom(seed, 'hosts'),
      nodes,
      deliver: (from, to, frame) => this.byId.get(to)?.receive(from, frame) ?? false,
      onCutsChange: () => this.links.update(),
      onLoss: (from, to, frame, reason) => {
        if (transcript === null) return;
        this.log(
          'network',
          `${describeFrameForTranscript(protocol, frame)} from ${from} to ${to} is lost: ${reason}`,
        );
      },
    });
    this.network.conditions = network;
    this.nodes = nodes.map((id, i) => this.createNode(id, seed * 31 + i));
    this.byId = new Map(this.nodes.map((node) => [node.id, node]));
  }

  /** Adds and starts a client-only node. `send` receives its outgoing frames and may replace them. */
  addGuest(id: NodeId, send: (to: NodeId, frame: Uint8Array) => void): VirtualNode {
    const { protocol, voters, protocolOptions, seed } = this.options;
    const guest = this.createNode(id, seed * 31 + guestSeedOffset, {
      spec: () => createSimulatedRunSpec(simulatedRunId, protocol, voters, protocolOptions, false),
      send,
    });
    this.network.join(id);
    this.byId.set(id, guest);
    this.guests.push(guest);
    guest.start();
    return guest;
  }

  get steps(): number {
    return this.stepCount;
  }

  /** The violated invariants, in order of first violation. */
  get violatedInvariants(): ReadonlySet<string> {
    return this.violated;
  }

  get violation(): SimulationViolation | null {
    return this.firstViolation;
  }

  /** The nodes against which some node holds proof of equivocation. */
  get provenByzantine(): readonly NodeId[] {
    return [...this.proven].sort();
  }

  /** The first violation as a run outcome, or null if there is none. */
  get violationOutcome(): SeedOutcome | null {
    if (this.firstViolation === null) return null;
    const { invariant, node, atMs, step, reason } = this.firstViolation;
    return createViolationOutcome(
      invariant,
      `${invariant} at ${node}, ${atMs.toFixed(1)} ms, step ${step}: ${reason}`,
    );
  }

  /**
   * Checks the liveness properties for `nodes`, which must be free of faults. Returns a property that does
   * not hold yet, or null.
   */
  atQuiescence(nodes = this.remaining): Violation | null {
    return this.checker.atQuiescence?.(nodes.map(({ id }) => id)) ?? null;
  }

  /** The nodes that have not been removed permanently. */
  get remaining(): readonly VirtualNode[] {
    return this.nodes.filter(({ gone }) => !gone);
  }

  /** The remaining nodes that are not Byzantine. */
  get correctNodes(): readonly VirtualNode[] {
    return this.remaining.filter(({ id }) => !this.byzantineNodes.has(id));
  }

  /** The run's initial voters and protocol options. */
  get initialConfig(): Pick<SimulatedClusterOptions, 'voters' | 'protocolOptions'> {
    return this.options;
  }

  get hasLog(): boolean {
    return this.options.protocol.kind === 'log';
  }

  /** Whether the protocol has leader leases but no leadership transfer. */
  get hasLeasesWithoutTransfer(): boolean {
    const { voters, invariants } = this.options.protocol;
    return !voters.canChange && invariants.holdsLease !== undefined;
  }

  /** The self-declared leader with the highest epoch, or null if there is none. */
  get leader(): VirtualNode | null {
    return this.leaders.at(-1) ?? null;
  }

  /** The nodes that consider themselves leader, by ascending epoch. All but the last are stale. */
  get leaders(): readonly VirtualNode[] {
    const server = this.options.protocol.instances.server.process;
    const seen = this.nodes.flatMap((node) => {
      const state = this.states.get(node.id);
      if (state === undefined || !node.up) return [];
      const { leader, epoch } = server.leadershipStatus?.(state) ?? server.observe(state);
      return leader === node.id ? [{ node, epoch }] : [];
    });
    return seen.sort((a, b) => a.epoch - b.epoch).map(({ node }) => node);
  }

  /**
   * Returns a server's visible state (role, epoch and so on) after its last step, or null before its first.
   */
  observed(id: NodeId): Observation | null {
    const state = this.states.get(id);
    return state === undefined ? null : this.options.protocol.instances.server.process.observe(state);
  }

  /** Returns the node with this id, or throws a `RangeError`. */
  node(id: NodeId): VirtualNode {
    const node = this.byId.get(id);
    if (node === undefined) throw new RangeError(`there is no ${id}`);
    return node;
  }

  /** Crashes a node. Its first `survivingWrites` pending writes reach the disk. */
  crash(node: VirtualNode, survivingWrites: number): void {
    node.crash(survivingWrites);
    this.crashed(node.id);
  }

  /** Removes a node permanently, and erases its disk if `isDiskLost` is set. */
  remove(node: VirtualNode, isDiskLost: boolean): void {
    node.removePermanently(isDiskLost);
    this.crashed(node.id);
  }

  /** Ends all faults and starts every node that was not removed permanently. */
  heal(): void {
    this.log('nemesis', 'all faults end');
    this.hash.add(`heal ${this.scheduler.nowMs}`);
    this.network.heal();
    for (const node of this.nodes) node.heal();
  }

  noteAction(action: ScheduledFault): void {
    this.hash.add(`${action.id} ${this.scheduler.nowMs}`);
    this.log('nemesis', formatScheduledFault(action));
  }

  noteStablePeriod(members: readonly NodeId[], cuts: readonly DirectedLink[]): void {
    this.hash.add(`stable ${this.scheduler.nowMs} ${members}`);
    const links = cuts.map(([from, to]) => `${from}>${to}`).join(' ');
    this.log('nemesis', `stable period for ${members.join(', ')}; cut links: ${links}`);
  }

  /**
   * Runs until `untilMs` of virtual time, `maxSteps` steps, a violation, or `done` returns true. Returns
   * whether `done` did.
   */
  run(untilMs: number, maxSteps: number, done: () => boolean = () => false): boolean {
    while (!this.isOver() && this.stepCount < maxSteps) {
      if (done()) return true;
      if (!this.scheduler.runNext(untilMs)) return false;
    }
    return false;
  }

  private isOver(): boolean {
    const { stopOnInvariants } = this.options;
    if (this.firstViolation === null || !stopOnInvariants) return this.firstViolation !== null;
    return [...this.violated].some((invariant) => stopOnInvariants.has(invariant));
  }

  /**
   * Simulates a little longer after the run has ended, so that the last trace events, including proofs of
   * equivocation, reach their listeners.
   */
  drainTraces(): void {
    const untilMs = this.scheduler.nowMs + drainMs;
    for (let turn = 0; turn < maxDrainEvents; turn++) if (!this.scheduler.runNext(untilMs)) return;
  }

  private createNode(id: NodeId, seed: number, overrides: Partial<VirtualNodeOptions> = {}): VirtualNode {
    const { protocol, voters, diskLatencyMaxMs, protocolOptions, transcript, onTrace } = this.options;
    const { expectsHostileFrames = false } = this.options;
    return new VirtualNode({
      id,
      seed,
      scheduler: this.scheduler,
      spec: () => createSimulatedRunSpec(simulatedRunId, protocol, voters, protocolOptions),
      byzantineSpec: this.byzantineNodes.get(id) ?? null,
      onStartOrCrash: () => this.links.update(),
      onNotice: (notice) => this.onNotice?.(this.node(id), notice),
      flushMs: () => 0.2 + nextFloat(this.diskRandom) * diskLatencyMaxMs,
      connectTimeoutMs:
        nextInt(seedRandom(seed, 'link-tries'), 1, failFastOneIn) === 1 ? 0 : connectTimeoutMs,
      send: (to, frame) => this.send(id, to, frame),
      expectsHostileFrames,
      servers: this.options.nodes,
      isAdministrator: (node) => !this.isGuest(node),
      onEvidence: (node, contradiction) => this.onEvidence(node, contradiction),
      onStep: (node, instance, state, event, effects) =>
        this.afterStep(node, instance, state, event, effects),
      onDiskFailure: (node) => this.crashed(node),
      onFailure: (node, reason, cause) =>
        this.reportViolation({ invariant: 'node-assertion', node, reason: `${reason}: ${cause.stack}` }),
      onTrace:
        transcript === null && onTrace === undefined
          ? null
          : (events) => {
              onTrace?.(events, this);
              for (const event of transcript === null ? [] : events) {
                const line = formatTraceEventLine(event);
                if (line !== null) transcript?.addLine(event.wallMs, line);
              }
            },
      ...overrides,
    });
  }

  /**
   * Sends a frame over the simulated network. Drops it if the receiver does not exist, as happens with a
   * reply to a forged request.
   */
  private send(from: NodeId, to: NodeId, frame: Uint8Array): void {
    this.onSend?.(to, frame);
    if (this.byId.has(to)) this.network.send(from, to, frame);
  }

  private crashed(node: NodeId): void {
    this.hash.add(`crash ${node} ${this.scheduler.nowMs}`);
    this.log(node, 'has crashed');
    this.checker.afterCrash(node);
    this.reads?.afterCrash(node);
  }

  private log(who: string, text: string): void {
    this.transcript?.add(this.scheduler.nowMs, who, text);
  }

  /**
   * Handles a proof that `signer` equivocated. Reports a violation if the signer is a correct node, because
   * such a node never equivocates, even across crashes.
   */
  private onEvidence(node: NodeId, { signer, slot, statements: [first, second] }: EquivocationProof): void {
    this.hash.add(`evidence ${node} ${signer} ${slot}`);
    this.log(node, `can prove that ${signer} equivocated: it signed two statements for ${slot}`);
    this.proven.add(signer);
    if (this.byzantineNodes.has(signer)) return;
    const reason = `${signer}, a correct node, signed two statements for ${slot}, received from ${first.from} and ${second.from}`;
    this.reportViolation({ invariant: 'false-evidence', node, reason });
  }

  private afterStep(
    node: NodeId,
    instance: string,
    state: unknown,
    event: ProcessEvent<unknown>,
    effects: readonly Effect<unknown>[],
  ): void {
    this.stepCount += 1;
    this.hash.add(`${node} ${instance} ${event.type} ${event.now} ${effects.length}`);
    const durabilityViolation = this.durability.afterStep(node, instance, event, effects);
    if (durabilityViolation !== null) this.reportViolation(durabilityViolation);
    if (instance !== serverInstanceName) return;
    this.states.set(node, state);
    for (const effect of this.consistencyChecker === null ? [] : effects)
      if (effect.type === 'commit') this.consistencyChecker?.committed(effect.entries);
    const violation =
      this.checker.afterStep(node, state, event, effects) ??
      (this.byzantineNodes.has(node) ? null : this.digests.check(node, event));
    if (violation !== null) this.reportViolation(violation);
    const readViolation =
      this.reads?.afterStep(node, event, effects) ?? this.reads?.checkLeases(node, this.nodes, this.states);
    if (readViolation) this.reportViolation(readViolation);
    const requester =
      event.type === 'deliver' ? this.options.protocol.voters.changeRequestedBy?.(event.message) : null;
    if (typeof requester === 'string' && this.isGuest(requester))
      this.reportViolation({
        invariant: 'administrators',
        node,
        reason: `it accepted a reconfiguration from ${requester}, which is not an administrator`,
      });
  }

  private isGuest(node: NodeId): boolean {
    return this.guests.some(({ id }) => id === node);
  }

  /** Records an invariant violation. The first one ends the run, unless `stopOnInvariants` is set. */
  reportViolation(violation: Violation): void {
    this.violated.add(violation.invariant);
    if (this.firstViolation !== null) return;
    this.firstViolation = { ...violation, atMs: this.scheduler.nowMs, step: this.stepCount };
    this.log(violation.node, `violates ${violation.invariant}: ${violation.reason}`);
  }
}
