import type { NodeId } from '@quorate/shared/core';
import { slowMotionTransitMs } from '@quorate/shared/runtime';
import { closeUpSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { broadcastPartially } from '../../scenarios/mid-broadcast-crash/script.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import {
  letMessagesArrive,
  listNodesYetToUpdateSuspicion,
  listRunningNodes,
  startBroadcastRun,
  textbookReliableBroadcast,
  untilDelivered,
  untilSuspected,
} from '../set-up.js';
import { SuspicionsPanel } from '../suspicions/SuspicionsPanel.js';
import { text } from './text.js';

/** How long the failure detector takes to suspect a disconnected node: one round of indirect probes. */
const probeMs = 2.5 * slowMotionTransitMs;

/** Receivers relay the messages of a suspected sender (Cachin, Guerraoui and Rodrigues, section 3.3). */
export const reliableBroadcast = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/reliable/reliable.ts',
    functionName: 'onSuspected',
    load: () => import('../../../../../shared/src/protocols/reliable/reliable.ts?raw'),
  },
  steps: {
    agreement: { panel: 'deliveries' },
    halfway: { panel: 'deliveries' },
    suspected: { panel: SuspicionsPanel },
    predict: { panel: 'deliveries', answer: 'relayed' },
    relayed: { panel: 'deliveries' },
    conclusion: { panel: 'deliveries' },
  },
  async *play(stage) {
    const { tea } = exampleValues.value;
    const [sender, one, other] = await startBroadcastRun(stage, 'reliable', 5, textbookReliableBroadcast);
    const facts = { sender, one, other, tea };
    // A closed link triggers relaying even while the run is paused, which would answer the question.
    await stage.hold({ event: 'send', kind: 'Relay' });
    yield { step: 'agreement', facts };

    await stage.setSpeed(closeUpSpeed);
    await broadcastPartially(stage, { message: tea, sender, receivers: [one, other] });
    await letMessagesArrive(stage);
    yield { step: 'halfway', facts, task: { action: 'closeTab', nodes: [sender] } };

    await runUntilSuspected(stage, sender);
    yield { step: 'suspected', facts };
    yield { step: 'predict', facts };

    await stage.releaseAll();
    await stage.resume();
    await untilDelivered(stage, tea, listRunningNodes(stage));
    await letMessagesArrive(stage);
    yield { step: 'relayed', facts };
    yield { step: 'conclusion', facts: {} };
  },
});

/** Runs until every node suspects the crashed node, and pauses. */
async function runUntilSuspected(stage: Stage, crashed: NodeId): Promise<void> {
  await stage.runFor(probeMs);
  if (listNodesYetToUpdateSuspicion(stage, crashed).length === 0) return;
  // If its tab was reopened for a moment, the detectors wait for a timeout, which takes minutes in slow motion.
  await stage.setSpeed(1);
  await stage.resume();
  await untilSuspected(stage, crashed);
  await stage.pause();
  await stage.setSpeed(closeUpSpeed);
}
