import { anyNodeWildcard } from '@quorate/shared/faults';
import { showMessagesInFlight, startRun, watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { textbookReliableBroadcast, untilStarted, untilSuspected } from '../set-up.js';
import { SuspicionsPanel } from '../suspicions/SuspicionsPanel.js';
import { text } from './text.js';

/**
 * Failure detector settings with short timeouts for slow motion. They are too short for real tabs at full
 * speed.
 */
const detector = {
  heartbeatMs: 50,
  intervalMaxMs: 100,
  deviationMinMs: 10,
  acceptablePauseMs: 0,
  indirectTimeoutMs: 60,
};
/**
 * The protocol's options. The short retransmission timers expire before the lesson's first step, so that
 * learners do not mistake their countdown rings in the diagram for the failure detector's timeouts.
 */
const options = { ...textbookReliableBroadcast, retransmitMs: 60, detector };
/**
 * The delay added to the slow node's messages. The node stays suspected for this long, because the message
 * that proves it is alive is delayed too.
 */
const delayMs = 800;
/**
 * The speed of the run while the learner waits for the delayed messages, which then take eight real seconds.
 */
const waitingSpeed = 1 / 10;

/** A failure detector suspects a slow node like a crashed one (Chandra and Toueg, sections 1 and 2). */
export const failureDetection = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/detector/suspicion.ts',
    functionName: 'shouldSuspect',
    load: () => import('../../../../../shared/src/detector/suspicion.ts?raw'),
  },
  steps: {
    heartbeats: { panel: SuspicionsPanel },
    detected: { panel: SuspicionsPanel },
    predict: { panel: SuspicionsPanel, answer: 'suspected' },
    mistaken: { panel: SuspicionsPanel },
    withdrawn: { panel: SuspicionsPanel },
    conclusion: { panel: SuspicionsPanel },
  },
  async *play(stage) {
    const [crashed, slow] = await startRun(stage, 'reliable', 5, options, watchingSpeed);
    await untilStarted(stage);
    await stage.runFor(2 * detector.heartbeatMs);
    await showMessagesInFlight(stage);
    yield {
      step: 'heartbeats',
      facts: { crashed, heartbeatMs: detector.heartbeatMs },
      task: { action: 'closeTab', nodes: [crashed] },
    };

    await stage.resume();
    await untilSuspected(stage, crashed);
    yield { step: 'detected', facts: { crashed } };

    await stage.setFaults([{ kind: 'delay', from: slow, to: anyNodeWildcard, ms: delayMs }]);
    yield { step: 'predict', facts: { crashed, slow, delayMs, heartbeatMs: detector.heartbeatMs } };

    await stage.resume();
    await untilSuspected(stage, slow);
    yield { step: 'mistaken', facts: { crashed, slow } };

    await stage.setSpeed(waitingSpeed);
    await stage.resume();
    await untilSuspected(stage, slow, false);
    yield { step: 'withdrawn', facts: { crashed, slow } };
    yield { step: 'conclusion', facts: {} };
  },
});
