import {
  type Effect,
  type Invariant,
  type InvariantChecker,
  listDisabledRules,
  listReasons,
  type NodeId,
  type ProcessEvent,
  serverInstanceName,
  type Violation,
} from '@quorate/protocols/core';
import type { EquivocationProof } from '@quorate/runtime';
import { createInitialDisk, type Situation } from '@quorate/runtime/situation';
import type { VirtualNode } from '../cluster/node.js';
import type { SimulatedProtocol } from '../verification.js';
import { DurabilityChecker } from './durability.js';
import { LinearizableReadChecker } from './read-checker.js';

/**
 * An invariant violation, with the invariant's description and the time and step at which it occurred. An
 * unexpected failure of a node is also reported as a violation.
 */
export type SimulationViolation = Violation & {
  readonly description: string;
  readonly atMs: number;
  readonly step: number;
};

/** One step of a protocol process. `state` is the process's state after the step. */
export type ProcessStep = {
  readonly node: NodeId;
  readonly instance: string;
  readonly state: unknown;
  readonly event: ProcessEvent<unknown>;
  readonly effects: readonly Effect<unknown>[];
};

export type InvariantMonitorOptions = {
  readonly protocol: SimulatedProtocol;
  readonly protocolOptions: unknown;
  readonly voters: readonly NodeId[];
  /** The state from which the run starts, which counts as its history. */
  readonly situation?: Situation | undefined;
  /** If true, reads and leases are not checked. */
  readonly allowsStaleReads: boolean;
  readonly nodes: () => readonly VirtualNode[];
  readonly nowMs: () => number;
  /** Called with the first violation of each invariant. */
  readonly onViolation: (violation: SimulationViolation) => void;
};

/** Checks the protocol's invariants and the simulator's own after every step of a cluster. */
export class InvariantMonitor {
  private readonly options: InvariantMonitorOptions;
  private readonly checker: InvariantChecker<unknown, unknown>;
  private readonly durability = new DurabilityChecker();
  private readonly digests = new StoreDigestChecker();
  private readonly reads: LinearizableReadChecker | null;
  private readonly states = new Map<NodeId, unknown>();
  /** The nodes that have been Byzantine at any time. */
  private readonly byzantine = new Set<NodeId>();
  private readonly lostDisks = new Set<NodeId>();
  private readonly proven = new Set<NodeId>();
  private readonly found: SimulationViolation[] = [];
  private stepCount = 0;

  constructor(options: InvariantMonitorOptions) {
    const { protocol, protocolOptions, voters, situation, allowsStaleReads } = options;
    this.options = options;
    this.checker = protocol.createChecker(voters, protocolOptions);
    this.reads = allowsStaleReads ? null : new LinearizableReadChecker(protocol, protocolOptions);
    if (situation === undefined) return;
    for (const node of voters) {
      const disk = createInitialDisk(situation, voters, node);
      this.checker.assumeHistory?.(node, disk);
      this.durability.assumeDurable(node, serverInstanceName, disk);
    }
  }

  /** Number of steps that all processes have taken. */
  get steps(): number {
    return this.stepCount;
  }

  /** The first violation of each violated invariant, oldest first. */
  get violations(): readonly SimulationViolation[] {
    return this.found;
  }

  /** The nodes against which some node holds proof of equivocation. */
  get provenByzantine(): readonly NodeId[] {
    return [...this.proven].sort();
  }

  /** Returns a server's state after its last step, or undefined before its first. */
  stateOf(node: NodeId): unknown {
    return this.states.get(node);
  }

  /** Exempts a node from the checks for the rest of the run. */
  markByzantine(node: NodeId): void {
    this.byzantine.add(node);
    this.checker.markByzantine?.(node);
  }

  isByzantine(node: NodeId): boolean {
    return this.byzantine.has(node);
  }

  afterStep({ node, instance, state, event, effects }: ProcessStep): void {
    this.stepCount += 1;
    this.report(this.durability.afterStep(node, instance, event, effects));
    if (instance !== serverInstanceName) return;
    this.states.set(node, state);
    this.report(
      this.checker.afterStep(node, state, event, effects) ??
        (this.byzantine.has(node) ? null : this.digests.check(node, event)),
    );
    if (event.type === 'deliver') this.report(this.findContradiction(node, effects));
    if (this.reads === null) return;
    this.report(
      this.reads.afterStep(node, event, effects) ??
        this.reads.checkLeases(node, this.options.nodes(), this.states),
    );
  }

