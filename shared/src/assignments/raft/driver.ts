import { nextBoolean, nextInt, pickRandom } from '../../core/index.js';
import { recoveryMs } from '../election/schedules.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { RaftChecker } from './checker.js';
import type { formats } from './formats.js';
import { LogRules } from './log-rules.js';

/** Long enough for a heartbeat and a few round trips. */
export const replicationMs = 200;
const keys = ['x', 'y'];

/**
 * Drives one test run of the Raft assignment: sends client requests, forces elections and checks recovery.
 */
export class RaftDriver {
  private readonly checker: RaftChecker;
  private writeCount = 0;

  constructor(
    readonly cluster: TestCluster<typeof formats>,
    private readonly text: AssignmentsText,
  ) {
    const { checker, nodes } = cluster;
    if (!(checker instanceof RaftChecker)) throw new TypeError('expected a cluster for the Raft assignment');
    this.checker = checker;
    // These rules need complete histories and correct peers, so they apply in tests but not on live tabs.
    for (const node of nodes) cluster.addRules(node, new LogRules(node, nodes, text.raft));
  }

  /** Sends a request and returns its id. Every `put` writes a different value. */
  request(node: string, type: 'put' | 'get', key = 'x'): string {
    return this.cluster.request(
      node,
      type === 'put' ? { type, key, value: ++this.writeCount } : { type, key },
    );
  }

  /** Sends a `put`, and allows time for its replication. */
  write(node: string): void {
    this.request(node, 'put');
    this.cluster.runFor(replicationMs);
  }

  /** Fires a node's election timer until it wins, at most three times. A schedule continues even if it loses. */
  elect(node: string): void {
    const hasWon = () => this.checker.elections.listLeaders([node]).length > 0;
    for (let attempt = 0; attempt < 3 && !hasWon(); attempt++) {
      this.cluster.fireTimer(node, 'election');
      this.cluster.runUntil(40, hasWon);
    }
  }

  /** Schedules random requests. Most go to the nodes that consider themselves leader at that time. */
  scheduleRequests(count: number, durationMs: number): void {
    const { cluster } = this;
    const { random, nodes } = cluster;
    for (let i = 0, timeMs = 300; i < count; i++) {
      const type = nextBoolean(random, 0.65) ? 'put' : 'get';
      const key = pickRandom(random, keys);
      const anyNode = nextBoolean(random, 0.15) ? [pickRandom(random, nodes)] : null;
      // Some requests follow the previous one closely, so that several entries are in flight.
      timeMs = nextBoolean(random, 0.3) ? timeMs + 3 : nextInt(random, 200, durationMs - 50);
      cluster.scheduleOptional(timeMs, () => {
        for (const node of anyNode ?? this.checker.elections.listLeaders(cluster.running))
          this.request(node, type, key);
      });
    }
  }

  /** Stops the network faults, and requires the running nodes to serve requests and to catch up. */
  expectRecovery(): void {
    const { cluster } = this;
    cluster.check(this.checker.afterRun());
    cluster.network.clearFaults();
    cluster.holdTimers([]);
    this.expectSuccess('put', 'z');
    for (const key of [...keys, 'z']) this.expectSuccess('get', key);
    cluster.expectProgress(recoveryMs);
  }

  /** Requires a write to each key to succeed. A program that refused them all would trivially be linearizable. */
  expectWrites(): void {
    for (const key of keys) this.expectSuccess('put', key);
  }

  /** Sends a new request to the leader every half second, until one succeeds. */
  private expectSuccess(type: 'put' | 'get', key: string): void {
    const { cluster, text } = this;
    const { elections, operations } = this.checker;
    const ids: string[] = [];
    const hasSucceeded = () => ids.some((id) => operations.get(id)?.reply?.ok);
    const send = (): void => {
      if (hasSucceeded()) return;
      const leader = elections.findLeader(cluster.running);
      if (leader !== undefined) ids.push(this.request(leader, type, key));
      cluster.schedule(leader === undefined ? 20 : 500, send);
    };
    send();
    if (cluster.runUntil(recoveryMs, hasSucceeded)) return;
    cluster.expectProgress(0, (): Violation | null => {
      const leader = elections.findLeader(cluster.running);
      const instability = elections.findInstability(cluster.running, cluster.nowMs);
      if (leader === undefined || instability !== null) return instability;
      const isUncommitted = type === 'put' && !ids.some((id) => operations.get(id)?.isCommitted);
      const explanation = isUncommitted
        ? text.raft.notCommitted(leader)
        : text.raft.notAnswered(leader, type);
      return { title: text.raft.noProgress, explanation, nodes: [leader] };
    });
  }

  expectStableLeader(): void {
    const { cluster } = this;
    cluster.expectProgress(recoveryMs, () =>
      this.checker.elections.findInstability(cluster.running, cluster.nowMs),
    );
  }
}
