import { assert, type NodeId } from '@quorate/shared/core';
import { type PaxosMessage, type PaxosState, paxos } from '@quorate/shared/protocols/paxos';
import { QuizCluster, studentNodeId } from '../quiz-cluster.js';

/** Timeouts long enough that no proposer retries during a scenario. */
const options = { retryMs: 5_000, backoffMs: 1_000, askMs: 2_000 };
/** How long a proposal takes to complete both Paxos phases after it is submitted, in simulated ms. */
const proposedWithinMs = 20;

/**
 * A proposal made by the node that the student plays in the quiz: the promises that it received, and the
 * Accept message that it then sent.
 */
export type CapturedProposal = {
  readonly promises: readonly (Extract<PaxosMessage, { type: 'promise' }> & { readonly from: NodeId })[];
  readonly accept: Extract<PaxosMessage, { type: 'accept' }>;
};

export class PaxosQuizCluster<Seen> extends QuizCluster<PaxosState, PaxosMessage, Seen> {
  constructor(snapshot: (state: PaxosState) => Seen) {
    super(paxos, snapshot);
  }

  begin(seed: number): Promise<void> {
    return this.open(seed, options);
  }

  /**
   * Makes a node propose a value with a new ballot, and runs the cluster until only deliberately delayed
   * messages remain.
   */
  async propose(node: NodeId, value: string): Promise<void> {
    this.driver.submitValue(node, 'propose', value, () => undefined);
    await this.advance(proposedWithinMs);
  }

  /**
   * Makes the node that the student plays propose a value, and captures the promises that it receives and the
   * Accept message that it sends.
   */
  async proposeAtLearnerNode(value: string): Promise<CapturedProposal> {
    const delivered = await this.recordDeliveries(() => this.propose(studentNodeId, value));
    const promises = delivered.flatMap(({ from, message }) =>
      message.type === 'promise' && from !== studentNodeId ? [{ ...message, from }] : [],
    );
    const [accept] = delivered
      .flatMap(({ effects }) => effects)
      .flatMap((effect) =>
        effect.type === 'send' && effect.message.type === 'accept' ? [effect.message] : [],
      );
    assert(accept !== undefined, "the learner's node must receive a quorum of promises");
    return { promises, accept };
  }
}
