import type { NodeId } from '@quorate/protocols/core';
import { slowMotionTransitMs } from '@quorate/runtime';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import {
  broadcastPartially,
  crashAfterCopies,
  dataMessages,
  listNodesYetToUpdateSuspicion,
  listRunningNodes,
  measureAgreement,
  startBroadcastRun,
  textbookReliableBroadcast,
  untilDelivered,
  untilSuspected,
} from '../set-up.js';
import prose from './en.md';
import { drawRelays } from './figures.js';
import { text } from './text.js';

/** How long the failure detector takes to suspect a disconnected node: one round of indirect probes. */
const probeMs = 2.5 * slowMotionTransitMs;

const commonFacts = { sender: String, holder: String, one: String, other: String, tea: String };

/** Receivers relay the messages of a suspected sender (Cachin, Guerraoui and Rodrigues, section 3.3). */
export const reliableBroadcast = defineLesson({
  prose,
  text,
  nodeCount: 4,
  code: {
    path: 'shared/protocols/src/reliable/reliable.ts',
    functionName: 'onSuspected',
    load: () => import('../../../../../shared/protocols/src/reliable/reliable.ts?raw'),
  },
  steps: {
    halfway: { figure: (run) => drawRelays(run) },
    predict: { figure: (run) => drawRelays(run), answer: 'three' },
    relayed: { figure: (run) => drawRelays(run) },
    explore: {},
  },
  facts: {
    halfway: commonFacts,
    predict: commonFacts,
    relayed: commonFacts,
  },
  async *play(stage) {
    const { tea } = exampleValues.value;
    const voters = await startBroadcastRun(stage, 'reliable', 4, textbookReliableBroadcast);
    const [sender, holder, one, other] = voters;
    const facts = { sender, holder, one, other, tea };
    await stage.setSpeed(watchingSpeed);
    // This hold also covers the holder, which relays as soon as a link closes, even while the run is paused.
    const firstRelays = await broadcastPartially(stage, { message: tea, sender, receivers: [holder] });
    // A sender whose tab is reopened would complete the broadcast from its disk.
    await stage.hold(dataMessages, [sender]);
    yield { step: 'halfway', facts, task: { action: 'closeTab', nodes: [sender] } };

    await runUntilSuspected(stage, sender);
    yield { step: 'predict', facts };

    // On real tabs, a relay of the second round could overtake one of the first.
    const laterRelays = [
      await stage.hold(dataMessages, [one, other]),
      await stage.hold({ ...dataMessages, exceptTo: voters }, [holder]),
    ];
    await firstRelays.release();
    await stage.resume();
    await untilDelivered(stage, tea, [one, other]);
    for (const hold of laterRelays) await hold.release();
    await untilDelivered(stage, tea, listRunningNodes(stage));
    await stage.runFor(2 * slowMotionTransitMs);
    yield { step: 'relayed', facts };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'target',
    values: [0, 1, 2, 3],
    nodeCount: 4,
    figure: (run, _copies, result) => drawRelays(run, result !== undefined),
    click: (lastReached) => lastReached,
    async *run(stage, copies) {
      const { tea } = exampleValues.value;
      await startBroadcastRun(stage, 'reliable', 4, textbookReliableBroadcast);
      yield;

      await crashAfterCopies(stage, tea, copies);
      await stage.setSpeed(watchingSpeed);
      await stage.runFor(probeMs + slowMotionTransitMs);
      return { ...measureAgreement(stage, tea), copies };
    },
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
  await stage.setSpeed(watchingSpeed);
}
