import { slowMotionTransitMs } from '@quorate/runtime';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import { listNodeSets, pickNodes } from '../../../activities/lesson/node-set.js';
import { without } from '../../../activities/stage/nodes.js';
import { closeUpSpeed, watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { listChosenValues, sendPrepare, startPaxos, untilEachStateMatches } from '../set-up.js';
import prose from './en.md';
import { drawPhase1, drawPhase2, drawQuestion } from './figures.js';
import { text } from './text.js';

/** Each phase needs a majority of the acceptors, and the two may differ (Paxos Made Simple, section 2.2). */
export const choosingOneValue = defineLesson({
  prose,
  text,
  nodeCount: 5,
  code: {
    path: 'shared/protocols/src/paxos/acceptor.ts',
    functionName: 'onAccept',
    load: () => import('../../../../../shared/protocols/src/paxos/acceptor.ts?raw'),
  },
  steps: {
    roles: { figure: drawQuestion, answer: 'number' },
    prepare: { figure: drawPhase1 },
    promise: { figure: drawPhase1 },
    predict: { figure: drawPhase2, answer: 'all' },
    chosen: { figure: drawPhase2 },
    explore: {},
  },
  facts: {
    roles: { proposer: String, pizza: String },
    prepare: { proposer: String, late: String, ballot: Number },
    promise: { proposer: String, early: String, both: String, pizza: String },
    predict: { proposer: String, both: String, late: String, pizza: String },
    chosen: { learner: String, both: String, late: String, pizza: String },
  },
  async *play(stage) {
    const { pizza } = exampleValues.value;
    const voters = await startPaxos(stage);
    // `early` takes part only in phase 1, `both` in both phases, and `late` only in phase 2.
    const [proposer, learner, early, both, late] = voters;
    await stage.hold({ event: 'send', kind: 'Prepare', to: [late] }, [proposer]);
    yield { step: 'roles', facts: { proposer, pizza } };

    await stage.setSpeed(closeUpSpeed);
    const ballot = await sendPrepare(stage, proposer, pizza);
    yield { step: 'prepare', facts: { proposer, late, ballot } };

    await stage.runTo({ event: 'send', kind: 'Accept' }, [proposer]);
    yield {
      step: 'promise',
      facts: { proposer, early, both, pizza },
      task: { action: 'closeTab', nodes: [early] },
    };
    yield { step: 'predict', facts: { proposer, both, late, pizza } };

    await stage.resume();
    await untilEachStateMatches(stage, without(voters, early), ({ chosen }) => chosen !== null);
    yield { step: 'chosen', facts: { learner, both, late, pizza } };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'nodes',
    values: listNodeSets(0, 2, 3, 4),
    nodeCount: 5,
    figure: drawPhase2,
    async *run(stage, target) {
      const [proposer] = await startPaxos(stage);
      await stage.setSpeed(watchingSpeed);
      await stage.runTo({ event: 'send', kind: 'Accept' }, [proposer], () =>
        stage.beginSubmit(proposer, exampleValues.value.pizza),
      );
      yield;

      await stage.crash(...pickNodes(stage.status.voters, target));
      await stage.runFor(3 * slowMotionTransitMs);
      const count = stage.status.voters.filter(
        (node) => Number(stage.observe(node)?.detail['accepted']) > 0,
      ).length;
      return {
        isViolation: false,
        count,
        hasMajority: stage.status.voters.slice(2).filter((node) => stage.isUp(node)).length >= 2,
        isChosen: listChosenValues(stage.events()).length > 0,
      };
    },
  },
});
