import { defineLesson } from '../../../activities/lesson/lesson.js';
import { takeNodes, without } from '../../../activities/stage/nodes.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { drawContest } from '../figure-parts.js';
import { listViolatedInvariants } from '../queries.js';
import {
  findDeceivedBackup,
  runAttack,
  sendRivalPrePrepares,
  startWithRivalRequests,
} from '../rival-requests.js';
import { untilExecuted } from '../set-up.js';
import prose from './en.md';
import { drawAttack, drawBound, drawQuorums, drawVotes } from './figures.js';
import { text } from './text.js';

/** Two quorums share f + 1 replicas, so agreement holds unless more than f are Byzantine (PBFT, section 4.2). */
export const whyThreeFPlusOne = defineLesson({
  prose,
  text,
  nodeCount: 4,
  code: {
    path: 'shared/protocols/src/core/quorum.ts',
    functionName: 'byzantineQuorumSize',
    load: () => import('../../../../../shared/protocols/src/core/quorum.ts?raw'),
  },
  steps: {
    overlap: { figure: drawQuorums },
    predict: { figure: drawAttack, answer: 'two' },
    violated: { figure: (run, facts) => (facts === undefined ? drawAttack(run) : drawVotes(run)) },
    conclusion: { figure: drawBound },
    explore: {},
  },
  facts: {
    overlap: { primary: String, partner: String },
    predict: {
      primary: String,
      partner: String,
      other: String,
      deceived: String,
      pizza: String,
      tea: String,
    },
    violated: { other: String, deceived: String, pizza: String, tea: String },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const prePrepares = await startWithRivalRequests(stage, 4);
    const [primary, partner, ...correct] = takeNodes(4, stage.status.voters);
    const colluders = [primary, partner];
    yield {
      step: 'overlap',
      facts: { primary, partner },
      task: { action: 'becomeByzantine', strategy: 'colluding', nodes: colluders },
    };

    const prepares = await sendRivalPrePrepares(stage, prePrepares, colluders);
    const deceived = findDeceivedBackup(stage);
    const [other] = takeNodes(1, without(correct, deceived));
    yield { step: 'predict', facts: { primary, partner, other, deceived, pizza, tea } };

    await prepares.release();
    await stage.resume();
    await untilExecuted(stage, correct, 1);
    await stage.until(() => listViolatedInvariants(stage.cluster.safety()).includes('agreement'));
    yield { step: 'violated', facts: { other, deceived, pizza, tea } };
    yield { step: 'conclusion', facts: {} };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'target',
    // Clusters of 3f and 3f + 1 replicas. At these sizes, the implementation's quorum is n − f.
    values: [3, 4, 6, 7],
    nodeCount: 7,
    figure: (run, _, result) => (result === undefined ? drawContest(run) : drawVotes(run)),
    async *run(stage, n) {
      const f = Math.floor(n / 3);
      const requests = Array.from({ length: n - f }, (_, i) => (i < (n - f) / 2 ? 0 : 1));
      const executed = yield* runAttack(stage, f, requests);
      return { isViolation: new Set(executed).size > 1 };
    },
  },
});
