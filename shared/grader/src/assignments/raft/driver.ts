import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import { sampleValues } from '../common/workload.js';
import { ElectionDriver, recoveryMs, roundTripMs } from '../election/driver.js';
import { compareLogs } from '../election/voter-rules.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { AssignmentsText } from '../languages.js';
import { RaftChecker } from './checker.js';
import type { formats, RaftMessage, Value } from './formats.js';
import { LogRules } from './log-rules.js';
import type { RaftText } from './text.js';

/** Long enough for a heartbeat and a round trip, and shorter than an election timeout. */
export const replicationMs = 120;
/** The extra recovery time for each entry. It allows one heartbeat to back up over it, and one to send it. */
const perEntryMs = 200;

/** The nodes of a schedule. `s1` is the leader at its start. */
export type Roles = {
  readonly s1: string;
  readonly s2: string;
  readonly s3: string;
  readonly others: string[];
};

/** Drives one test run of the Raft assignment: sends client requests, forces elections and checks recovery. */
export class RaftDriver extends ElectionDriver<RaftMessage> {
  readonly checker: RaftChecker;
  readonly workload: Workload;
  readonly text: RaftText;
  private readonly logs = new Map<string, LogRules>();
  private readonly readsFirst: boolean;
  /** The term of the leader that completed the last request of `expectSuccess`. */
  private servedTerm = 0;

  constructor(
    override readonly cluster: TestCluster<typeof formats>,
    text: AssignmentsText,
  ) {
    super(cluster, text.election);
    const { checker, nodes, random } = cluster;
    if (!(checker instanceof RaftChecker)) throw new TypeError('expected a cluster for the Raft assignment');
    this.checker = checker;
    this.text = text.raft;
    this.workload = new Workload(random);
    this.readsFirst = nextBoolean(random, 0.5);
    // These rules need complete histories and correct peers, so they apply in tests but not on live tabs.
    for (const node of nodes) cluster.addRules(node, this.logOf(node));
  }

  logOf(node: string): LogRules {
    const log = this.logs.get(node) ?? new LogRules(node, this.cluster.nodes, this.text);
    this.logs.set(node, log);
    return log;
  }

  /** Sends a request and returns its id. Every `put` writes a different value. */
  request(node: string, type: 'put' | 'get', key = this.workload.key): string {
    const body = type === 'put' ? { type, key, value: this.workload.nextValue() } : { type, key };
    return this.cluster.request(node, body);
  }

  hasSucceeded(id: string): boolean {
    return this.checker.operations.get(id)?.status === 'succeeded';
  }

  /** Sends a `put` to a leader that can reach a majority, and waits for the reply. */
  write(leader: string): void {
    const hasSucceeded = (id: string) => this.hasSucceeded(id);
    const ids = this.putUntil(leader, 1, this.getDeadlineMs(), hasSucceeded);
    this.assume(ids.every(hasSucceeded), this.text.missed.write(leader));
  }

  /** Sends `count` writes, and waits up to `maxMs` for the follower to store them. It must store at least one. */
  replicate(leader: string, follower: string, count: number, maxMs = this.getDeadlineMs()): void {
    const isStored = (id: string) => this.logOf(follower).hasRequest(id);
    const ids = this.putUntil(leader, count, maxMs, (id) => isStored(id) || !this.isLeader(leader));
    this.assume(ids.some(isStored), this.text.missed.replication(leader, follower));
  }

  /** Waits until every node has stored all the entries that the leader has sent, and the leader knows it. */
  synchronize(leader: string): void {
    const { cluster } = this;
    const isUpToDate = (node: string) =>
      compareLogs(this.logOf(node).getEnd(), this.logOf(leader).getEnd()) === 0;
    cluster.runUntil(this.getDeadlineMs(), () => cluster.running.every(isUpToDate));
    cluster.runFor(roundTripMs);
  }

  /** Elects a node for which a reachable majority may vote. */
  elect(node: string): void {
    this.assume(this.tryToElect(node, 10), this.text.missed.election(node));
  }

  /** Brings all nodes up to date under one leader, and then prevents elections. Returns the leader. */
  establishLeader(): string {
    this.cluster.start();
    this.clearFaults();
    this.expectSuccess('put');
    this.expectCatchUp();
    const leader = this.expectLeader();
    this.controlElections();
    // Messages that were sent before the network sped up must not delay the schedule.
    this.cluster.runFor(30);
    return leader;
  }

  /** Runs a schedule that starts from an established leader and at least two followers. */
  runSchedule(schedule: (roles: Roles, random: RandomState) => void): void {
    this.runOptional((random) => {
      const s1 = this.establishLeader();
      const [s2, s3, ...others] = shuffled(random, this.cluster.nodes).filter((node) => node !== s1);
      if (s2 === undefined || s3 === undefined) throw new RangeError('the schedule needs three nodes');
      schedule({ s1, s2, s3, others }, random);
    });
  }

  /** Schedules random requests. Most go to the nodes that consider themselves leader at that time. */
  scheduleRequests(count: number, durationMs: number): void {
    const { cluster } = this;
    const { random, nodes } = cluster;
    for (let i = 0, timeMs = 300; i < count; i++) {
      const type = nextBoolean(random, 0.65) ? 'put' : 'get';
      const key = pickRandom(random, this.workload.keys);
      const anyNode = nextBoolean(random, 0.15) ? [pickRandom(random, nodes)] : null;
      // Some requests follow the previous one closely, so that several entries are in flight.
      timeMs = nextBoolean(random, 0.3) ? timeMs + 3 : nextInt(random, 200, durationMs - 50);
      cluster.scheduleOptional(timeMs, () => {
        for (const node of anyNode ?? this.elections.listLeaders(cluster.running))
          this.request(node, type, key);
      });
    }
  }

