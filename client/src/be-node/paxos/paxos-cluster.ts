import { type PaxosMessage, type PaxosState, paxos } from '@quorate/shared/consensus/paxos';
import { assert, type NodeId } from '@quorate/shared/core';
import { Cluster, you } from '../cluster.js';

/** Timeouts long enough that no proposer retries during a scenario. */
const options = { retryMs: 5_000, backoffMs: 1_000, askMs: 2_000 };
/** Time for a proposal to pass through the client and both Paxos phases. */
const proposedWithinMs = 20;

/**
 * The promises that the learner's node received from other nodes, and the Accept message that it sent in
 * response.
 */
export type Proposed = {
  readonly promises: readonly (Extract<PaxosMessage, { type: 'promise' }> & { readonly from: NodeId })[];
  readonly accept: Extract<PaxosMessage, { type: 'accept' }>;
};

export class PaxosCluster<Seen> extends Cluster<PaxosState, PaxosMessage, Seen> {
  constructor(look: (state: PaxosState) => Seen) {
    super(paxos, look);
  }

  begin(seed: number): Promise<void> {
    return this.open(seed, options);
  }

  /** Makes a node propose a value with a new ballot, and runs as far as the held messages allow. */
  async propose(node: NodeId, word: string): Promise<void> {
    this.stage.give(node, 'propose', word, () => undefined);
    await this.pass(proposedWithinMs);
  }

  /** Makes the learner's node propose a value, and captures its promises and the resulting Accept message. */
  async proposeYours(word: string): Promise<Proposed> {
    const delivered = await this.watch(() => this.propose(you, word));
    const promises = delivered.flatMap(({ from, message }) =>
      message.type === 'promise' && from !== you ? [{ ...message, from }] : [],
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
