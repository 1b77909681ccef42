import { defineLesson } from '../../../activities/lesson/lesson.js';
import { takeNodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { commit, startRaft, untilApplied } from '../../raft/set-up.js';
import { listViolatedInvariants } from '../queries.js';
import { finishRequest, startPbft, submitSlowly } from '../set-up.js';
import prose from './en.md';
import { drawPbftCost, drawRaftAttack, drawRaftCost, drawTrial, victimPosition } from './figures.js';
import { countMessages } from './message-counts.js';
import { text } from './text.js';

/** One Byzantine leader breaks Raft. PBFT survives it, at a quadratic cost in messages (PBFT, section 4.2). */
export const costOfByzantineTolerance = defineLesson({
  prose,
  text,
  nodeCount: 4,
  code: {
    path: 'shared/protocols/src/pbft/normal-case.ts',
    functionName: 'markPreparedIfQuorum',
    load: () => import('../../../../../shared/protocols/src/pbft/normal-case.ts?raw'),
  },
  steps: {
    raft: { figure: drawRaftCost },
    predict: { figure: drawRaftAttack, answer: 'all' },
    violated: { figure: drawRaftAttack },
    conclusion: { figure: drawPbftCost },
    explore: {},
  },
  facts: {
    raft: { leader: String, pizza: String, raft: Number },
    predict: { leader: String, victim: String, tea: String, pizza: String },
    violated: { victim: String, tea: String, pizza: String },
    conclusion: { pizza: String, raft: Number, pbft: Number },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const voters = await startRaft(stage, 4);
    const [leader, victim] = [voters[0], voters[victimPosition]];
    await stage.setSpeed(watchingSpeed);
    const raft = await measureRaft(stage);
    yield {
      step: 'raft',
      facts: { leader, pizza, raft },
      task: { action: 'becomeByzantine', strategy: 'equivocating', nodes: [leader] },
    };

    await stage.runTo({ event: 'send', minEntries: 1 }, [leader], () => stage.beginSubmit(leader, tea));
    yield { step: 'predict', facts: { leader, victim, tea, pizza } };

    await stage.resume();
    await untilApplied(stage, 2, voters);
    await stage.until(() => listViolatedInvariants(stage.cluster.safety()).length > 0);
    yield { step: 'violated', facts: { victim, tea, pizza } };

    await startPbft(stage, 4);
    const pbft = await measurePbft(stage);
    yield { step: 'conclusion', facts: { pizza, raft, pbft } };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'slider',
    values: [4, 5, 6, 7, 8],
    nodeCount: 8,
    figure: drawTrial,
    async *run(stage, size) {
      await startRaft(stage, size);
      const raft = await measureRaft(stage);
      await startPbft(stage, size);
      yield;

      return { isViolation: false, size, raft, pbft: await measurePbft(stage) };
    },
  },
});

/** Commits a Raft run's first command, and returns the number of messages that it took. */
async function measureRaft(stage: Stage): Promise<number> {
  const { voters } = stage.status;
  await commit(stage, takeNodes(1, voters)[0], exampleValues.value.pizza, voters);
  return countMessages(stage.events());
}

/** Executes a PBFT run's first command, and returns the number of messages that it took. */
async function measurePbft(stage: Stage): Promise<number> {
  await submitSlowly(stage, exampleValues.value.pizza);
  await finishRequest(stage, stage.status.voters, 1);
  return countMessages(stage.events());
}
