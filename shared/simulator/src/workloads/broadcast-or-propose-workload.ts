import { nextBoolean, nextInt, pickRandom, type RandomState, type Violation } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import type { VirtualNode } from '../cluster/node.js';
import { type FaultBudget, getLivenessExpectation } from '../faults/budget.js';
import { sampleExponential } from '../faults/sampling.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';
import type { ClientLoad } from './store-clients.js';
import { createViolationOutcome, type SeedOutcome, type Workload } from './workload-types.js';

/**
 * Deadline for the liveness properties after all faults have ended. Many times the longest retry interval.
 */
const quiescenceMs = 300_000;
/** How long a cluster without a quorum is observed to confirm that it delivers nothing. */
const watchingMs = 5_000;
/** Interval at which the liveness properties are checked. */
const pollIntervalMs = 200;
/**
 * Extra time to run once the liveness properties hold, to check that late messages do not break them
 * permanently.
 */
const lateMs = 2_000;
/** Maximum length of a payload's random padding. */
const maxPaddingBytes = 200;

/**
 * The workload for broadcast and single-decree protocols. Users give random nodes unique payloads to
 * broadcast or propose. Proposals stop once any user has learned the chosen value.
 */
export class BroadcastOrProposeWorkload implements Workload {
  private readonly cluster: SeedCluster;
  private readonly load: Pick<ClientLoad, 'clients' | 'thinkMs' | 'usesHomeNode'>;
  private readonly random: RandomState;
  private readonly isDecision: boolean;
  /**
   * Whether each simulated user proposes only once. This is set in some single-decree runs, because a retry
   * could hide that the protocol failed to finish the first proposal.
   */
  private readonly submitsOnce: boolean;
  private active = true;
  operations = 0;
  acknowledged = 0;

  /** Creates the workload, whose simulated users start submitting at `fromMs`. */
  constructor(
    cluster: SeedCluster,
    load: ClientLoad,
    random: RandomState,
    { kind, fromMs }: { readonly kind: 'broadcast' | 'decision'; readonly fromMs: number },
  ) {
    this.cluster = cluster;
    this.load = load;
    this.random = random;
    this.isDecision = kind === 'decision';
    this.submitsOnce = this.isDecision && nextBoolean(random, 0.5);
    for (let client = 0; client < load.clients; client++) this.scheduleNext(client, fromMs);
  }

  probe(node: VirtualNode, isWanted: () => boolean, answered: () => void): void {
    this.submitUntilAnswered(node, answered, isWanted);
  }

  stop(): void {
    this.active = false;
  }

  /**
   * Checks liveness after the faults have ended. It submits a few more rounds of broadcasts or proposals, and
   * each round must complete.
   */
  check(budget: FaultBudget): SeedOutcome {
    const cluster = this.cluster;
    const { remaining } = cluster;
    const expected = getLivenessExpectation(budget, cluster.nodes.length - remaining.length);
    if (expected !== 'progress') {
      this.submitAtEach(remaining);
      this.runFor(watchingMs);
      return cluster.violationOutcome ?? { verdict: expected, invariant: null, reason: '' };
    }
    const alone = (): readonly VirtualNode[] => [pickRandom(this.random, remaining)];
    const all = (): readonly VirtualNode[] => remaining;
    for (const selectNodes of this.isDecision ? [() => [], alone, all] : [all, alone]) {
      const outcome = this.awaitAnswers(selectNodes());
      if (outcome !== null) return outcome;
    }
    return { verdict: 'clean', invariant: null, reason: '' };
  }

  /**
   * Submits one more request at each node. Returns null if all are answered and the liveness properties hold,
   * or else the failing outcome.
   */
  private awaitAnswers(nodes: readonly VirtualNode[]): SeedOutcome | null {
    const answered = this.submitAtEach(nodes);
    const open = this.awaitLiveness(() => answered() === nodes.length);
    if (this.cluster.violationOutcome !== null) return this.cluster.violationOutcome;
    if (answered() < nodes.length) {
      return createViolationOutcome(
        'progress',
        `${answered()} of ${nodes.length} requests were answered within ${quiescenceMs} ms after all faults had ended`,
      );
    }
    if (open === null) return null;
    return createViolationOutcome(
      open.invariant,
      `${open.invariant} at ${open.node}, ${quiescenceMs} ms after all faults had ended: ${open.reason}`,
    );
  }

  /**
   * Submits a request at each node and retries until it is answered. Returns a function that gives the number
   * answered.
   */
  private submitAtEach(nodes: readonly VirtualNode[]): () => number {
    let answered = 0;
    for (const node of nodes) {
      this.submitUntilAnswered(node, () => {
        answered += 1;
      });
    }
    return () => answered;
  }

  /** Waits for the liveness properties. Returns the one that is not met in time, or null. */
  private awaitLiveness(mayBegin: () => boolean): Violation | null {
    const cluster = this.cluster;
    const endMs = cluster.scheduler.nowMs + quiescenceMs;
    while (cluster.scheduler.nowMs < endMs && cluster.violationOutcome === null) {
      this.runFor(pollIntervalMs);
      if (!mayBegin() || cluster.atQuiescence() !== null) continue;
      this.runFor(lateMs);
      // The properties may lapse briefly while a new neighbour has a message that this node still lacks.
      if (cluster.atQuiescence() === null) break;
    }
    return cluster.violationOutcome === null ? cluster.atQuiescence() : null;
  }

  private runFor(forMs: number): void {
    const cluster = this.cluster;
    const untilMs = cluster.scheduler.nowMs + forMs;
    // Advance time even if no event is due.
    cluster.scheduler.schedule(forMs, () => undefined);
    cluster.run(untilMs);
  }

  private scheduleNext(client: number, fromMs = 0): void {
    this.cluster.scheduler.schedule(fromMs + sampleExponential(this.random, this.load.thinkMs), () => {
      if (!this.active || (this.isDecision && this.acknowledged > 0)) return;
      const node = this.nodeOf(client);
      if (node === null) return this.scheduleNext(client);
      this.broadcast(node, () => undefined);
      if (!this.submitsOnce) this.scheduleNext(client);
    });
  }

  private nodeOf(client: number): VirtualNode | null {
    const { nodes } = this.cluster;
    const up = nodes.filter((node) => node.up);
    if (up.length === 0) return null;
    const home = nodes[client % nodes.length];
    return this.load.usesHomeNode && home?.up === true ? home : pickRandom(this.random, up);
  }

  private submitUntilAnswered(node: VirtualNode, done: () => void, isWanted = (): boolean => true): void {
    if (!isWanted()) return;
    this.broadcast(node, (ok) => {
      if (ok) done();
      else this.cluster.scheduler.schedule(100, () => this.submitUntilAnswered(node, done, isWanted));
    });
  }

  private broadcast(node: VirtualNode, done: (ok: boolean) => void): void {
    this.operations += 1;
    const number = this.operations;
    const payload = encodeValue(`m${number}${'.'.repeat(nextInt(this.random, 0, maxPaddingBytes))}`);
    this.cluster.log(`${node.id}/user`, `asks to ${this.isDecision ? 'propose' : 'broadcast'} m${number}`);
    node.request('propose', payload, simulatedRunId, (answer) => {
      if (answer.ok) this.acknowledged += 1;
      this.cluster.log(
        `${node.id}/user`,
        `m${number} is ${answer.ok ? (this.isDecision ? 'answered' : 'accepted') : `refused: ${answer.error}`}`,
      );
      done(answer.ok);
    });
  }
}
