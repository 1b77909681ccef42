import {
  assert,
  type MessageDisplayInfo,
  type NodeId,
  type Observation,
  type RandomState,
  shuffled,
} from '@quorate/shared/core';
import { createSimulatedIdentity } from '@quorate/shared/simulator';
import type { Json } from '../../api/types.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { type Nodes, takeNodes, without } from '../stage/nodes.js';
import { type Hold, Stage } from '../stage/stage.js';
import { peerNames, studentName } from './names.js';

/* The steps that the quiz scenarios of all protocols share. The cluster is paused between steps. */

/** The node that the student plays. */
export const student: NodeId = createSimulatedIdentity(studentName).id;

/** Time for all nodes to open their disks and links, in ms. */
const startMs = 100;
/** Time for several round trips at full speed, in ms. */
const roundTripsMs = 20;
/** A speed at which nodes report their state between any two rounds of messages. */
const slowMotion = 1 / 20;
/** Time for three round trips in slow motion, in cluster ms. */
const slowRoundTripsMs = 160;

/** Starts a protocol on five simulated nodes. Returns its stage, and the student's peers in random order. */
export async function startQuizCluster(
  random: RandomState,
  protocol: string,
  options: Json,
): Promise<{ readonly stage: Stage; readonly peers: Nodes<4> }> {
  const cluster = new SimulatedCluster({ names: [studentName, ...peerNames] });
  const stage = new Stage(cluster, cluster);
  await stage.start({ protocol, options });
  await stage.runFor(startMs);
  return { stage, peers: takeNodes(4, shuffled(random, without(stage.nodes, student))) };
}

export function nameOf({ cluster }: Stage, node: NodeId): string {
  const name = cluster.nodes.value.find(({ id }) => id === node)?.name;
  assert(name !== undefined, 'a quiz refers only to its own nodes');
  return name;
}

/** Runs until all messages have arrived, except those that are held or cut. */
export function settle(stage: Stage): Promise<void> {
  return stage.runFor(roundTripsMs);
}

/** Submits values at a node, and lets the protocol handle them as far as the holds and cuts allow. */
export function submit(stage: Stage, node: NodeId, ...values: readonly string[]): Promise<void> {
  for (const value of values) stage.beginSubmit(node, value);
  return settle(stage);
}

/** Holds the messages of one kind that `from` sends to the given nodes. */
export function hold(stage: Stage, kind: string, from: NodeId, ...to: readonly NodeId[]): Promise<Hold> {
  return stage.hold({ event: 'send', kind, to }, [from]);
}

/** A request that the student's node received, that node's state just before it, and the protocol's answer. */
export type CapturedRequest = {
  readonly from: NodeId;
  readonly request: MessageDisplayInfo;
  readonly stateBefore: Observation;
  readonly answer: 'yes' | 'no';
};

/** Calls `cause`, and runs until the student's node has answered the next request of this kind from `from`. */
export async function capture(
  stage: Stage,
  kind: string,
  from: NodeId,
  cause?: () => Promise<void> | void,
): Promise<CapturedRequest> {
  let stateBefore = stage.observe(student);
  const { traceCursor } = stage.status;
  await stage.setSpeed(slowMotion);
  await cause?.();
  await stage.runFor(slowRoundTripsMs);
  let request: MessageDisplayInfo | undefined;
  for (const event of stage.events(traceCursor)) {
    if (event.node !== student || event.instance !== 'server') continue;
    if (request === undefined) {
      if (event.type === 'state') stateBefore = event.observation;
      if (event.type === 'delivered' && event.from === from && event.info.kind === kind) request = event.info;
    } else if (event.type === 'sent' && event.to === from && event.info.answer !== undefined) {
      assert(stateBefore !== undefined, "the student's node is running");
      return { from, request, stateBefore, answer: event.info.answer };
    }
  }
  throw new Error(`the student's node did not receive and answer a ${kind} message`);
}