  /** Returns a violation if a node has met a contradiction that neither a lost disk nor a changed rule explains. */
  private findContradiction(node: NodeId, effects: readonly Effect<unknown>[]): Violation | null {
    const { protocol, protocolOptions } = this.options;
    const { contradictions } = protocol.invariants;
    if (contradictions === undefined || this.lostDisks.size > 0) return null;
    const found = listReasons(effects).find(({ code }) => contradictions.includes(code));
    if (found === undefined || listDisabledRules(protocolOptions).length > 0) return null;
    return { invariant: 'node-assertion', node, reason: `it met a contradiction: ${JSON.stringify(found)}` };
  }

  afterCrash(node: NodeId): void {
    this.checker.afterCrash(node);
    this.reads?.afterCrash(node);
  }

  /** Records that a crashed node's disk has been erased. Forgetting is no violation, but its consequences are. */
  afterDiskLoss(node: NodeId): void {
    this.lostDisks.add(node);
    this.durability.afterDiskLoss(node);
    this.checker.afterDiskLoss?.(node);
  }

  /**
   * Records a proof of equivocation that `node` has obtained. Reports a violation if the accused signer is
   * not Byzantine, because a correct node never equivocates, even across crashes, unless it has lost its disk.
   */
  afterEvidence(node: NodeId, { signer, slot, statements: [first, second] }: EquivocationProof): void {
    this.proven.add(signer);
    if (this.byzantine.has(signer) || this.lostDisks.has(signer)) return;
    const reason = `${signer}, a correct node, signed two statements for ${slot}, received from ${first.from} and ${second.from}`;
    this.report({ invariant: 'false-evidence', node, reason });
  }

  /** Returns a liveness property that does not hold yet for these fault-free nodes, or null. */
  atQuiescence(nodes: readonly NodeId[]): Violation | null {
    return this.checker.atQuiescence?.(nodes) ?? null;
  }

  /** Records a violation, unless it is null or its invariant has been violated before. */
  report(violation: Violation | null): void {
    if (violation === null || this.found.some(({ invariant }) => invariant === violation.invariant)) return;
    const description = describeInvariant(this.checker.invariants, violation.invariant);
    const first = { ...violation, description, atMs: this.options.nowMs(), step: this.stepCount };
    this.found.push(first);
    this.options.onViolation(first);
  }
}

/**
 * Checks the `equal-stores` invariant: nodes that have applied the same log prefix have the same store
 * digest.
 */
class StoreDigestChecker {
  /** The digest that was first reported for each applied index. */
  private readonly digests = new Map<number, string>();

  /** Returns a violation if `event` reports a digest that differs from another node's at the same index. */
  check(node: NodeId, event: ProcessEvent<unknown>): Violation | null {
    if (event.type !== 'executed') return null;
    const index = event.outcomes.at(-1)?.index;
    if (index === undefined) return null;
    const first = this.digests.get(index) ?? event.digest;
    this.digests.set(index, first);
    if (first === event.digest) return null;
    const reason = `its store has digest ${event.digest} after entry ${index}, where another had ${first}`;
    return { invariant: 'equal-stores', node, reason };
  }
}

/** Descriptions of the invariants that the simulator checks for every protocol. */
const builtInDescriptions: { readonly [invariant: string]: string } = {
  'node-assertion': "No assertion in a node's code fails.",
  'equal-stores': 'Applying the same entries produces the same store.',
  durability: 'Acknowledged disk writes survive a crash.',
  'false-evidence': 'No evidence of equivocation names a correct node.',
  'fresh-reads': 'A read reflects everything that was committed before it was submitted.',
  'lease-exclusivity': 'No node becomes leader while another holds a lease.',
  'fifo-client-order': "A client's requests execute in the order in which it submitted them.",
  administrators: 'Only administrators can change the voters.',
  linearizability:
    'Every command appears to take effect at one instant between its request and its response.',
  progress: 'Requests are answered while a majority is up and connected.',
  convergence: 'Every connected correct replica executes what was committed, even without further requests.',
  quiescence: 'An idle cluster sends little more than heartbeats.',
};

/**
 * Returns the human-readable statement of a protocol or simulator invariant, or an empty string for an
 * unknown name.
 */
export function describeInvariant(invariants: readonly Invariant[], invariantName: string): string {
  return (
    invariants.find(({ name }) => name === invariantName)?.description ??
    builtInDescriptions[invariantName] ??
    ''
  );
}
