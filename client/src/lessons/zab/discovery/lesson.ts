import { createLinkCutFaults } from '../../../model/faults/partition-faults.js';
import { closeUpSpeed, showMessagesInFlight, watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import {
  commit,
  createExamplePutCommand,
  getEpoch,
  propose,
  startZab,
  untilElected,
  untilPhase,
} from '../set-up.js';
import { text } from './text.js';

/** A node that has accepted a new epoch rejects the proposals of earlier ones (Zab, phase 1). */
export const zabDiscovery = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/zab/follower.ts',
    functionName: 'onLeaderInfo',
    load: () => import('../../../../../shared/src/protocols/zab/follower.ts?raw'),
  },
  steps: {
    delayed: { panel: 'nodes' },
    elected: { panel: 'nodes' },
    newEpoch: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'rejected' },
    rejected: { panel: 'nodes' },
    conclusion: { panel: 'nodes' },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const { nodes } = await startZab(stage);
    const [leader, ...others] = nodes;
    const oldEpoch = getEpoch(stage, leader);
    await commit(stage, leader, createExamplePutCommand('lunch', pizza), nodes);
    const proposals = await stage.hold({ event: 'send', kind: 'Propose' }, [leader]);
    const entry = await propose(stage, leader, createExamplePutCommand('drink', tea), [leader]);
    yield { step: 'delayed', facts: { leader, oldEpoch, tea }, entry };

    const currentEpochs = await stage.hold({ event: 'send', kind: 'FollowerInfo' });
    await stage.setFaults(createLinkCutFaults([leader], others));
    await stage.setSpeed(watchingSpeed);
    await stage.resume();
    const elected = await untilElected(stage, others);
    yield { step: 'elected', facts: { leader, elected } };

    const epochAcks = await stage.hold({ event: 'send', kind: 'AckEpoch' });
    await stage.setSpeed(closeUpSpeed);
    await currentEpochs.release();
    await stage.resume();
    await stage.until(() => others.every((node) => getEpoch(stage, node) > oldEpoch));
    const epoch = getEpoch(stage, elected);
    yield { step: 'newEpoch', facts: { elected, oldEpoch, epoch } };

    // On reconnecting, both leaders announce themselves, which would distract from the proposals.
    await stage.hold({ event: 'send', kind: 'Notification' });
    await stage.setFaults([]);
    const releasedAt = stage.status.traceCursor;
    await proposals.release();
    await showMessagesInFlight(stage);
    yield { step: 'predict', facts: { leader, elected, oldEpoch, tea }, entry };

    await stage.resume();
    await stage.until(() => countReceivedProposals(stage, releasedAt) >= others.length);
    yield { step: 'rejected', facts: { leader, oldEpoch, epoch, tea }, entry };

    await stage.hold({ event: 'send', kind: 'NewLeader' });
    await epochAcks.release();
    await stage.resume();
    await untilPhase(stage, others, 'synchronization');
    yield { step: 'conclusion', facts: { elected } };
  },
});

function countReceivedProposals(stage: Stage, since: number): number {
  return stage.events(since).filter((event) => event.type === 'delivered' && event.info.kind === 'Propose')
    .length;
}
