import { textbookRaft } from '../../../protocols/raft/options.js';
import { startRun, watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { electionTimeout, electLeader } from '../../raft/set-up.js';
import type { Nodes } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import {
  dataMessages,
  letMessagesArrive,
  listDeliveries,
  listRunningNodes,
  startBroadcastRun,
  textbookReliableBroadcast,
  untilDelivered,
} from '../set-up.js';
import { type Senders, text } from './text.js';

/** Reliable broadcast has no common order. Atomic broadcast has one, and needs consensus for it. */
export const atomicBroadcast = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/raft/step.ts',
    functionName: 'commitUpTo',
    load: () => import('../../../../../shared/src/protocols/raft/step.ts?raw'),
  },
  steps: {
    replicas: { panel: 'deliveries' },
    predict: { panel: 'deliveries', answer: 'different' },
    different: { panel: 'deliveries' },
    leader: { panel: 'deliveries' },
    same: { panel: 'deliveries' },
    crash: { panel: 'nodes' },
    conclusion: { panel: 'deliveries' },
  },
  async *play(stage) {
    const { pizza, tea, kimbap } = exampleValues.value;
    const nodes = await startBroadcastRun(stage, 'reliable', 5, textbookReliableBroadcast);
    const [first, second] = nodes;
    const senders = { first, second, pizza, tea };
    // A student can broadcast other messages, which must not reach the lesson's text.
    const getOrderAt = (node: string) =>
      [...new Set(listDeliveries(stage.events(), node))].filter((each) => each === pizza || each === tea);
    yield { step: 'replicas', facts: {} };
    yield { step: 'predict', facts: senders };

    await broadcastWithCrossedDelays(stage, senders, nodes);
    const reliableAtFirst = getOrderAt(first);
    const reliableAtSecond = getOrderAt(second);
    yield { step: 'different', facts: senders };

    const voters = await startRun(stage, 'raft', 5, textbookRaft);
    const [, , leader] = voters;
    await stage.hold(electionTimeout);
    await electLeader(stage, leader);
    yield { step: 'leader', facts: { ...senders, leader } };

    await broadcastBoth(stage, senders);
    for (const message of [pizza, tea]) await untilDelivered(stage, message, voters);
    const atomicAtFirst = getOrderAt(first);
    const atomicAtSecond = getOrderAt(second);
    yield {
      step: 'same',
      facts: { first, second, leader, reliableAtFirst, reliableAtSecond, atomicAtFirst, atomicAtSecond },
    };

    const lastIndex = await stage.until(() => stage.observe(leader)?.lastIndex);
    const replication = await stage.hold(dataMessages, [leader]);
    await stage.resume();
    stage.beginSubmit(first, kimbap);
    await stage.until(() => (stage.observe(leader)?.lastIndex ?? 0) > lastIndex);
    yield {
      step: 'crash',
      facts: { first, leader, kimbap },
      entry: lastIndex + 1,
      task: { action: 'closeTab', nodes: [first] },
    };

    await replication.release();
    await stage.resume();
    await untilDelivered(stage, kimbap, voters);
    yield { step: 'conclusion', facts: { kimbap } };
  },
});

/** Makes both senders broadcast at once, in slow motion. */
async function broadcastBoth(stage: Stage, { first, second, pizza, tea }: Senders): Promise<void> {
  await stage.setSpeed(watchingSpeed);
  await stage.resume();
  stage.beginSubmit(first, pizza);
  stage.beginSubmit(second, tea);
}

/** Broadcasts two messages, and delays them so that two pairs of nodes deliver them in opposite orders. */
async function broadcastWithCrossedDelays(
  stage: Stage,
  senders: Senders,
  [first, second, nearSecond, nearFirst]: Nodes<5>,
): Promise<void> {
  const { pizza, tea } = senders;
  const pizzaFirst = [first, nearFirst];
  const teaFirst = [second, nearSecond];
  const nodes = listRunningNodes(stage);
  await stage.hold({ ...dataMessages, to: teaFirst }, [first]);
  await stage.hold({ ...dataMessages, to: pizzaFirst }, [second]);
  await broadcastBoth(stage, senders);
  await untilDelivered(stage, pizza, pizzaFirst);
  await untilDelivered(stage, tea, teaFirst);
  await stage.releaseAll();
  for (const message of [pizza, tea]) await untilDelivered(stage, message, nodes);
  await letMessagesArrive(stage);
}
