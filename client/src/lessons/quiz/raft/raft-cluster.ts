import { assert, type NodeId } from '@quorate/shared/core';
import { type RaftMessage, type RaftState, raft } from '@quorate/shared/protocols/raft';
import { decodeOperation, encodeChatCommand } from '@quorate/shared/store';
import { QuizCluster, studentNodeId } from '../quiz-cluster.js';

/**
 * The options for basic Raft as in the paper, with timeouts long enough that no timer fires during a
 * scenario.
 */
const options = {
  preVote: false,
  checkQuorum: false,
  electionTimeoutMinMs: 30_000,
  electionTimeoutMaxMs: 60_000,
  heartbeatMs: 10_000,
};
/** Time for one successful election and a few heartbeats. */
const stabiliseMs = 100_000;
/** Time for a command to pass through the client and reach every log. */
const replicationMs = 20;

export class RaftQuizCluster<Seen> extends QuizCluster<RaftState, RaftMessage, Seen> {
  constructor(snapshot: (state: RaftState) => Seen) {
    super(raft, snapshot);
  }

  begin(seed: number): Promise<void> {
    return this.open(seed, options);
  }

  /** Fires a node's election timer, so that it requests votes. */
  async startElection(node: NodeId): Promise<void> {
    this.driver.fireTimer(node, 'election');
  }

  /**
   * Submits commands at a node, in order, and lets them replicate as far as the current network partitions
   * allow.
   */
  async submit(node: NodeId, ...words: readonly string[]): Promise<void> {
    // Results are ignored. The node's client retries on its own.
    for (const value of words)
      this.driver.request(node, decodeOperation(encodeChatCommand(node, value)), () => undefined);
    await this.advance(replicationMs);
  }

  /**
   * Heals the network and runs the cluster until all logs match and a node other than the student's is
   * leader. Returns that leader.
   */
  async stabilise(): Promise<NodeId> {
    await this.cut();
    this.driver.network.release({ kinds: [], from: null, to: null });
    do await this.advance(stabiliseMs);
    while (this.#leader === null);
    if (this.#leader !== studentNodeId) return this.#leader;
    const [other = studentNodeId] = this.others;
    await this.elect(other);
    return other;
  }

  /** Starts an election at a node and asserts that it wins. */
  async elect(node: NodeId): Promise<void> {
    await this.startElection(node);
    await this.settle();
    assert(this.#leader === node, 'the candidate must win the election');
  }

  #observed(node: NodeId) {
    const { observation } = this.driver.inspect(node);
    assert(observation !== null, 'no node may crash in a quiz');
    return observation;
  }

  /** The leader with the highest term, or null if there is no leader. */
  get #leader(): NodeId | null {
    const leaders = this.nodes.filter((node) => this.#observed(node).role === 'leader');
    return leaders.sort((a, b) => this.#observed(a).epoch - this.#observed(b).epoch).at(-1) ?? null;
  }
}
