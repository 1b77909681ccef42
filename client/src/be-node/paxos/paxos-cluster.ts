import { type PaxosMessage, type PaxosState, paxos } from '@quorate/shared/consensus/paxos';
import { assert, type NodeId } from '@quorate/shared/core';
import { Cluster, you } from '../cluster.js';

/** So patient that nobody tries twice while a scene is played. */
const options = { retryMs: 5_000, backoffMs: 1_000, askMs: 2_000 };
/** A word's way through its client and both phases. */
const proposedWithinMs = 20;

/** The promises that your node has got of others, and what its Process has proposed with the last of them. */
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

  /** Takes a number above all that it has heard of, and comes as far as it can. */
  async propose(node: NodeId, word: string): Promise<void> {
    this.stage.give(node, 'propose', word, () => undefined);
    await this.pass(proposedWithinMs);
  }

  /** Your node wants this word, and comes as far as to propose one. */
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
    assert(accept !== undefined, 'a scene brings you enough promises');
    return { promises, accept };
  }
}
