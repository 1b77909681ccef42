import { closeUpSpeed, showMessagesInFlight } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { exampleValues } from '../../text.js';
import { sendHeldMessages, sendPrepare, startPaxos, untilEachStateMatches, untilPhase } from '../set-up.js';
import { text } from './text.js';

/** Time for an Accepted message to arrive, so that the first step does not show it in flight. */
const deliveryMs = 50;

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
    partial: { panel: 'nodes' },
    crash: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'adopted' },
    adopted: { panel: 'nodes' },
    reason: { panel: 'nodes' },
    conclusion: { panel: 'nodes' },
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
    await stage.runFor(deliveryMs);
    yield { step: 'partial', facts: { first, holder, pizza, earlier } };
    yield {
      step: 'crash',
      facts: { first, unknown, holder, empty },
      task: { action: 'closeTab', nodes: [first, unknown] },
    };

    await stage.setSpeed(closeUpSpeed);
    const ballot = await sendPrepare(stage, next, tea);
    yield { step: 'predict', facts: { next, pizza, tea, earlier, ballot } };

    const acceptances = await stage.hold({ event: 'send', kind: 'Accepted' }, [holder, empty]);
    await stage.runTo({ event: 'send', kind: 'Accept' }, [next]);
    await showMessagesInFlight(stage);
    yield { step: 'adopted', facts: { next, holder, empty, pizza, earlier, ballot } };

    await stage.resume();
    await untilEachStateMatches(stage, [holder, empty], ({ accepted }) => accepted?.ballot === ballot);
    await sendHeldMessages(stage, acceptances);
    yield { step: 'reason', facts: { next, holder, unknown, pizza, tea } };

    await stage.resume();
    await untilEachStateMatches(stage, [next, holder, empty], ({ chosen }) => chosen !== null);
    yield { step: 'conclusion', facts: { holder, pizza, tea } };
  },
});
