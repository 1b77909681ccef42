import { defineLesson } from '../../../activities/lesson/lesson.js';
import { takeNodes, without } from '../../../activities/stage/nodes.js';
import { watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { drawRivalRequests } from '../figure-parts.js';
import { findSlot } from '../queries.js';
import {
  findDeceivedBackup,
  runAttack,
  sendRivalPrePrepares,
  startWithRivalRequests,
} from '../rival-requests.js';
import { phaseMs, untilExecuted, viewTimeout } from '../set-up.js';
import prose from './en.md';
import { drawEquivocation, drawNewView, drawViewChange } from './figures.js';
import { text } from './text.js';

/** What the primary sends to each backup in the experiment: 0 is pizza, and 1 is tea. */
const plans = { same: [0, 0, 0], oneTea: [0, 1, 0], twoTeas: [0, 1, 1], oneEach: [0, 1, null] } as const;

/** An equivocating primary cannot get two orders prepared, and a view change replaces it (PBFT, section 4.4). */
export const byzantinePrimary = defineLesson({
  prose,
  text,
  nodeCount: 4,
  code: {
    path: 'shared/protocols/src/pbft/new-view.ts',
    functionName: 'computeNewViewContents',
    load: () => import('../../../../../shared/protocols/src/pbft/new-view.ts?raw'),
  },
  steps: {
    requests: { figure: drawRivalRequests },
    predict: { figure: drawRivalRequests, answer: 'neither' },
    prepared: { figure: drawEquivocation },
    viewChange: { figure: drawViewChange },
    conclusion: { figure: drawNewView },
    explore: {},
  },
  facts: {
    requests: { primary: String, pizza: String, tea: String },
    predict: { primary: String, deceived: String, pizza: String, tea: String },
    prepared: { primary: String, matching: Array, deceived: String, pizza: String, tea: String },
    explore: { primary: String },
    viewChange: { primary: String, matching: Array, deceived: String },
    conclusion: { successor: String, pizza: String, tea: String },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const prePrepares = await startWithRivalRequests(stage, 4);
    const [primary, ...backups] = takeNodes(4, stage.status.voters);
    const [successor] = backups;
    yield {
      step: 'requests',
      facts: { primary, pizza, tea },
      task: { action: 'becomeByzantine', strategy: 'equivocating', nodes: [primary] },
    };

    const prepares = await sendRivalPrePrepares(stage, prePrepares, [primary]);
    const deceived = findDeceivedBackup(stage);
    const matching = without(backups, deceived);
    yield { step: 'predict', facts: { primary, deceived, pizza, tea } };

    // With the primary's COMMIT, two backups would execute the request.
    await stage.hold({ event: 'send' }, [primary]);
    await stage.setSpeed(watchingSpeed);
    await prepares.release();
    await stage.resume();
    await stage.until(() => matching.every((node) => findSlot(stage.observe(node), 1)?.commits === 2));
    await stage.runFor(phaseMs);
    yield { step: 'prepared', facts: { primary, matching, deceived, pizza, tea } };

    const newView = await stage.hold({ event: 'send', kind: 'NewView' });
    for (const node of matching) await stage.fireTimer(node, viewTimeout.timer);
    await stage.resume();
    await stage.until(() => stage.isLeader(successor));
    await stage.runFor(phaseMs);
    yield { step: 'viewChange', facts: { primary, matching, deceived } };

    await newView.release();
    await stage.resume();
    await untilExecuted(stage, backups, 1);
    await stage.runFor(phaseMs);
    yield { step: 'conclusion', facts: { successor, pizza, tea } };
    yield { step: 'explore', facts: { primary } };
  },
  experiment: {
    control: 'target',
    values: ['same', 'oneTea', 'twoTeas', 'oneEach'],
    nodeCount: 4,
    figure: drawEquivocation,
    async *run(stage, plan) {
      const executed = yield* runAttack(stage, 1, plans[plan]);
      return { isViolation: new Set(executed).size > 1, executed };
    },
  },
});
