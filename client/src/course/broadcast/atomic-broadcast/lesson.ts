import type { NodeId } from '@quorate/protocols/core';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import type { Nodes } from '../../../activities/stage/nodes.js';
import type { Hold, Stage } from '../../../activities/stage/stage.js';
import { closeUpSpeed, watchingSpeed } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { startRaft, untilAppended } from '../../raft/set-up.js';
import {
  dataMessages,
  letMessagesArrive,
  listDeliveries,
  startBroadcastRun,
  textbookReliableBroadcast,
  untilDelivered,
} from '../set-up.js';
import prose from './en.md';
import { drawFifo, drawReplicas } from './figures.js';
import { text } from './text.js';

/** The messages of the second and the third voter. */
type Messages = readonly [string, string];

/** The delay of the slow link to the leader. It exceeds the round trip in which a sender finds the leader. */
const slowLinkMs = 60;
/** The speed of the parts that take many message delays. */
const briskSpeed = 1 / 20;

const commonFacts = { top: String, first: String, second: String, pizza: String, tea: String, soup: String };

/** Reliable broadcast has no common order. Atomic broadcast has one, and needs consensus for it. */
export const atomicBroadcast = defineLesson({
  prose,
  text,
  nodeCount: 3,
  code: {
    path: 'shared/protocols/src/raft/step.ts',
    functionName: 'commitUpTo',
    load: () => import('../../../../../shared/protocols/src/raft/step.ts?raw'),
  },
  steps: {
    fifo: { figure: drawFifo },
    predict: { figure: drawReplicas, answer: 'first' },
    different: { figure: drawReplicas },
    same: { figure: drawReplicas },
    crash: { figure: drawReplicas, answer: 'both' },
    conclusion: { figure: drawReplicas },
    explore: {},
  },
  facts: {
    fifo: commonFacts,
    predict: commonFacts,
    same: commonFacts,
    crash: commonFacts,
    conclusion: commonFacts,
    explore: { top: String },
  },
  async *play(stage) {
    const { pizza, tea, soup } = exampleValues.value;
    const messages = [pizza, tea] as const;
    const getFacts = ([top, first, second]: Nodes<3>) => ({ top, first, second, pizza, tea, soup });
    yield { step: 'fifo', facts: getFacts(await overtakeLostMessage(stage, messages)) };

    const replicas = await startFifoBroadcast(stage);
    const holds = await broadcastConcurrently(stage, replicas, messages, replicas[1]);
    yield { step: 'predict', facts: getFacts(replicas) };

    await deliverAll(stage, messages, holds);
    yield { step: 'different', facts: {} };

    const voters = await startRaft(stage, 3);
    const [leader, first] = voters;
    const facts = getFacts(voters);
    await broadcastThroughLeader(stage, voters, messages, first);
    yield { step: 'same', facts };

    const replication = await stage.hold(dataMessages, [leader]);
    await stage.setSpeed(watchingSpeed);
    await stage.resume();
    stage.beginSubmit(first, soup);
    await untilAppended(stage, soup);
    yield { step: 'crash', facts, task: { action: 'closeTab', nodes: [first] } };

    await deliverAll(stage, [soup], [replication]);
    yield { step: 'conclusion', facts };
    yield { step: 'explore', facts: { top: leader } };
  },
  experiment: {
    control: 'target',
    values: ['fifo-first', 'fifo-second', 'total-first', 'total-second'],
    nodeCount: 3,
    figure: drawReplicas,
    click: (position, choice) => `${choice.split('-')[0]}-${['leader', 'first', 'second'][position]}`,
    async *run(stage, choice) {
      const messages = [exampleValues.value.pizza, exampleValues.value.tea] as const;
      const isTotal = choice.startsWith('total');
      const voters = await (isTotal ? startRaft(stage, 3) : startFifoBroadcast(stage));
      const slow = voters[choice.endsWith('first') ? 1 : 2];
      yield;

      if (isTotal) await broadcastThroughLeader(stage, voters, messages, slow);
      else await deliverAll(stage, messages, await broadcastConcurrently(stage, voters, messages, slow));
      const values = voters.flatMap((node) => listDeliveries(stage.events(), node).slice(-1));
      return { values, isViolation: new Set(values).size > 1 };
    },
  },
});

async function startFifoBroadcast(stage: Stage): Promise<Nodes<3>> {
  const voters = await startBroadcastRun(stage, 'reliable', 3, {
    ...textbookReliableBroadcast,
    fifo: true,
    retransmitMs: 80,
  });
  // In a large room, a tab without a link to a sender relays its messages, which would bypass the slow links.
  await stage.hold({ event: 'send', kind: 'Relay', to: voters });
  return voters;
}

/** Starts a run in which a sender's second message arrives before the retransmission of its first. */
async function overtakeLostMessage(stage: Stage, [earlier, later]: Messages): Promise<Nodes<3>> {
  const voters = await startFifoBroadcast(stage);
  const [receiver, sender, other] = voters;
  const retransmission = await stage.hold({ event: 'timeout', timer: 'retransmit' }, [sender]);
  const broadcast = async (message: string) => {
    await stage.resume();
    await stage.submit(sender, message);
    await untilDelivered(stage, message, [other]);
    await letMessagesArrive(stage);
  };
  await stage.setSpeed(briskSpeed);
  await stage.setFaults([{ kind: 'cut', from: sender, to: receiver }]);
  await broadcast(earlier);
  await stage.setFaults([]);
  await broadcast(later);
  await deliverAll(stage, [earlier, later], [retransmission]);
  return voters;
}

/** Makes both senders broadcast, and returns the holds on their copies for each other and on all those of `slow`. */
async function broadcastConcurrently(
  stage: Stage,
  [top, first, second]: Nodes<3>,
  messages: Messages,
  slow: NodeId,
): Promise<readonly Hold[]> {
  const holds = [
    await stage.hold({ ...dataMessages, to: [first, second] }, [first, second]),
    await stage.hold({ ...dataMessages, to: [top] }, [slow]),
  ];
  await stage.setSpeed(closeUpSpeed);
  await stage.resume();
  await stage.submit(first, messages[0]);
  await stage.submit(second, messages[1]);
  await untilDelivered(stage, messages[slow === first ? 1 : 0], [top]);
  return holds;
}

/** Makes both senders broadcast while the link from `slow` to the leader is delayed. */
async function broadcastThroughLeader(
  stage: Stage,
  [leader, first, second]: Nodes<3>,
  messages: Messages,
  slow: NodeId,
): Promise<void> {
  await stage.setFaults([{ kind: 'delay', from: slow, to: leader, ms: slowLinkMs }]);
  await stage.setSpeed(briskSpeed);
  await stage.resume();
  stage.beginSubmit(first, messages[0]);
  stage.beginSubmit(second, messages[1]);
  await deliverAll(stage, messages, []);
  await stage.setFaults([]);
}

/** Releases the holds, and runs until every running voter has delivered the messages. */
async function deliverAll(stage: Stage, messages: readonly string[], holds: readonly Hold[]): Promise<void> {
  for (const hold of holds) await hold.release();
  await stage.resume();
  for (const message of messages) await untilDelivered(stage, message, stage.status.voters);
}