  /** Stops the network faults, and requires the running nodes to serve requests and to catch up. */
  expectRecovery(): void {
    this.clearFaults();
    // A read must not depend on an earlier write in the same term.
    if (this.readsFirst) this.expectSuccess('get');
    this.expectSuccess('put', 'last');
    for (const key of this.workload.keys) this.expectSuccess('get', key);
    this.expectCatchUp();
  }

  /** Requires the running nodes to apply all committed entries and to answer their clients, without new requests. */
  expectCatchUp(): void {
    const { cluster, checker, elections } = this;
    const hasNewTerm = () => cluster.running.some((node) => elections.getTerm(node) > this.servedTerm);
    const isDone = () => checker.findPending(cluster.running) === null;
    cluster.runUntil(this.getDeadlineMs(), () => isDone() || hasNewTerm());
    if (!isDone() && hasNewTerm()) {
      // A new leader learns what is committed only by committing an entry of its own term.
      this.clearFaults();
      this.expectStableLeader();
      this.expectSuccess('put', 'last');
      cluster.runUntil(this.getDeadlineMs(), isDone);
    }
    cluster.expectProgress(0);
  }

  /** Requires these requests to an established leader to succeed. */
  expectReplies(ids: readonly string[]): void {
    const { cluster, checker } = this;
    const operations = ids.flatMap((id) => checker.operations.get(id) ?? []);
    cluster.expectProgress(this.getDeadlineMs(), () => {
      const incomplete = operations.find(({ status }) => status !== 'succeeded');
      return incomplete === undefined ? null : checker.explainIncomplete(incomplete);
    });
  }

  /** Sends a request to the leader until one succeeds. It is repeated after a refusal or a change of leader. */
  expectSuccess(type: 'put' | 'get', key = this.workload.key): void {
    const { cluster, checker, elections } = this;
    const sinceMs = cluster.nowMs;
    const endMs = sinceMs + this.getDeadlineMs();
    for (;;) {
      const leader = this.expectLeader();
      this.servedTerm = elections.getTerm(leader);
      const id = this.request(leader, type, key);
      const operation = checker.operations.get(id);
      const isOver = () =>
        operation?.status !== 'waiting' || elections.findLeader(cluster.running) !== leader;
      cluster.runUntil(Math.max(replicationMs, endMs - cluster.nowMs), isOver);
      if (operation === undefined || this.hasSucceeded(id)) return;
      if (cluster.nowMs >= endMs)
        cluster.expectProgress(
          0,
          () =>
            elections.findInstability(cluster.running, cluster.nowMs, sinceMs) ??
            checker.explainIncomplete(operation),
        );
      cluster.runFor(replicationMs);
    }
  }

  /**
   * Sends `count` writes, waits up to `maxMs` until each is done, and returns their ids. A refused write is replaced,
   * because a new leader may refuse clients until its no-op has committed (§8).
   */
  private putUntil(leader: string, count: number, maxMs: number, isDone: (id: string) => boolean): string[] {
    const { cluster, checker } = this;
    const endMs = cluster.nowMs + maxMs;
    const needsRetry = (id: string) => checker.operations.get(id)?.status === 'refused' && !isDone(id);
    let ids = Array.from({ length: count }, () => this.request(leader, 'put'));
    // The first retry is early, so that it still falls within a lease that a schedule is testing.
    for (let pauseMs = roundTripMs; ; pauseMs = Math.min(2 * pauseMs, replicationMs)) {
      cluster.runUntil(endMs - cluster.nowMs, () => ids.every(isDone) || ids.some(needsRetry));
      if (!ids.some(needsRetry) || !this.isLeader(leader) || cluster.nowMs + pauseMs >= endMs) return ids;
      cluster.runFor(pauseMs);
      ids = ids.map((id) => (needsRetry(id) ? this.request(leader, 'put') : id));
    }
  }

  /** Ends a run that has missed its situation. A program that cannot recover from there fails instead. */
  private assume(condition: boolean, reason: string): void {
    if (!condition) this.expectRecovery();
    this.cluster.assume(condition, reason);
  }

  private getDeadlineMs(): number {
    const lengths = [...this.logs.values()].map((log) => log.getEnd().lastLogIndex);
    return recoveryMs + perEntryMs * Math.min(this.checker.operations.size, Math.max(...lengths));
  }
}

const ordinaryKeys = ['x', 'y', 'lunch', 'dinner', 'menu/today', '점심', '7'];

/** Keys that a careless store confuses with each other. */
export const awkwardKeys = [
  '',
  'a',
  'A',
  ' a',
  'a.b=c:d',
  '1',
  '01',
  '점심',
  'k'.repeat(150),
  'k'.repeat(151),
];

/** Values that a careless store converts, or mistakes for a missing value. */
export const awkwardValues = [
  0,
  '',
  '1',
  1,
  -1.5,
  'null',
  ' Pizza "a=b:c"\n',
  '불고기 🍕',
  Number.MAX_SAFE_INTEGER,
  'v'.repeat(190),
];

/** Chooses the keys and values of one run. */
class Workload {
  readonly key: string;
  readonly keys: readonly string[];
  private readonly prefix: string | null;
  private count = 0;

  constructor(random: RandomState) {
    this.keys = shuffled(random, ordinaryKeys).slice(0, 2);
    this.key = pickRandom(random, this.keys);
    this.prefix = nextBoolean(random, 0.5) ? pickRandom(random, sampleValues) : null;
  }

  /** Returns a new value, so that a stale read cannot be mistaken for a current one. */
  nextValue(): Value {
    const number = this.count++;
    return this.prefix === null ? number : `${this.prefix}${number}`;
  }
}
