import { closeUpSpeed, watchingSpeed } from '../../common/start.js';
import { defineLesson, ruleValues } from '../../lesson.js';
import { exampleValues } from '../../text.js';
import { sendPrepare, startPaxos, untilEachStateMatches, untilPhase } from '../set-up.js';
import { drawFirstProposal, drawSecondProposal } from './figures.js';
import { text } from './text.js';

/** A proposer must adopt the accepted value that a promise reports (Paxos Made Simple, section 2.2). */
export const acceptedValueSurvives = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/paxos/proposer.ts',
    functionName: 'onPromise',
    load: () => import('../../../../../shared/src/protocols/paxos/proposer.ts?raw'),
  },
  steps: {
    partial: { figure: drawFirstProposal },
    predict: { figure: drawSecondProposal, answer: 'adopted' },
    adopted: { figure: drawSecondProposal },
    explore: {},
    conclusion: { figure: drawSecondProposal },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    // Only `holder` accepts the first proposal. `unknown` crashes, so the next proposer cannot ask it.
    const [first, next, holder, unknown, empty] = await startPaxos(stage);
    await stage.hold({ event: 'send', kind: 'Accept', exceptTo: [holder] }, [first]);
    stage.beginSubmit(first, pizza);
    const earlier = await untilPhase(stage, first, 2);
    await untilEachStateMatches(stage, [unknown, empty], ({ promised }) => promised === earlier);
    await untilEachStateMatches(stage, [holder], ({ accepted }) => accepted !== null);
    yield {
      step: 'partial',
      facts: { first, holder, unknown, pizza },
      task: { action: 'closeTab', nodes: [first, unknown] },
    };

    await stage.setSpeed(closeUpSpeed);
    const ballot = await sendPrepare(stage, next, tea);
    yield { step: 'predict', facts: { next, pizza, tea, earlier, ballot } };

    await stage.runTo({ event: 'send', kind: 'Accept' }, [next]);
    yield { step: 'adopted', facts: { next, holder, unknown, pizza } };
    yield { step: 'explore', facts: { next, unknown, pizza } };

    await stage.resume();
    await untilEachStateMatches(stage, [next, holder, empty], ({ chosen }) => chosen !== null);
    yield { step: 'conclusion', facts: { pizza } };
  },
  experiment: {
    control: 'rule',
    values: ruleValues,
    nodeCount: 5,
    figure: drawSecondProposal,
    async *run(stage, rule) {
      const { pizza, tea } = exampleValues.value;
      const [first, next, , unknown, empty] = await startPaxos(stage, {
        unsafeDisabledRules: rule === 'off' ? ['adopt-accepted-value'] : [],
      });
      await stage.hold({ event: 'send', kind: 'Accept', to: [empty] }, [first]);
      await stage.hold({ event: 'send', kind: 'Accepted', exceptTo: [first] }, [unknown]);
      await stage.hold({ event: 'send', kind: 'Chosen' });
      const propose = async (proposer: string, value: string): Promise<string> => {
        await stage.resume();
        stage.beginSubmit(proposer, value);
        await untilEachStateMatches(stage, [proposer], ({ chosen }) => chosen !== null);
        return String(stage.observe(proposer)?.detail['chosenValue']);
      };
      const earlier = await propose(first, pizza);
      await stage.crash(first, unknown);
      yield;

      await stage.setSpeed(watchingSpeed);
      const later = await propose(next, tea);
      return { isViolation: later !== earlier, earlier, later };
    },
  },
});
