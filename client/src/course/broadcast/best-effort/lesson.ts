import type { NodeId } from '@quorate/protocols/core';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import {
  crashAfterCopies,
  dataMessages,
  letMessagesArrive,
  listRunningNodes,
  measureAgreement,
  startBroadcastRun,
  untilDelivered,
} from '../set-up.js';
import prose from './en.md';
import { drawCrash, drawRetransmission } from './figures.js';
import { text } from './text.js';

const options = { retransmitMs: 80 };
/** How long the cluster runs after the crash. A running sender would retransmit many times in this period. */
const waitMs = 2_000;

const commonFacts = {
  sender: String,
  reached: String,
  lossy: String,
  last: String,
  pizza: String,
  tea: String,
};

/** Some nodes never deliver a message whose sender crashes (Cachin, Guerraoui and Rodrigues, section 3.2). */
export const bestEffort = defineLesson({
  prose,
  text,
  nodeCount: 4,
  code: {
    path: 'shared/protocols/src/best-effort/best-effort.ts',
    functionName: 'broadcast',
    load: () => import('../../../../../shared/protocols/src/best-effort/best-effort.ts?raw'),
  },
  steps: {
    algorithm: { figure: drawRetransmission },
    delivered: { figure: drawRetransmission },
    predict: { figure: (run) => drawCrash(run, 2), answer: 'never' },
    missed: { figure: (run, facts) => drawCrash(run, 2, facts !== undefined) },
    explore: {},
  },
  facts: {
    algorithm: commonFacts,
    delivered: commonFacts,
    predict: commonFacts,
    missed: commonFacts,
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const [sender, reached, lossy, last] = await startBroadcastRun(stage, 'best-effort', 4, options);
    const facts = { sender, reached, lossy, last, pizza, tea };
    const broadcastWithLoss = async (message: string, receivers: readonly NodeId[]) => {
      await stage.setFaults([{ kind: 'cut', from: sender, to: lossy }]);
      await stage.resume();
      await stage.submit(sender, message);
      await untilDelivered(stage, message, receivers);
      await letMessagesArrive(stage);
    };
    await stage.setSpeed(watchingSpeed);
    await broadcastWithLoss(pizza, [reached, last]);
    yield { step: 'algorithm', facts };

    await stage.setFaults([]);
    await stage.resume();
    await untilDelivered(stage, pizza, listRunningNodes(stage), options.retransmitMs);
    yield { step: 'delivered', facts };

    await stage.hold({ ...dataMessages, exceptTo: [reached, lossy] }, [sender]);
    await broadcastWithLoss(tea, [reached]);
    yield { step: 'predict', facts, task: { action: 'closeTab', nodes: [sender] } };

    // A retransmission may still be on the cut link.
    await letMessagesArrive(stage);
    await stage.setFaults([]);
    await stage.releaseAll();
    await waitAtFullSpeed(stage);
    yield { step: 'missed', facts };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'target',
    values: [0, 1, 2, 3],
    nodeCount: 4,
    figure: (run, _copies, result) => drawCrash(run, 1, result !== undefined),
    click: (lastReached) => lastReached,
    async *run(stage, copies) {
      const { pizza } = exampleValues.value;
      await startBroadcastRun(stage, 'best-effort', 4, options);
      yield;

      await crashAfterCopies(stage, pizza, copies);
      await letMessagesArrive(stage);
      await waitAtFullSpeed(stage);
      return measureAgreement(stage, pizza);
    },
  },
});

async function waitAtFullSpeed(stage: Stage): Promise<void> {
  await stage.setSpeed(1);
  await stage.runFor(waitMs);
}
