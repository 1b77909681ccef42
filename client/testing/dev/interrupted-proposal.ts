import type { NodeId } from '@quorate/shared/core';
import { takeNodes, without } from '../../src/activities/stage/nodes.js';
import type { Stage } from '../../src/activities/stage/stage.js';

type InterruptedProposal = {
  readonly value: string;
  readonly proposer: NodeId;
  /** The only node besides the proposer that accepts the value. */
  readonly acceptor: NodeId;
  /** The nodes that promise but do not accept. With the proposer and `acceptor`, they must form a quorum. */
  readonly promisers: readonly NodeId[];
};

/**
 * Crashes a Paxos proposer in phase 2, when exactly one other node has accepted its value and stored it on
 * disk. Leaves the run paused, before that node has reported its acceptance to anyone.
 */
async function interruptProposal(
  stage: Stage,
  { value, proposer, acceptor, promisers }: InterruptedProposal,
): Promise<void> {
  const holds = [
    await stage.hold({ event: 'send', exceptTo: [acceptor, ...promisers] }, [proposer]),
    await stage.hold({ event: 'send', minEntries: 1, to: promisers }, [proposer]),
  ];
  await stage.runTo({ event: 'send', kind: 'Accepted' }, [acceptor], () =>
    stage.beginSubmit(proposer, value),
  );
  await stage.crash(proposer);
  for (const hold of holds) await hold.release();
}

/**
 * Interrupts a proposal, and also crashes the nodes that only promised. With an odd number of voters, at least
 * five, exactly a quorum is left running, so the next proposer is certain to learn of the accepted value.
 */
export async function leaveQuorumWithOneAcceptance(
  stage: Stage,
  proposer: NodeId,
  value: string,
): Promise<void> {
  const others = without(stage.status.voters, proposer);
  const [acceptor] = takeNodes(1, others);
  const promisers = others.slice(1, others.length / 2);
  await interruptProposal(stage, { value, proposer, acceptor, promisers });
  await stage.crash(...promisers);
}
