import { type RaftMessage, type RaftState, raft } from '@quorate/shared/consensus/raft';
import { assert, type NodeId } from '@quorate/shared/core';
import { decodeOperation, encodeSaid } from '@quorate/shared/store';
import { Cluster, you } from '../cluster.js';

/** Basic Raft as in the paper, with timeouts long enough that no timer fires during a scenario. */
const options = {
  preVote: false,
  checkQuorum: false,
  electionTimeoutMinMs: 30_000,
  electionTimeoutMaxMs: 60_000,
  heartbeatMs: 10_000,
};
/** Time for one successful election and a few heartbeats. */
const calmMs = 100_000;
/** Time for a command to pass through the client and reach every log. */
const heardWithinMs = 20;

export class RaftCluster<Seen> extends Cluster<RaftState, RaftMessage, Seen> {
  constructor(look: (state: RaftState) => Seen) {
    super(raft, look);
  }

  begin(seed: number): Promise<void> {
    return this.open(seed, options);
  }

  /** Fires a node's election timer, so that it requests votes. */
  async stand(node: NodeId): Promise<void> {
    await this.stage.act({ type: 'fire', node, timer: 'election' });
  }

  /** Submits commands at a node, in order, and lets them replicate as far as the cuts allow. */
  async say(node: NodeId, ...words: readonly string[]): Promise<void> {
    // Results are ignored. The node's client retries on its own.
    for (const word of words)
      this.stage.request(node, decodeOperation(encodeSaid(node, word)), () => undefined);
    await this.pass(heardWithinMs);
  }

  /**
   * Heals the network and runs until all logs match and a node other than the learner's is the leader.
   * Returns that leader.
   */
  async calm(): Promise<NodeId> {
    await this.cut();
    await this.stage.act({ type: 'release', filter: { kinds: [], from: null, to: null } });
    do await this.pass(calmMs);
    while (this.#leader === null);
    if (this.#leader !== you) return this.#leader;
    const [other = you] = this.others;
    await this.elect(other);
    return other;
  }

  /** Starts an election at a node and asserts that it wins. */
  async elect(node: NodeId): Promise<void> {
    await this.stand(node);
    await this.settle();
    assert(this.#leader === node, 'the candidate must win the election');
  }

  #observed(node: NodeId) {
    const { observation } = this.stage.look(node);
    assert(observation !== null, 'no node may crash in a quiz');
    return observation;
  }

  /** The leader with the highest term, or null if there is no leader. */
  get #leader(): NodeId | null {
    const leaders = this.nodes.filter((node) => this.#observed(node).role === 'leader');
    return leaders.sort((a, b) => this.#observed(a).reign - this.#observed(b).reign).at(-1) ?? null;
  }
}
