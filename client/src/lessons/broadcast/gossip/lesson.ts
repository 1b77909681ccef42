import type { NodeId } from '@quorate/shared/core';
import { watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import {
  dataMessages,
  letMessagesArrive,
  listDataMessages,
  listDeliverers,
  listRunningNodes,
  startBroadcastRun,
  untilDelivered,
  untilNonePending,
  untilStarted,
} from '../set-up.js';
import { type BroadcastSpread, text } from './text.js';

/** With a fan-out of ln N + 4, at least 98% of broadcasts reach every node. */
const fanOutGossip = { variant: 'fan-out', fanOutExtra: 4 };
/**
 * Plumtree's options. Peer shuffles are made rare, because each can add a link that then has to be pruned.
 */
const plumtree = { variant: 'plumtree', shuffleMs: 60_000, ihaveTimeoutMs: 300 };
/** Cluster time for Plumtree's nodes to find their neighbours. */
const joinMs = 3_500;
/** Cluster time for the last duplicates of a broadcast to prune their links. */
const pruneMs = 300;

/**
 * Lesson: gossip spreads a message even if its sender crashes, but sends redundant copies. Plumtree avoids
 * most of them.
 */
export const gossip = defineLesson({
  text,
  nodeCount: 5,
  simulatedNodeCount: 40,
  code: {
    path: 'shared/src/protocols/gossip/fan-out.ts',
    functionName: 'spreadToRandomPeers',
    load: () => import('../../../../../shared/src/protocols/gossip/fan-out.ts?raw'),
  },
  steps: {
    algorithm: {},
    firstRound: {},
    predict: { answer: 'all' },
    spread: {},
    redundancy: {},
    tree: {},
    conclusion: {},
  },
  async *play(stage) {
    const { pizza, tea, kimbap } = exampleValues.value;
    const [sender, , , ...late] = await startBroadcastRun(stage, 'gossip', 5, fanOutGossip);
    await untilStarted(stage, stage.nodes);
    const peers = stage.nodes.filter((node) => stage.isUp(node)).length - 1;
    const fanOut = Math.min(peers, Math.ceil(Math.log(peers + 1) + fanOutGossip.fanOutExtra));
    yield { step: 'algorithm', facts: { sender, pizza, peers, fanOut } };

    // In a small class, the first round would otherwise reach every node.
    await stage.hold({ ...dataMessages, to: late }, [sender]);
    await stage.setSpeed(watchingSpeed);
    const since = stage.status.traceCursor;
    const firstRound = { sender, pizza, ...(await runFirstRound(stage, sender, pizza)) };
    yield { step: 'firstRound', facts: firstRound, task: { action: 'closeTab', nodes: [sender] } };
    yield { step: 'predict', facts: firstRound };

    await stage.releaseAll();
    await stage.resume();
    await untilNonePending(stage, () => listPendingReceivers(stage, pizza, since));
    await letMessagesArrive(stage);
    const spread = measureSpread(stage, sender, pizza, since);
    yield { step: 'spread', facts: { pizza, ...spread } };
    yield { step: 'redundancy', facts: { ...spread, peers, fanOut } };

    const root = await buildTree(stage, tea);
    yield { step: 'tree', facts: { root, tea, kimbap } };

    await stage.setSpeed(watchingSpeed);
    const tree = await broadcastToAll(stage, root, kimbap);
    yield {
      step: 'conclusion',
      facts: { ...spread, treeOthers: tree.others, treeReached: tree.reached, treeCopies: tree.copies },
    };
  },
});

/**
 * Broadcasts a message, and waits until the sender's direct receivers have delivered it. Their attempts to
 * forward it are held back.
 */
async function runFirstRound(stage: Stage, sender: NodeId, message: string): Promise<BroadcastSpread> {
  const since = stage.status.traceCursor;
  const firstCopies = await stage.hold(dataMessages, [sender]);
  await stage.resume();
  await stage.submit(sender, message);
  await untilDelivered(stage, message, [sender]);
  await stage.pause();
  await firstCopies.release();
  await stage.until(() => listDataMessages(stage.events(since)).length > 0);
  // A hold that named the receivers would wait for each to confirm it, and one of them may be asleep.
  await stage.hold(dataMessages);
  await stage.resume();
  const receivers = listDataMessages(stage.events(since)).map(({ to }) => to);
  await untilDelivered(stage, message, receivers);
  return measureSpread(stage, sender, message, since);
}

/** Returns the nodes to which the message was sent, and which have not delivered and forwarded it yet. */
function listPendingReceivers(stage: Stage, message: string, since: number): readonly NodeId[] {
  const events = stage.events(since);
  const copies = listDataMessages(events);
  const forwarders = new Set(copies.map(({ node }) => node));
  const deliverers = new Set(listDeliverers(events, message));
  return [...new Set(copies.map(({ to }) => to))].filter((to) => !deliverers.has(to) || !forwarders.has(to));
}

/** Starts Plumtree, and broadcasts a message that prunes its overlay to a tree. Returns the sender. */
async function buildTree(stage: Stage, message: string): Promise<NodeId> {
  // There is one voter fewer, because the first sender's tab may still be closed.
  const [root] = await startBroadcastRun(stage, 'gossip', 4, plumtree);
  await stage.runFor(joinMs);
  await broadcastToAll(stage, root, message);
  await stage.runFor(pruneMs);
  return root;
}

/** Broadcasts a message, and pauses once every running node has delivered it. */
async function broadcastToAll(stage: Stage, sender: NodeId, message: string): Promise<BroadcastSpread> {
  const since = stage.status.traceCursor;
  await stage.resume();
  await stage.submit(sender, message);
  await untilDelivered(stage, message, listRunningNodes(stage));
  // A node whose branch of the tree is broken requests the message only after a timeout.
  const grafting = listRunningNodes(stage).filter(
    (node) => Number(stage.observe(node)?.detail['missing']) > 0,
  );
  await untilDelivered(stage, message, grafting, plumtree.ihaveTimeoutMs);
  await letMessagesArrive(stage);
  return measureSpread(stage, sender, message, since);
}

function measureSpread(stage: Stage, sender: NodeId, message: string, since: number): BroadcastSpread {
  const events = stage.events(since);
  const others = without(listRunningNodes(stage), sender);
  const deliverers = listDeliverers(events, message);
  return {
    others: others.length,
    reached: others.filter((node) => deliverers.includes(node)).length,
    copies: listDataMessages(events).length,
  };
}
