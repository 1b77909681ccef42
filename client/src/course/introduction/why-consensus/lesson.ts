import type { NodeId } from '@quorate/protocols/core';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import { type Nodes, takeNodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { closeUpSpeed, watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { dataMessages, listDeliveries, startBroadcastRun } from '../../broadcast/set-up.js';
import { commit, startRaft, untilAppended, untilApplied, untilStored } from '../../raft/set-up.js';
import prose from './en.md';
import {
  drawAgreedWrites,
  drawDelayedConsensus,
  drawDirectWrites,
  drawLastWrite,
  writeCount,
} from './figures.js';
import { type Choice, type Delays, text } from './text.js';

/** The delay of a slow link in the experiment. It exceeds the time in which a client finds the leader. */
const slowLinkMs = 120;
/** The speed of the experiment's consensus runs, which take many message delays. */
const briskSpeed = 1 / 16;

/**
 * Replicas that apply writes as they arrive diverge. The first run is best-effort broadcast, in which two nodes
 * act as clients. The second is Raft.
 */
export const whyConsensus = defineLesson({
  prose,
  text,
  nodeCount: 4,
  code: {
    path: 'shared/protocols/src/raft/step.ts',
    functionName: 'commitUpTo',
    load: () => import('../../../../../shared/protocols/src/raft/step.ts?raw'),
  },
  steps: {
    replicas: { figure: drawDirectWrites },
    predict: { figure: drawDirectWrites, answer: 'swapped' },
    diverged: { figure: drawDirectWrites },
    consensus: { figure: drawAgreedWrites },
    silence: { figure: drawLastWrite },
    majority: { figure: drawLastWrite },
    explore: {},
  },
  facts: {
    replicas: { left: String, right: String, pizza: String },
    predict: { left: String, right: String, tea: String, soup: String },
    diverged: { left: String, right: String, tea: String, soup: String },
    consensus: { leader: String },
    silence: { leader: String, crashed: String, slow: String },
    majority: { leader: String, crashed: String, slow: String },
  },
  async *play(stage) {
    const { pizza, tea, soup } = exampleValues.value;
    const [, left, right] = await startReplicas(stage);
    yield { step: 'replicas', facts: { left, right, pizza } };

    await beginWrites(stage, 'crossing');
    yield { step: 'predict', facts: { left, right, tea, soup } };

    await finishWrites(stage);
    yield { step: 'diverged', facts: { left, right, tea, soup } };

    const voters = await startRaft(stage, 3);
    const [leader, crashed, slow] = voters;
    await stage.setSpeed(watchingSpeed);
    await stage.resume();
    stage.beginSubmit(leader, tea);
    await untilAppended(stage, tea);
    await commit(stage, crashed, soup, voters);
    yield { step: 'consensus', facts: { leader } };

    await stage.crash(crashed);
    const reply = await stage.hold({ event: 'send' }, [slow]);
    await stage.setSpeed(closeUpSpeed);
    await stage.resume();
    stage.beginSubmit(leader, pizza);
    await untilStored(stage, writeCount, [leader, slow]);
    yield { step: 'silence', facts: { leader, crashed, slow } };

    await reply.release();
    await stage.setSpeed(watchingSpeed);
    await stage.resume();
    await untilApplied(stage, writeCount, [leader, slow]);
    yield { step: 'majority', facts: { leader, crashed, slow } };
    yield { step: 'explore', facts: {} };
  },
  experiment: {
    control: 'target',
    values: ['direct-clientA', 'direct-crossing', 'consensus-clientA', 'consensus-crossing'],
    nodeCount: 4,
    figure: (run, choice) =>
      choice.startsWith('direct') ? drawDirectWrites(run) : drawDelayedConsensus(run, getDelays(choice)),
    async *run(stage, choice) {
      const hasConsensus = choice.startsWith('consensus');
      const [, ...replicas] = await (hasConsensus ? startConsensus(stage) : startReplicas(stage));
      yield;

      if (hasConsensus) await writeThroughLeader(stage, getDelays(choice));
      else {
        await beginWrites(stage, getDelays(choice));
        await finishWrites(stage);
      }
      const [left = '', right = ''] = replicas.map((node) => listDeliveries(stage.events(), node).at(-1));
      return { isViolation: left !== right, left, right, hasConsensus };
    },
  },
});

function getDelays(choice: Choice): Delays {
  return choice.endsWith('clientA') ? 'clientA' : 'crossing';
}

/** Commits a first value, and returns the leader and the two replicas. */
async function startConsensus(stage: Stage): Promise<Nodes<3>> {
  const voters = await startRaft(stage, 3);
  await commit(stage, voters[0], exampleValues.value.pizza, voters);
  return voters;
}

/** Makes both clients write through the leader, and runs until every replica has applied both writes. */
async function writeThroughLeader(stage: Stage, delays: Delays): Promise<void> {
  const { tea, soup } = exampleValues.value;
  const voters = takeNodes(3, stage.status.voters);
  const [leader, left, right] = voters;
  const slowDown = (from: NodeId, to: NodeId) =>
    stage.setFaults([{ kind: 'delay', from, to, ms: slowLinkMs }]);
  await stage.setSpeed(briskSpeed);
  await (delays === 'clientA' ? slowDown(left, leader) : slowDown(leader, right));
  await stage.resume();
  // Each client runs in a follower's tab, so that its request crosses a link.
  stage.beginSubmit(left, tea);
  if (delays === 'crossing') {
    await untilStored(stage, 2, [left]);
    await slowDown(leader, left);
  }
  stage.beginSubmit(right, soup);
  await untilApplied(stage, writeCount, voters);
}

/** Writes a first value, and returns client A, the two replicas and client B. */
async function startReplicas(stage: Stage): Promise<Nodes<4>> {
  const nodes = await startBroadcastRun(stage, 'best-effort', 4);
  await stage.resume();
  stage.beginSubmit(nodes[0], exampleValues.value.pizza);
  await untilReceived(stage, 1);
  await stage.pause();
  return nodes;
}

/** Makes both clients write, and holds one of the two messages to each replica. */
async function beginWrites(stage: Stage, delays: Delays): Promise<void> {
  const [a, left, right, b] = takeNodes(4, stage.status.voters);
  await stage.hold({ ...dataMessages, to: [left] }, [delays === 'clientA' ? a : b]);
  await stage.hold({ ...dataMessages, to: [right] }, [a]);
  await stage.setSpeed(closeUpSpeed);
  await stage.resume();
  stage.beginSubmit(a, exampleValues.value.tea);
  stage.beginSubmit(b, exampleValues.value.soup);
  await untilReceived(stage, 2);
}

async function finishWrites(stage: Stage): Promise<void> {
  await stage.releaseAll();
  await stage.resume();
  await untilReceived(stage, writeCount);
}

/** Waits until both replicas have received this many writes from the two clients. */
function untilReceived(stage: Stage, count: number): Promise<void> {
  const [a, left, right, b] = takeNodes(4, stage.status.voters);
  const listWrites = (node: NodeId) =>
    stage
      .events()
      .filter((event) => event.type === 'delivery' && event.node === node && [a, b].includes(event.origin));
  return stage.untilEach([left, right], (node) => listWrites(node).length >= count);
}
