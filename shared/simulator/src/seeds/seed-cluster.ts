import {
  type Index,
  type NodeId,
  nextFloat,
  nextInt,
  seedRandom,
  serverInstanceName,
  type Violation,
} from '@quorate/protocols/core';
import type { EquivocationProof, RuntimeOptions } from '@quorate/runtime';
import type { TraceEvent } from '@quorate/runtime/trace';
import { ConvergenceChecker } from '../checks/convergence.js';
import type { ProcessStep, SimulationViolation } from '../checks/invariant-monitor.js';
import { type NetworkConditions, VirtualNetwork } from '../cluster/network.js';
import { connectTimeoutMs, type VirtualNode } from '../cluster/node.js';
import { type NetworkContext, VirtualCluster } from '../cluster/virtual-cluster.js';
import { formatScheduledFault, type ScheduledFault } from '../faults/actions.js';
import { type ByzantineNodes, noByzantineNodes } from '../faults/byzantine-nodes.js';
import type { DirectedLink } from '../faults/partitions.js';
import { isValidationError } from '../fuzz/index.js';
import type { SimulatedProtocol } from '../verification.js';
import { createViolationOutcome, type SeedOutcome } from '../workloads/workload-types.js';
import { describeFrameForTranscript, formatTraceEventLine, type TranscriptLog } from './transcript.js';

