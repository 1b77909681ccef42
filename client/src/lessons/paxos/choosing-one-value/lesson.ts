import { closeUpSpeed, showMessagesInFlight } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { without } from '../../stage/nodes.js';
import { exampleValues } from '../../text.js';
import { sendHeldMessages, sendPrepare, startPaxos, untilEachStateMatches } from '../set-up.js';
import { text } from './text.js';

/** Each phase needs a majority of the acceptors, but not the same one (Paxos Made Simple, section 2.2). */
export const choosingOneValue = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/paxos/acceptor.ts',
    functionName: 'onAccept',
    load: () => import('../../../../../shared/src/protocols/paxos/acceptor.ts?raw'),
  },
  steps: {
    roles: {},
    prepare: { panel: 'nodes' },
    promise: { panel: 'nodes', phase: 'phase-1' },
    crash: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'chosen' },
    chosen: { panel: 'nodes' },
    conclusion: { panel: 'nodes' },
  },
  async *play(stage) {
    const { pizza } = exampleValues.value;
    const voters = await startPaxos(stage);
    // `early` takes part only in phase 1, `both` in both phases, and `late` only in phase 2.
    const [proposer, idle, early, both, late] = voters;
    await stage.hold({ event: 'send', kind: 'Prepare', to: [late] }, [proposer]);
    const acceptances = await stage.hold({ event: 'send', kind: 'Accepted' });
    yield { step: 'roles', facts: { proposer, idle, early, both, late } };

    await stage.setSpeed(closeUpSpeed);
    const ballot = await sendPrepare(stage, proposer, pizza);
    yield { step: 'prepare', facts: { proposer, late, pizza, ballot } };

    await stage.runTo({ event: 'send', kind: 'Accept' }, [proposer]);
    yield { step: 'promise', facts: { proposer, early, both, pizza, ballot } };
    yield { step: 'crash', facts: { proposer, early }, task: { action: 'closeTab', nodes: [early] } };

    await showMessagesInFlight(stage);
    yield { step: 'predict', facts: { proposer, both, late, pizza, ballot } };

    await stage.resume();
    await untilEachStateMatches(stage, [both, late], ({ accepted }) => accepted !== null);
    await sendHeldMessages(stage, acceptances);
    yield { step: 'chosen', facts: { both, late, pizza } };

    await stage.resume();
    await untilEachStateMatches(stage, without(voters, early), ({ chosen }) => chosen !== null);
    yield { step: 'conclusion', facts: { pizza } };
  },
});
