import type { NodeId } from '@quorate/shared/core';
import { defineLesson, type StudentTask } from '../../lesson.js';
import { without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import { findSlot, listViolatedInvariants, splitByBatch } from '../queries.js';
import { type HeldProposal, proposeBatch, runPrePreparePhase, startPbft, untilExecuted } from '../set-up.js';
import { QuorumsFigure, VotesFigure } from './OverlapFigure.js';
import { type Overlap, text } from './text.js';

/** Two quorums share f + 1 replicas, so agreement holds unless more than f are Byzantine (PBFT, section 4.2). */
export const whyThreeFPlusOne = defineLesson({
  text,
  nodeCount: 7,
  code: {
    path: 'shared/src/core/quorum.ts',
    functionName: 'byzantineQuorumSize',
    load: () => import('../../../../../shared/src/core/quorum.ts?raw'),
  },
  steps: {
    overlap: { panel: QuorumsFigure },
    collude: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'both' },
    violated: { panel: VotesFigure },
    seven: { panel: QuorumsFigure },
    holds: { panel: VotesFigure },
    conclusion: { panel: QuorumsFigure },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const [primary, partner, third, fourth] = await startPbft(stage, 4);
    const colluders = [primary, partner];
    const amongFour = await proposeBatch(stage, [third, pizza], [fourth, tea]);
    yield { step: 'overlap', facts: { onlyA: [fourth], both: colluders, onlyB: [third] } };
    yield { step: 'collude', facts: { primary, partner, pizza, tea }, task: collude(colluders) };

    const prepares = await runPrePreparePhase(stage, amongFour);
    const votes = { ...splitVotes(stage, primary, partner, amongFour), pizza, tea };
    yield { step: 'predict', facts: { ...votes, primary, partner } };

    await prepares.release();
    await stage.resume();
    await untilExecuted(stage, [third, fourth], amongFour.sequence);
    await stage.until(() => listViolatedInvariants(stage.cluster.safety()).includes('agreement'));
    yield { step: 'violated', facts: votes };

    const [a, b, c, d, e, f, g] = await startPbft(stage, 7);
    const amongSeven = await proposeBatch(stage, [c, pizza], [d, tea]);
    const quorums = { onlyA: [d, f], both: [a, b, c], onlyB: [e, g] };
    yield { step: 'seven', facts: { ...quorums, colluders: [a, b] }, task: collude([a, b]) };

    await (await runPrePreparePhase(stage, amongSeven)).release();
    const split = splitVotes(stage, a, b, amongSeven);
    await stage.resume();
    for (const side of [split.onlyA, split.onlyB]) {
      const countAt = (node: NodeId) => findSlot(stage.observe(node), amongSeven.sequence)?.prepares;
      await stage.until(() => side.every((node) => countAt(node) === side.length + split.both.length));
    }
    yield { step: 'holds', facts: { ...split, pizza, tea } };
    yield { step: 'conclusion', facts: quorums };
  },
});

/**
 * Returns the student task that makes the first two replicas equivocate. Because they are adjacent in the
 * replica list, both send the reversed order to the same backups. The `colluding` strategy is not used,
 * because it attacks only when more than f nodes are Byzantine.
 */
function collude(nodes: readonly NodeId[]): StudentTask {
  return { action: 'becomeByzantine', strategy: 'equivocating', nodes };
}

/** Returns who votes for the original order (A) and who for the reversed one (B). */
function splitVotes(stage: Stage, primary: NodeId, partner: NodeId, { sequence }: HeldProposal): Overlap {
  const correct = without(stage.status.voters, primary, partner);
  const { matching, conflicting } = splitByBatch(stage, primary, correct, sequence);
  return { onlyA: matching, both: [primary, partner], onlyB: conflicting };
}
