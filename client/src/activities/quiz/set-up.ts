import {
  assert,
  type MessageDisplayInfo,
  type NodeId,
  type Observation,
  type RandomState,
  serverInstanceName,
  shuffled,
} from '@quorate/protocols/core';
import type { FaultInput } from '@quorate/runtime/faults';
import type { TraceEvent } from '@quorate/runtime/trace';
import { createSimulatedIdentity } from '@quorate/simulator';
import type { Json } from '../../api/types.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { type Nodes, takeNodes, without } from '../stage/nodes.js';
import { type Hold, Stage } from '../stage/stage.js';

/* The steps that the cases of all quizzes share. The cluster is paused between steps. */

const studentName = 'Kim';
const names = [studentName, 'Ada', 'Jun', 'Minji', 'Lea'];

/** The node that the learner plays in a quiz that begins with `startWithPeers`. */
export const studentNodeId: NodeId = createSimulatedIdentity(studentName).id;

/** Time for all nodes to open their disks and links, in ms. */
const startMs = 100;
/** Time for several round trips at full speed, in ms. */
const roundTripsMs = 20;
/** A speed slow enough that nodes report their state after every round of messages. */
const slowMotion = 1 / 20;
/** Time for three round trips in slow motion, in cluster ms. */
const slowRoundTripsMs = 160;

/**
 * Creates a simulated cluster of five nodes that join in random order. Returns the `Stage` that controls it.
 */
export function createQuizStage(random: RandomState): Stage {
  const cluster = new SimulatedCluster({ names: shuffled(random, names) });
  return new Stage(cluster, cluster);
}

/** Starts a protocol on all five nodes, and returns those other than `studentNodeId`. */
export async function startWithPeers(stage: Stage, protocol: string, options: Json): Promise<Nodes<4>> {
  await stage.start({ protocol, options });
  await stage.runFor(startMs);
  return takeNodes(4, without(stage.nodes, studentNodeId));
}

/** Returns a node's name, marked up for use in a sentence. */
export function nameOf({ cluster }: Stage, node: NodeId): string {
  const name = cluster.nodes.value.find(({ id }) => id === node)?.name;
  assert(name !== undefined, 'a quiz refers only to its own nodes');
  return markUpNodeName(name);
}

/** Runs the cluster until all messages have arrived, except those blocked by a breakpoint or a cut link. */
export function settle(stage: Stage): Promise<void> {
  return stage.runFor(roundTripsMs);
}

/** Submits values at a node, and runs the cluster until all messages that are not blocked have arrived. */
export function submit(stage: Stage, node: NodeId, ...values: readonly string[]): Promise<void> {
  for (const value of values) stage.beginSubmit(node, value);
  return settle(stage);
}

/** Holds the messages of one kind that `from` sends to the given nodes. */
export function hold(stage: Stage, kind: string, from: NodeId, ...to: readonly NodeId[]): Promise<Hold> {
  return stage.hold({ event: 'send', kind, to }, [from]);
}

/** Returns the faults that cut the links from one node to others, in that direction only. */
export function createOneWayCuts(from: NodeId, ...others: readonly NodeId[]): readonly FaultInput[] {
  return others.map((to) => ({ kind: 'cut', from, to }));
}

/** Selects the next message of a kind on one link. `to` is the learner's node. */
export type Link = { readonly kind: string; readonly from: NodeId; readonly to: NodeId };

/** A message that the learner's node received, with that node's trace before and after it. */
export type CapturedMessage = Link & {
  readonly message: MessageDisplayInfo;
  readonly stateBefore: Observation;
  readonly before: readonly TraceEvent[];
  readonly after: readonly TraceEvent[];
};

/**
 * Calls `cause` to trigger a message on the given link, and runs the cluster until the receiver has had time
 * to respond. Returns the message and the receiver's trace before and after it.
 */
export async function capture(
  stage: Stage,
  link: Link,
  cause?: () => Promise<void> | void,
): Promise<CapturedMessage> {
  const { kind, from, to } = link;
  const readTrace = () =>
    stage.events().filter(({ node, instance }) => node === to && instance === serverInstanceName);
  const start = readTrace().length;
  await stage.setSpeed(slowMotion);
  await cause?.();
  await stage.runFor(slowRoundTripsMs);
  const events = readTrace();
  const at = events.findIndex(
    (event, i) => i >= start && event.type === 'delivered' && event.from === from && event.info.kind === kind,
  );
  const arrival = events[at];
  assert(arrival?.type === 'delivered', `the learner's node must receive a ${kind} message`);
  const before = events.slice(0, at);
  const report = before.findLast((event) => event.type === 'state');
  assert(report !== undefined, "the learner's node must have reported its state");
  const stateBefore = report.observation;
  return { ...link, message: arrival.info, stateBefore, before, after: events.slice(at + 1) };
}

/** Returns whether the learner's node granted or refused the request. Throws if it did not reply. */
export function readReply({ from, after }: CapturedMessage): 'yes' | 'no' {
  const [reply] = after.flatMap((event) =>
    event.type === 'sent' && event.to === from ? (event.info.answer ?? []) : [],
  );
  assert(reply !== undefined, "the learner's node must reply");
  return reply;
}

/** Returns whether a node sent a message of this kind in these events. */
export function hasSent(events: readonly TraceEvent[], kind: string): boolean {
  return events.some((event) => event.type === 'sent' && event.info.kind === kind);
}
