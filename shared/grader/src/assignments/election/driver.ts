import type { RandomState } from '@quorate/protocols/core';
import { listSends } from '../common/rules.js';
import type { TestNetwork } from '../harness/network.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { Envelope, NodeRules } from '../harness/types.js';
import { ElectionChecker, stableMs } from './checker.js';
import { type ElectionStep, type ElectionText, isFromLeader, type TermMessage } from './rules.js';
import { VoterRules } from './voter-rules.js';

/** How long a cluster may take to make progress after the faults have stopped. */
export const recoveryMs = 5_000;
/** Longer than any election timeout that the statement allows. */
const timeoutMs = 2_000;
/** How long a schedule waits for a deferred vote. It is shorter than an election timeout. */
const maxVoteDelayMs = 100;
/** Longer than a round trip during a scripted schedule. */
export const roundTripMs = 8;

/** A cluster of either the election assignment or the Raft assignment. */
export type ElectionCluster<Message extends TermMessage> = Omit<
  TestCluster,
  'network' | 'scripted' | 'checker' | 'request' | 'sendAs' | 'onStep' | 'addRules'
> & {
  readonly network: TestNetwork<Message>;
  readonly scripted: Map<string, (envelope: Envelope<Message>) => void>;
  sendAs(from: string, to: string, message: Message): void;
  onStep(listener: (step: ElectionStep) => void): void;
  addRules(node: string, rules: NodeRules<ElectionStep>): void;
};

/** Drives the elections of one test run, whether the program sets timeouts, polls a deadline or counts ticks. */
export class ElectionDriver<Message extends TermMessage = TermMessage> {
  readonly elections: ElectionChecker;
  /** The nodes that did not grant the latest vote request. They may wait for their own timeout first (§6). */
  private readonly refusers = new Set<string>();
  /** The nodes that have not answered the latest vote request. */
  private readonly silentVoters = new Set<string>();
  /** Whether the program has answered a vote request from a timer. */
  private defersVotes = false;
  private partCount = 0;

  constructor(
    readonly cluster: ElectionCluster<Message>,
    readonly electionText: ElectionText,
  ) {
    this.elections = new ElectionChecker(cluster.nodes, electionText, false);
    for (const node of cluster.nodes) cluster.addRules(node, new VoterRules(electionText));
    cluster.onStep((step) => {
      const { node, input, actions } = step;
      this.elections.afterStep(step);
      const replies = listSends(actions).filter(({ message }) => message.type === 'RequestVoteReply');
      const hasGranted = replies.some(({ message }) => message.voteGranted);
      if (input.kind === 'message' && input.message.type === 'RequestVote') {
        this.silentVoters.add(node);
        if (!hasGranted) this.refusers.add(node);
      }
      if (replies.length === 0) return;
      this.silentVoters.delete(node);
      if (input.kind !== 'timer') return;
      this.defersVotes = true;
      if (hasGranted) this.refusers.delete(node);
    });
  }

  /** Runs a part of a schedule, unless shrinking has removed it. Each part has its own generator. */
  runOptional(part: (random: RandomState) => void): void {
    const name = `part${++this.partCount}`;
    if (this.cluster.recorder.allows(name)) part(this.cluster.recorder.createRandom(name));
  }

  isLeader(node: string): boolean {
    return this.elections.listLeaders(this.cluster.running).includes(node);
  }

  /**
   * Speeds up the network, and lets only leaders and `candidate` run their timers. Timers are held by node, because
   * a program may drive both elections and heartbeats from either timer.
   */
  controlElections(candidate?: string): void {
    this.cluster.network.latencyMs = { min: 1, max: 3 };
    this.cluster.holdTimers((node) => node !== candidate && !this.isLeader(node));
  }

  /** Makes a node start an election, unless it is a leader. */
  timeOut(node: string): void {
    const { cluster, elections } = this;
    const before = elections.getCandidacyTerm(node);
    cluster.timeOut(node, timeoutMs, () => this.isLeader(node) || elections.getCandidacyTerm(node) > before);
  }

  /** Holds elections until a node leads the highest term, and returns whether it does. */
  tryToElect(node: string, attempts: number): boolean {
    const { cluster, elections } = this;
    const hasWon = () => this.isLeader(node) && elections.leadsLatestTerm(node);
    const { network } = cluster;
    const { route } = network;
    network.route = (envelope) =>
      envelope.from !== node && this.isCompeting(envelope) ? 'drop' : route(envelope);
    cluster.runUntil(roundTripMs, hasWon);
    for (let attempt = 0; attempt < attempts && !hasWon(); attempt++) {
      // A stale leader first learns the current term from the replies to its heartbeats.
      cluster.runUntil(120, () => !this.isLeader(node));
      if (attempt % 3 === 2) for (const voter of [...this.refusers]) this.timeOut(voter);
      if (attempt >= 2)
        cluster.runUntil(120, () => ![...this.refusers].some((voter) => this.isLeader(voter)));
      this.refusers.clear();
      this.silentVoters.clear();
      this.timeOut(node);
      this.controlElections(node);
      cluster.runUntil(roundTripMs, hasWon);
      if (!this.defersVotes) continue;
      // The voters' timers are held, including the one that sends their replies.
      for (const voter of [...this.silentVoters])
        cluster.timeOut(voter, maxVoteDelayMs, () => hasWon() || !this.silentVoters.has(voter));
      cluster.runUntil(roundTripMs, hasWon);
    }
    network.route = route;
    this.controlElections();
    return hasWon();
  }

  /** Stops the network faults, and lets all timers run. */
  clearFaults(): void {
    this.cluster.network.clearFaults();
    this.cluster.holdTimers([]);
  }

  /** Waits for a leader of the highest term, and returns it. */
  expectLeader(): string {
    const { cluster, elections } = this;
    const sinceMs = cluster.nowMs;
    cluster.expectProgress(recoveryMs, () => elections.findPending(cluster.running, cluster.nowMs, sinceMs));
    const leader = elections.findLeader(cluster.running);
    if (leader === undefined) throw new Error('nothing is pending, but there is no leader');
    return leader;
  }

  /** Waits for a stable leader, and requires it to stay for `durationMs`. */
  expectStableLeader(durationMs = 0): void {
    const { cluster, elections } = this;
    const sinceMs = cluster.nowMs;
    const findInstability = () => elections.findInstability(cluster.running, cluster.nowMs, sinceMs);
    // A leader that is elected just before the deadline needs time to prove stable.
    cluster.expectProgress(recoveryMs + stableMs, findInstability);
    if (durationMs === 0) return;
    cluster.runUntil(durationMs, () => findInstability() !== null);
    cluster.expectProgress(0, findInstability);
  }

  /** Returns whether a message could take its receiver's vote or reset its election timer. */
  private isCompeting({ to, message }: Envelope<Message>): boolean {
    if (message.type === 'RequestVote') return true;
    return isFromLeader(message) && message.term >= this.elections.getTerm(to) && !this.isLeader(to);
  }
}
