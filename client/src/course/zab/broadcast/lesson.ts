import { slowMotionTransitMs } from '@quorate/runtime';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import { closeUpSpeed, watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import {
  commit,
  createExamplePutCommand,
  getEpoch,
  propose,
  rankVoters,
  startZab,
  untilApplied,
  untilStored,
} from '../set-up.js';
import prose from './en.md';
import { drawCatchUp, drawFirstWrite, drawPipeline, drawQuorum, drawTrees } from './figures.js';
import { text } from './text.js';

/** The leader pipelines its proposals, and commits them in zxid order with a quorum (Zab, phase 3). */
export const zabBroadcast = defineLesson({
  prose,
  text,
  nodeCount: 3,
  rankVoters,
  code: {
    path: 'shared/protocols/src/zab/broadcast.ts',
    functionName: 'advanceCommit',
    load: () => import('../../../../../shared/protocols/src/zab/broadcast.ts?raw'),
  },
  steps: {
    write: { figure: drawFirstWrite },
    predict: { figure: drawPipeline, answer: 'both' },
    quorum: { figure: drawPipeline },
    fifo: { figure: drawCatchUp },
    conclusion: { figure: drawTrees },
    explore: {},
  },
  facts: {
    write: { leader: String, pizza: String, epoch: Number },
    predict: { leader: String, fast: String, slow: String, tea: String, soup: String },
    quorum: { leader: String, fast: String, slow: String },
    fifo: { slow: String, tea: String, soup: String },
    conclusion: { slow: String },
  },
  async *play(stage) {
    const { pizza, tea, soup } = exampleValues.value;
    const nodes = await startZab(stage, 3);
    const [leader, fast, slow] = nodes;
    await stage.setSpeed(watchingSpeed);
    await commit(stage, leader, createExamplePutCommand('lunch', pizza), nodes);
    yield { step: 'write', facts: { leader, pizza, epoch: getEpoch(stage, leader) } };

    const proposals = await stage.hold({ event: 'send', kind: 'Propose', to: [slow] }, [leader]);
    const commits = await stage.hold({ event: 'send', kind: 'Commit', to: [slow] }, [leader]);
    const acks = await stage.hold({ event: 'send', kind: 'Ack' });
    await propose(stage, leader, createExamplePutCommand('drink', tea), [leader, fast]);
    const last = await propose(stage, leader, createExamplePutCommand('dinner', soup), [leader, fast]);
    yield { step: 'predict', facts: { leader, fast, slow, tea, soup } };

    await stage.setSpeed(closeUpSpeed);
    await acks.release();
    await stage.resume();
    await untilApplied(stage, [leader, fast], last);
    yield { step: 'quorum', facts: { leader, fast, slow } };

    await proposals.release();
    await stage.resume();
    await untilStored(stage, [slow], last);
    yield { step: 'fifo', facts: { slow, tea, soup } };

    await commits.release();
    await stage.resume();
    await untilApplied(stage, nodes, last);
    yield { step: 'conclusion', facts: { slow } };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'slider',
    values: [0, 1, 2, 3, 4],
    nodeCount: 5,
    figure: drawQuorum,
    click: (position, slowCount) =>
      position === 0 ? undefined : 5 - position - Number(position >= 5 - slowCount),
    async *run(stage, slowCount) {
      const { tea } = exampleValues.value;
      const nodes = await startZab(stage, 5);
      const [leader] = nodes;
      if (slowCount > 0) await stage.hold({ event: 'send', to: nodes.slice(-slowCount) }, [leader]);
      yield;

      await stage.setSpeed(watchingSpeed);
      const index = await propose(stage, leader, createExamplePutCommand('drink', tea), [leader]);
      await stage.runFor(3 * slowMotionTransitMs);
      const copies = nodes.filter((node) => stage.observe(node)?.lastIndex === index).length;
      return { isViolation: false, isCommitted: stage.observe(leader)?.commitIndex === index, copies };
    },
  },
});
