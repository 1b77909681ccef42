import type { NodeId } from '@quorate/protocols/core';
import { slowMotionTransitMs } from '@quorate/runtime';
import { anyNodeWildcard } from '@quorate/runtime/faults';
import type { TraceEvent } from '@quorate/runtime/trace';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import { without } from '../../../activities/stage/nodes.js';
import type { Hold, Stage } from '../../../activities/stage/stage.js';
import { listAvailableTabs, startRun } from '../../../activities/stage/start.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import {
  dataMessages,
  letMessagesArrive,
  listDataMessages,
  listDeliverers,
  listRunningNodes,
  untilDelivered,
  untilNonePending,
  untilStarted,
} from '../set-up.js';
import prose from './en.md';
import { drawSpread, drawTrial } from './figures.js';
import { createFanOutOptions, sampleCount, sampleGossip, trialNodeCount } from './statistics.js';
import { type BroadcastSpread, text } from './text.js';

/** Gossip among the neighbours in an overlay. With `fanOutMax`, this variant forwards to only some of them. */
const overlayGossip = { variant: 'flooding', shuffleMs: 60_000, antiEntropyMs: 100 };
/** In a smaller cluster, a receiver has at most two peers besides its sender, so a fan-out of 2 would flood. */
const minNodesForFanOutOfTwo = 5;
/** Cluster time for the nodes to find their neighbours. */
const joinMs = 3_500;
/** A speed at which ten rounds take about six seconds. */
const speed = 1 / 25;

/** Gossip outlives its sender, but sends duplicates and can miss nodes, which anti-entropy repairs. */
export const gossip = defineLesson({
  prose,
  text,
  nodeCount: 3,
  simulatedNodeCount: 24,
  code: {
    path: 'shared/protocols/src/gossip/fan-out.ts',
    functionName: 'spreadToRandomPeers',
    load: () => import('../../../../../shared/protocols/src/gossip/fan-out.ts?raw'),
  },
  steps: {
    predict: { figure: (run) => drawSpread(run), answer: 'once' },
    spread: { figure: (run, facts) => drawSpread(run, facts !== undefined) },
    conclusion: { figure: (run) => drawSpread(run, true) },
    explore: {},
  },
  facts: {
    predict: { sender: String, pizza: String, fanOut: Number },
    spread: { pizza: String, reached: Number, missed: Number },
    explore: { nodes: Number, runs: Number },
    conclusion: { message: String },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const isSmall = listAvailableTabs(stage.cluster, stage.excluded).length < minNodesForFanOutOfTwo;
    const fanOut = Number(stage.findFormerFact('predict', 'fanOut') ?? (isSmall ? 1 : 2));
    const [sender, second, third] = await startRun(stage, 'gossip', 3, {
      ...overlayGossip,
      fanOutMax: fanOut,
    });
    await stage.hold({ event: 'timeout', timer: 'anti-entropy' });
    await untilStarted(stage, stage.nodes);
    await stage.runFor(joinMs);
    // New neighbours compare their messages without waiting for the timer.
    await stage.hold({ event: 'send', kind: 'Repair' });
    await stage.setSpeed(speed);
    const forwarding = await runFirstRound(stage, sender, pizza);
    yield {
      step: 'predict',
      facts: { sender, pizza, fanOut },
      task: { action: 'closeTab', nodes: [sender] },
    };

    await forwarding.release();
    const spread = await runUntilSpread(stage, pizza);
    yield { step: 'spread', facts: { pizza, ...spread } };

    const message = spread.missed > 0 ? pizza : tea;
    if (message === tea) await broadcastWithout(stage, third, second, tea);
    await stage.releaseAll();
    await stage.resume();
    await untilDelivered(stage, message, listRunningNodes(stage), overlayGossip.antiEntropyMs);
    yield { step: 'conclusion', facts: { message } };
    yield { step: 'explore', facts: { nodes: trialNodeCount, runs: sampleCount } };
  },
  experiment: {
    control: 'slider',
    values: [1, 2, 3, 4, 5, 6],
    nodeCount: trialNodeCount,
    figure: (run, _fanOut, result) => drawTrial(run, result),
    async *run(stage, fanOut) {
      const { pizza } = exampleValues.value;
      const [sender] = await startRun(stage, 'gossip', 3, createFanOutOptions(fanOut));
      await untilStarted(stage, stage.nodes);
      await letMessagesArrive(stage);
      yield;

      await stage.setSpeed(speed);
      await stage.resume();
      await stage.submit(sender, pizza);
      const spread = await runUntilSpread(stage, pizza);
      return { ...spread, ...sampleGossip(fanOut), isViolation: spread.missed > 0 };
    },
  },
});

/** Runs a broadcast until the sender's receivers have delivered it. Returns the hold on their forwarding. */
async function runFirstRound(stage: Stage, sender: NodeId, message: string): Promise<Hold> {
  const firstCopies = await stage.hold(dataMessages, [sender]);
  await stage.resume();
  await stage.submit(sender, message);
  await untilDelivered(stage, message, [sender]);
  await stage.pause();
  await firstCopies.release();
  const listReceivers = () =>
    listDataMessages(stage.events()).flatMap(({ node, to }) => (node === sender ? to : []));
  await stage.until(() => listReceivers().length > 0);
  // A hold that named the receivers would wait for each to confirm it, and one of them may be asleep.
  const forwarding = await stage.hold(dataMessages);
  await stage.resume();
  await untilDelivered(stage, message, listReceivers());
  return forwarding;
}

/** Runs until no copy of the message is left that could reach a new node, and pauses. */
async function runUntilSpread(
  stage: Stage,
  message: string,
  unreachable: readonly NodeId[] = [],
): Promise<BroadcastSpread> {
  await stage.resume();
  await untilNonePending(stage, () => without(listPendingReceivers(stage.events(), message), ...unreachable));
  await stage.runFor(1.5 * slowMotionTransitMs);
  const deliverers = new Set(listDeliverers(stage.events(), message));
  return { reached: deliverers.size, missed: without(listRunningNodes(stage), ...deliverers).length };
}

/** Returns the nodes that have been chosen for a copy of the message, and have not delivered it yet. */
function listPendingReceivers(events: readonly TraceEvent[], message: string): readonly NodeId[] {
  const [deliverers, chosen] = [new Set<NodeId>(), new Set<NodeId>()];
  for (const event of events) {
    if (event.type === 'delivery' && event.preview === message) deliverers.add(event.node);
    const isCopy = (event.type === 'sent' || event.type === 'held') && event.info.kind === 'Gossip';
    if (isCopy && deliverers.has(event.node)) chosen.add(event.to);
  }
  return without([...chosen], ...deliverers);
}

/** Broadcasts a message while one node is unreachable, so that anti-entropy has something to repair. */
async function broadcastWithout(
  stage: Stage,
  unreachable: NodeId,
  sender: NodeId,
  message: string,
): Promise<void> {
  await stage.setFaults([{ kind: 'cut', from: anyNodeWildcard, to: unreachable }]);
  await stage.resume();
  await stage.submit(sender, message);
  await untilDelivered(stage, message, [sender]);
  await runUntilSpread(stage, message, [unreachable]);
  await stage.setFaults([]);
}
