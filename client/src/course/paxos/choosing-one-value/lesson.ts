import { slowMotionTransitMs } from '@quorate/shared/runtime';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import { without } from '../../../activities/stage/nodes.js';
import { closeUpSpeed, watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { listChosenValues, sendPrepare, startPaxos, untilEachStateMatches } from '../set-up.js';
import { drawPhase1, drawPhase2 } from './figures.js';
import { text } from './text.js';

/** Each phase needs a majority of the acceptors, and the two may differ (Paxos Made Simple, section 2.2). */
export const choosingOneValue = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/paxos/acceptor.ts',
    functionName: 'onAccept',
    load: () => import('../../../../../shared/src/protocols/paxos/acceptor.ts?raw'),
  },
  steps: {
    roles: { figure: drawPhase1 },
    prepare: { figure: drawPhase1 },
    promise: { figure: drawPhase1 },
    predict: { figure: drawPhase2, answer: 'all' },
    chosen: { figure: drawPhase2 },
    explore: {},
    conclusion: { figure: drawPhase2 },
  },
  async *play(stage) {
    const { pizza } = exampleValues.value;
    const voters = await startPaxos(stage);
    // `early` takes part only in phase 1, `both` in both phases, and `late` only in phase 2.
    const [proposer, learner, early, both, late] = voters;
    await stage.hold({ event: 'send', kind: 'Prepare', to: [late] }, [proposer]);
    const acceptances = await stage.hold({ event: 'send', kind: 'Accepted' });
    yield { step: 'roles', facts: { proposer, learner, early, both, late } };

    await stage.setSpeed(closeUpSpeed);
    const ballot = await sendPrepare(stage, proposer, pizza);
    yield { step: 'prepare', facts: { proposer, late, pizza, ballot } };

    await stage.runTo({ event: 'send', kind: 'Accept' }, [proposer]);
    yield { step: 'promise', facts: { early, both, ballot }, task: { action: 'closeTab', nodes: [early] } };
    yield { step: 'predict', facts: { proposer, both, late, pizza } };

    await stage.resume();
    await untilEachStateMatches(stage, [both, late], ({ accepted }) => accepted !== null);
    yield { step: 'chosen', facts: { both, late, pizza } };
    yield { step: 'explore', facts: {} };

    await acceptances.release();
    await stage.resume();
    await untilEachStateMatches(stage, without(voters, early), ({ chosen }) => chosen !== null);
    yield { step: 'conclusion', facts: { learner, pizza } };
  },
  experiment: {
    control: 'target',
    values: ['nobody', 'oneAcceptor', 'twoAcceptors', 'proposer'],
    nodeCount: 5,
    figure: drawPhase2,
    async *run(stage, target) {
      const [proposer, , first, , third] = await startPaxos(stage);
      await stage.setSpeed(watchingSpeed);
      await stage.runTo({ event: 'send', kind: 'Accept' }, [proposer], () =>
        stage.beginSubmit(proposer, exampleValues.value.pizza),
      );
      yield;

      await stage.crash(
        ...{ nobody: [], oneAcceptor: [third], twoAcceptors: [first, third], proposer: [proposer] }[target],
      );
      await stage.runFor(3 * slowMotionTransitMs);
      const count = stage.status.voters.filter(
        (node) => Number(stage.observe(node)?.detail['accepted']) > 0,
      ).length;
      return { isViolation: false, count, isChosen: listChosenValues(stage.events()).length > 0 };
    },
  },
});
