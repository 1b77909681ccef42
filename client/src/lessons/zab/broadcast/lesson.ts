import { closeUpSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { exampleValues } from '../../text.js';
import {
  commit,
  createExamplePutCommand,
  getEpoch,
  getLastZxid,
  propose,
  startZab,
  untilApplied,
} from '../set-up.js';
import { KeyTree } from './KeyTree.js';
import { text } from './text.js';

/** The leader pipelines its proposals, and commits them in zxid order with a quorum (Zab, phase 3). */
export const zabBroadcast = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/zab/broadcast.ts',
    functionName: 'advanceCommit',
    load: () => import('../../../../../shared/src/protocols/zab/broadcast.ts?raw'),
  },
  steps: {
    tree: { panel: KeyTree },
    zxid: { panel: 'nodes' },
    predict: { panel: 'nodes', answer: 'atOnce' },
    pipelined: { panel: 'nodes' },
    quorum: { panel: 'nodes' },
    conclusion: { panel: KeyTree },
  },
  async *play(stage) {
    const { pizza, tea, bulgogi } = exampleValues.value;
    const { nodes } = await startZab(stage);
    const [leader, ...followers] = nodes;
    const [fast, slow] = [followers.slice(0, 2), followers.slice(2)];
    const quorum = [leader, ...fast];
    const entry = await commit(stage, leader, createExamplePutCommand('lunch', pizza), nodes);
    yield { step: 'tree', facts: { pizza } };
    const epoch = getEpoch(stage, leader);
    yield { step: 'zxid', facts: { leader, epoch, pizza, zxid: getLastZxid(stage, leader) }, entry };

    const slowLinks = await stage.hold({ event: 'send', to: slow }, [leader]);
    const acks = await stage.hold({ event: 'send', kind: 'Ack' });
    await stage.setSpeed(closeUpSpeed);
    const first = await propose(stage, leader, createExamplePutCommand('drink', tea), quorum);
    yield { step: 'predict', facts: { leader, fast, slow, tea, bulgogi }, entry: first };

    const second = await propose(stage, leader, createExamplePutCommand('dinner', bulgogi), quorum);
    const zxid = getLastZxid(stage, leader);
    yield { step: 'pipelined', facts: { leader, tea, bulgogi, zxid }, entry: second };

    await acks.release();
    await stage.resume();
    await untilApplied(stage, quorum, second);
    yield { step: 'quorum', facts: { leader, fast, slow, tea, bulgogi }, entry: second };

    await slowLinks.release();
    await stage.resume();
    await untilApplied(stage, nodes, second);
    yield { step: 'conclusion', facts: { slow } };
  },
});