export type SeedClusterOptions = {
  readonly protocol: SimulatedProtocol;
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
  readonly onTrace?: ((events: readonly TraceEvent[], cluster: SeedCluster) => void) | undefined;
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

/** Returns the ids of a simulation's nodes: node1, node2 and so on. */
export function createSimulatedNodeIds(count: number): NodeId[] {
  return Array.from({ length: count }, (_, i) => `node${i + 1}`);
}

/**
 * The cluster of one seed: a `VirtualCluster` with a random network and random disk latency, which hashes
 * its events, can write a transcript, and stops at a violation.
 */
export class SeedCluster extends VirtualCluster<VirtualNetwork> {
  readonly hash = new TraceHash();
  readonly transcript: TranscriptLog | null;
  /** Called with every frame that a node sends, except for frames from guests. */
  onSend: ((to: NodeId, frame: Uint8Array) => void) | null = null;
  /** Called whenever a server commits a log entry. */
  onCommit: ((index: Index, entry: Uint8Array | null) => void) | null = null;
  private readonly seedOptions: SeedClusterOptions;
  private readonly convergence = new ConvergenceChecker();
  private readonly guests = new Set<NodeId>();

  constructor(options: SeedClusterOptions) {
    const { protocol, protocolOptions, nodes, voters, seed, diskLatencyMaxMs, transcript, onTrace } = options;
    super({
      run: simulatedRunId,
      protocol,
      protocolOptions,
      nodes,
      voters,
      seed,
      createNetwork: (context) => createNetwork(options, context),
      flushMs: (random) => 0.2 + nextFloat(random) * diskLatencyMaxMs,
      allowsStaleReads: options.respectsClockBound === false,
      configureNode: (node) => ({ ...node, connectTimeoutMs: sampleConnectTimeoutMs(node.seed) }),
      configureRuntime: (defaults) => this.adjustRuntime(defaults),
      onTrace: transcript === null && onTrace === undefined ? undefined : (events) => this.noteTrace(events),
      onStep: (step) => this.noteStep(step),
      onCrash: (node) => this.noteCrash(node),
      onEvidence: (node, proof) => this.noteEvidence(node, proof),
      onViolation: (violation) => this.noteViolation(violation),
    });
    this.seedOptions = options;
    this.transcript = transcript;
    for (const [node, spec] of options.byzantineNodes ?? noByzantineNodes) {
      this.setByzantine(node, spec);
      this.log(node, `is Byzantine: ${spec.strategies.join(', ')}`);
    }
  }

  /**
   * Adds and starts a guest: a client that is not an administrator. `send` receives its outgoing frames and
   * may replace them.
   */
  addGuest(id: NodeId, send: (to: NodeId, frame: Uint8Array) => void): VirtualNode {
    const guest = this.addNode(id, this.options.seed * 31 + guestSeedOffset, (to, frame) => {
      send(to, frame);
      return true;
    });
    this.network.join(id);
    this.guests.add(id);
    guest.start();
    return guest;
  }

  get steps(): number {
    return this.monitor.steps;
  }

  /** The first violation as a run outcome, or null if there is none. */
  get violationOutcome(): SeedOutcome | null {
    if (this.violation === null) return null;
    const { invariant, node, atMs, step, reason } = this.violation;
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
    return this.monitor.atQuiescence(nodes.map(({ id }) => id));
  }

  /** Returns a violation for a correct server that has not applied every committed entry, or null. */
  findLaggingServer(): Violation | null {
    const servers = this.correctNodes.flatMap(({ id }) => {
      const observation = this.observed(id);
      return observation === null ? [] : [[id, observation] as const];
    });
    return this.convergence.findLaggingServer(new Map(servers), this.options.protocol.voters.canChange);
  }

  /** The nodes that have not been removed permanently. */
  get remaining(): readonly VirtualNode[] {
    return this.nodes.filter(({ gone }) => !gone);
  }

  /** The remaining nodes that are not Byzantine. */
  get correctNodes(): readonly VirtualNode[] {
    return this.remaining.filter(({ id }) => !this.monitor.isByzantine(id));
  }

  get hasLog(): boolean {
    return this.options.protocol.kind === 'log';
  }

  /** Whether the protocol has leader leases. */
  get hasLeases(): boolean {
    return this.options.protocol.invariants.holdsLease !== undefined;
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

  /** Runs until `untilMs` of virtual time, a violation, or `done` returns true. Returns whether `done` did. */
  run(untilMs: number, done: () => boolean = () => false): boolean {
    const { stopOnInvariants } = this.seedOptions;
    const endsRun = ({ invariant }: Violation): boolean => stopOnInvariants?.has(invariant) ?? true;
    const isOver = (): boolean => this.monitor.violations.some(endsRun);
    return this.runUntil(untilMs, () => isOver() || done()) && !isOver();
  }

  /**
   * Simulates a little longer after the run has ended, so that the last trace events, including proofs of
   * equivocation, reach their listeners.
   */
  drainTraces(): void {
    const untilMs = this.scheduler.nowMs + drainMs;
    for (let turn = 0; turn < maxDrainEvents; turn++) if (!this.scheduler.runNext(untilMs)) return;
  }

  protected override send(from: NodeId, to: NodeId, frame: Uint8Array): boolean {
    this.onSend?.(to, frame);
    super.send(from, to, frame);
    // A frame to an unknown node is lost without the sender noticing.
    return true;
  }

  private adjustRuntime(defaults: RuntimeOptions): RuntimeOptions {
    const { expectsHostileFrames = false } = this.seedOptions;
    return {
      ...defaults,
      isAdministrator: (node) => !this.guests.has(node),
      onViolation: (from, cause) => {
        if (!(expectsHostileFrames && isValidationError(cause))) defaults.onViolation(from, cause);
      },
    };
  }

  private noteStep({ node, instance, event, effects }: ProcessStep): void {
    this.hash.add(`${node} ${instance} ${event.type} ${event.now} ${effects.length}`);
    if (instance !== serverInstanceName) return;
    if (!this.monitor.isByzantine(node)) this.convergence.afterStep(node, event, effects);
    for (const effect of effects) {
      if (effect.type !== 'commit') continue;
      for (const { index, command } of effect.entries) this.onCommit?.(index, command);
    }
    const requester =
      event.type === 'deliver' ? this.options.protocol.voters.changeRequestedBy?.(event.message) : null;
    if (typeof requester !== 'string' || !this.guests.has(requester)) return;
    const reason = `it accepted a reconfiguration from ${requester}, which is not an administrator`;
    this.monitor.report({ invariant: 'administrators', node, reason });
  }

  private noteTrace(events: readonly TraceEvent[]): void {
    this.seedOptions.onTrace?.(events, this);
    if (this.transcript === null) return;
    for (const event of events) {
      const line = formatTraceEventLine(event);
      if (line !== null) this.transcript.addLine(event.wallMs, line);
    }
  }

  private noteCrash(node: NodeId): void {
    this.convergence.afterCrash(node);
    this.hash.add(`crash ${node} ${this.scheduler.nowMs}`);
    this.log(node, 'has crashed');
  }

  private noteEvidence(node: NodeId, { signer, slot }: EquivocationProof): void {
    this.hash.add(`evidence ${node} ${signer} ${slot}`);
    this.log(node, `can prove that ${signer} equivocated: it signed two statements for ${slot}`);
  }

  private noteViolation(violation: SimulationViolation): void {
    const { node, invariant, reason } = violation;
    if (violation === this.violation) this.log(node, `violates ${invariant}: ${reason}`);
  }

  /** Adds a line to the transcript, if there is one. */
  log(who: string, text: string): void {
    this.transcript?.add(this.scheduler.nowMs, who, text);
  }
}

function createNetwork(
  { protocol, nodes, seed, network: conditions, transcript }: SeedClusterOptions,
  context: NetworkContext,
): VirtualNetwork {
  const network = new VirtualNetwork({
    ...context,
    random: seedRandom(seed, 'network'),
    auxiliaryRandom: seedRandom(seed, 'hosts'),
    nodes,
    onLoss: (from, to, frame, reason) =>
      transcript?.add(
        context.scheduler.nowMs,
        'network',
        `${describeFrameForTranscript(protocol, frame)} from ${from} to ${to} is lost: ${reason}`,
      ),
  });
  network.conditions = conditions;
  return network;
}

function sampleConnectTimeoutMs(nodeSeed: number): number {
  return nextInt(seedRandom(nodeSeed, 'link-tries'), 1, failFastOneIn) === 1 ? 0 : connectTimeoutMs;
}

/** A running FNV-1a hash of a simulation's events, used to check that two runs are identical. */
class TraceHash {
  private low = 0x811c9dc5;
  private high = 0x01000193;

  add(line: string): void {
    let low = this.low;
    let high = this.high;
    for (let i = 0; i < line.length; i++) {
      low = Math.imul(low ^ line.charCodeAt(i), 0x01000193);
      high = Math.imul(high ^ low, 0x85ebca6b);
    }
    this.low = low;
    this.high = high;
  }

  /** Returns the hash as 16 hex digits. */
  digest(): string {
    const hex = (word: number): string => (word >>> 0).toString(16).padStart(8, '0');
    return hex(this.high) + hex(this.low);
  }
}
