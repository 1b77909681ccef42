import type { NodeId } from '@quorate/shared/core';
import { slowMotionTransitMs } from '@quorate/shared/runtime';
import { defineLesson, ruleValues } from '../../../activities/lesson/lesson.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { closeUpSpeed, watchingSpeed } from '../../../activities/stage/start.js';
import { createLinkCutFaults } from '../../../cluster/state/faults/partition-faults.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import {
  commit,
  createExamplePutCommand,
  getEpoch,
  propose,
  rankVoters,
  startZab,
  untilPhase,
} from '../set-up.js';
import { drawDiscovery, drawLowerEpoch, drawProposal } from './figures.js';
import { text } from './text.js';

/** The experiment's timeouts. A follower abandons a leader that is silent for `syncLimit` ticks. */
const shortTimeouts = { tickMs: 50, syncLimit: 4 };

/** A node that has accepted a new epoch rejects the proposals of earlier ones (Zab, phase 1). */
export const zabDiscovery = defineLesson({
  text,
  nodeCount: 3,
  rankVoters,
  code: {
    path: 'shared/src/protocols/zab/follower.ts',
    functionName: 'onLeaderInfo',
    load: () => import('../../../../../shared/src/protocols/zab/follower.ts?raw'),
  },
  steps: {
    delayed: { figure: drawProposal },
    newEpoch: { figure: drawDiscovery },
    report: { figure: drawDiscovery },
    predict: { figure: drawProposal, answer: 'neither' },
    rejected: { figure: drawProposal },
    explore: {},
    conclusion: { figure: drawLowerEpoch },
  },
  async *play(stage) {
    const { tea } = exampleValues.value;
    const { nodes, proposals, lateAck } = await startWithDelayedProposal(stage);
    const [former, elected, follower] = nodes;
    const others = [elected, follower];
    const oldEpoch = getEpoch(stage, former);
    yield { step: 'delayed', facts: { former, oldEpoch, tea } };

    const report = await stage.hold({ event: 'send', kind: 'AckEpoch' });
    await stage.setFaults(createLinkCutFaults([former], others));
    await stage.resume();
    await stage.untilEach(others, (node) => report.hasMatched() && getEpoch(stage, node) > oldEpoch);
    const epoch = getEpoch(stage, elected);
    yield { step: 'newEpoch', facts: { elected, follower, epoch } };

    await stage.setSpeed(closeUpSpeed);
    await report.release();
    await stage.resume();
    await untilPhase(stage, [elected], 'synchronization');
    yield { step: 'report', facts: { elected, follower } };

    await stage.setFaults([]);
    yield { step: 'predict', facts: { former, elected, follower, tea } };

    const releasedAt = stage.status.traceCursor;
    await proposals.release();
    await stage.resume();
    await untilProposalReceived(stage, others, releasedAt);
    yield { step: 'rejected', facts: { former, oldEpoch, epoch, tea } };
    yield { step: 'explore', facts: { tea } };

    // The follower's CEPOCH would make the old leader step down. Its late ACK makes it offer its epoch again.
    const request = await stage.hold({ event: 'send', kind: 'FollowerInfo' }, [follower]);
    await stage.setSpeed(watchingSpeed);
    await stage.setFaults(createLinkCutFaults([elected], [former, follower]));
    await stage.resume();
    await stage.until(request.hasMatched);
    await lateAck.release();
    await stage.until(() =>
      stage.events(releasedAt).some((event) => event.type === 'note' && event.code === 'epoch-refused'),
    );
    yield { step: 'conclusion', facts: { former, elected, follower, oldEpoch } };
  },
  experiment: {
    control: 'rule',
    values: ruleValues,
    nodeCount: 3,
    figure: drawProposal,
    async *run(stage, rule) {
      const unsafeDisabledRules = rule === 'off' ? ['reject-older-epochs'] : [];
      const { nodes, proposals, lateAck, index } = await startWithDelayedProposal(stage, {
        ...shortTimeouts,
        unsafeDisabledRules,
      });
      const [former, elected, follower] = nodes;
      await lateAck.release();
      await replaceSilentLeader(stage, former, elected, follower);
      yield;

      await stage.setSpeed(watchingSpeed);
      await proposals.release();
      await stage.runFor(3 * slowMotionTransitMs);
      const isCommitted = stage.observe(former)?.commitIndex === index;
      if (isCommitted) {
        // The follower repeats its ACK-E, which now names a transaction that the new epoch lacks.
        await stage.fireTimer(follower, 'tick');
        await stage.resume();
        await untilPhase(stage, [follower], 'synchronization');
      }
      const isLost = [elected, follower].every((node) => stage.observe(node)?.lastIndex !== index);
      return { isViolation: isCommitted && isLost, tea: exampleValues.value.tea };
    },
  },
});

/**
 * Commits one transaction, and holds the proposals of a second. Also holds the last node's ACK of the first,
 * and keeps any later leader from completing synchronization.
 */
async function startWithDelayedProposal(stage: Stage, options = {}) {
  const { pizza, tea } = exampleValues.value;
  const nodes = await startZab(stage, 3, options);
  const [leader, , follower] = nodes;
  const lateAck = await stage.hold({ event: 'send', kind: 'Ack' }, [follower]);
  await commit(stage, leader, createExamplePutCommand('lunch', pizza), nodes);
  for (const kind of ['Diff', 'NewLeader']) await stage.hold({ event: 'send', kind });
  const proposals = await stage.hold({ event: 'send', kind: 'Propose' }, [leader]);
  await stage.setSpeed(watchingSpeed);
  const index = await propose(stage, leader, createExamplePutCommand('drink', tea), [leader]);
  return { nodes, proposals, lateAck, index };
}

/** Makes the followers time out and complete discovery. No link breaks, so the old leader still counts their ACKs. */
async function replaceSilentLeader(
  stage: Stage,
  former: NodeId,
  elected: NodeId,
  follower: NodeId,
): Promise<void> {
  const { tickMs, syncLimit } = shortTimeouts;
  await stage.setSpeed(1);
  await stage.hold({ event: 'send', kind: 'Notification' }, [former]);
  await stage.runFor(tickMs * (syncLimit + 1));
  for (const node of [elected, follower]) await stage.fireTimer(node, 'tick');
  await stage.resume();
  await stage.until(() => stage.observe(elected)?.votes?.[follower]);
  await stage.pause();
  await stage.fireTimer(elected, 'settle');
  await stage.resume();
  await untilPhase(stage, [elected], 'synchronization');
}

function untilProposalReceived(stage: Stage, nodes: readonly NodeId[], since: number): Promise<void> {
  return stage.untilEach(nodes, (node) =>
    stage
      .events(since)
      .some((event) => event.node === node && event.type === 'delivered' && event.info.kind === 'Propose'),
  );
}
