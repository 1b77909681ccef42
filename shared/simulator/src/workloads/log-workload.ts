import { checkLinearizability } from '@quorate/checkers/linearizability';
import type { RandomState, Violation } from '@quorate/protocols/core';
import type { VirtualNode } from '../cluster/node.js';
import type { ScheduledFault } from '../faults/actions.js';
import {
  exceedsClockBound,
  type FaultBudget,
  getLivenessExpectation,
  type LivenessExpectation,
} from '../faults/budget.js';
import type { SeedCluster } from '../seeds/seed-cluster.js';
import { type ClientLoad, StoreClients } from './store-clients.js';
import { createViolationOutcome, type SeedOutcome, type Workload } from './workload-types.js';

/** Time within which a healed cluster must answer a write at every node. Enough for hundreds of elections. */
const healingMs = 30_000;
/** How long a cluster without a quorum is observed to confirm that it answers no write. */
const watchingMs = 5_000;
/**
 * Time within which every server of a healed cluster must apply what was committed. With the slowest options,
 * an idle PBFT replica reports its progress only every 20 s, and may then need a view change.
 */
const convergenceMs = 150_000;
const convergencePollMs = 50;

/**
 * The workload for replicated-log protocols. Checks that a healed cluster answers its clients and that their
 * history is linearizable.
 */
export class LogWorkload implements Workload {
  private readonly cluster: SeedCluster;
  private readonly clients: StoreClients;

  constructor(cluster: SeedCluster, load: ClientLoad, random: RandomState) {
    this.cluster = cluster;
    this.clients = new StoreClients(cluster, load, random);
  }

  get operations(): number {
    return this.clients.lines.length;
  }

  get batched(): number {
    return this.clients.batched;
  }

  get acknowledged(): number {
    return this.clients.acknowledged;
  }

  probe(node: VirtualNode, isWanted: () => boolean, answered: () => void): void {
    this.clients.writeAndRead(node, isWanted, answered);
  }

  stop(): void {
    this.clients.stop();
  }

  /**
   * Checks progress and linearizability after the faults have ended, and returns the outcome. An invariant
   * violation takes precedence over any other outcome.
   */
  check(budget: FaultBudget, done: readonly ScheduledFault[]): SeedOutcome {
    const cluster = this.cluster;
    const goneCount = cluster.nodes.length - cluster.remaining.length;
    const expected = getLivenessExpectation(budget, goneCount);
    // This comes before the test requests, which could make a stalled server catch up.
    const lagging = expected === 'progress' ? this.awaitConvergence() : null;
    const { protocol, protocolOptions } = cluster.options;
    const stalled = protocol.needsRequestToConverge?.(protocolOptions) ? null : lagging;
    const { answered, readBack } = this.probeAfterHealing(expected);
    const open = expected === 'progress' && readBack ? (stalled ?? this.awaitLiveness()) : null;
    if (cluster.violationOutcome !== null) return cluster.violationOutcome;
    if (expected === 'progress' && !readBack) {
      const who = `${answered} of ${cluster.remaining.length} nodes`;
      return createViolationOutcome(
        'progress',
        `no progress within ${healingMs} ms after all faults had ended: ${who} answered a write, and not all reads were answered`,
      );
    }
    if (expected === 'too-few-nodes' && answered > 0) {
      return createViolationOutcome(
        'no-quorum',
        `a write was answered with ${goneCount} of ${cluster.nodes.length} nodes gone`,
      );
    }
    if (open !== null) {
      const { invariant, node, reason } = open;
      return createViolationOutcome(
        invariant,
        `${invariant} at ${node}, in a healed and idle cluster: ${reason}`,
      );
    }
    return this.checkHistory(expected, budget, done);
  }

  /**
   * Runs the simulation until all liveness properties hold. Returns a violation if one does not hold in time,
   * and otherwise null.
   */
  private awaitLiveness(): Violation | null {
    const cluster = this.cluster;
    cluster.run(cluster.scheduler.nowMs + healingMs, () => cluster.atQuiescence() === null);
    return cluster.atQuiescence() ?? this.awaitConvergence();
  }

  /**
   * Runs the simulation without submitting requests until every correct server has applied what was
   * committed. Returns a violation if one has not in time, and otherwise null.
   */
  private awaitConvergence(): Violation | null {
    const cluster = this.cluster;
    const untilMs = cluster.scheduler.nowMs + convergenceMs;
    let lagging = cluster.findLaggingServer();
    for (let atMs = cluster.scheduler.nowMs; lagging !== null && atMs < untilMs; atMs += convergencePollMs) {
      cluster.run(atMs + convergencePollMs);
      lagging = cluster.findLaggingServer();
    }
    return lagging;
  }

  private checkHistory(
    expected: LivenessExpectation,
    { clockBound }: FaultBudget,
    done: readonly ScheduledFault[],
  ): SeedOutcome {
    const exceedsBound =
      clockBound !== null && done.some(({ fault }) => exceedsClockBound(fault, clockBound));
    const history = checkLinearizability(this.clients.lines, { order: 'lines' });
    if (history.verdict === 'linearizable') {
      if (exceedsBound) return { verdict: 'beyond-clock-bound', invariant: null, reason: '' };
      return { verdict: expected === 'progress' ? 'clean' : expected, invariant: null, reason: '' };
    }
    const reason = `history of ${history.key}: ${history.reason}`;
    if (history.verdict === 'violated') {
      return exceedsBound
        ? { verdict: 'beyond-clock-bound', invariant: 'linearizability', reason }
        : createViolationOutcome('linearizability', reason);
    }
    return { verdict: 'undecided', invariant: null, reason };
  }

  /**
   * Submits one more write at every remaining node and then reads back the latest changes. Returns how many
   * nodes answered the write, and whether all reads were answered.
   */
  private probeAfterHealing(expected: LivenessExpectation): {
    readonly answered: number;
    readonly readBack: boolean;
  } {
    const cluster = this.cluster;
    const { remaining } = cluster;
    let answered = 0;
    let readBack = false;
    for (const node of remaining) {
      this.clients.writeOnce(node, () => {
        answered += 1;
        if (answered < remaining.length) return;
        this.clients.readBack(remaining, () => {
          readBack = true;
        });
      });
    }
    const forMs = expected === 'progress' ? healingMs : watchingMs;
    cluster.run(cluster.scheduler.nowMs + forMs, () => readBack);
    return { answered, readBack };
  }
}
