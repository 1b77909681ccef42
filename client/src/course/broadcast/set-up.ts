import type { NodeId } from '@quorate/protocols/core';
import { slowMotionTransitMs } from '@quorate/runtime';
import type { TraceEvent } from '@quorate/runtime/trace';
import { type Nodes, takeNodes, without } from '../../activities/stage/nodes.js';
import type { Hold, Stage } from '../../activities/stage/stage.js';
import { areConnected, closeUpSpeed, startRun } from '../../activities/stage/start.js';
import type { StartOptions } from '../../api/types.js';
import { getSuspects } from '../../protocols/reliable/view.js';

/** Reliable broadcast as in the textbook: without anti-entropy, only a suspicion makes a node relay. */
export const textbookReliableBroadcast = { syncEveryMs: 0 };

/** Matches the messages that carry a broadcast, as opposed to acknowledgements and other control messages. */
export const dataMessages = { event: 'send', minEntries: 1 } as const;

/** Maximum time for the nodes of a new run to connect to each other. */
const connectMs = 1_000;
/**
 * How long a lesson waits for a non-voter that makes no progress: `realMs` of real time plus `clusterMs` of
 * cluster time.
 */
const stragglerTimeout = { realMs: 4_000, clusterMs: 2 * slowMotionTransitMs };
const pollIntervalMs = 10;

/**
 * Starts a broadcast protocol with `count` voters, and returns them. Every other tab takes part as well.
 * Leaves the run paused.
 */
export async function startBroadcastRun<Count extends number>(
  stage: Stage,
  protocol: string,
  count: Count,
  options?: StartOptions['options'],
): Promise<Nodes<Count>> {
  const voters = await startRun(stage, protocol, count, options);
  await untilStarted(stage);
  await stage.waitAtMost(connectMs, () => areConnected(stage, stage.nodes));
  await stage.pause();
  return voters;
}

/**
 * Returns the running nodes that have reported their state. In a large room, the teacher's tab may receive
 * only the voters' reports.
 */
export function listRunningNodes(stage: Stage): readonly NodeId[] {
  return stage.nodes.filter((node) => stage.observe(node) !== undefined);
}

/**
 * Waits until `listPending` returns no running node. It gives up on nodes that are not voters, because in a
 * class some of them are sleeping phones or have joined too late. `extraMs` of cluster time extends that timeout.
 */
export async function untilNonePending(
  stage: Stage,
  listPending: () => readonly NodeId[],
  extraMs = 0,
): Promise<void> {
  const listRunning = () => listPending().filter((node) => stage.isUp(node));
  const timeoutMs = stragglerTimeout.realMs + (stragglerTimeout.clusterMs + extraMs) / stage.status.speed;
  // A node counts as progress only when it first starts and first stops being pending, so it cannot prolong the wait.
  const [started, finished] = [new Set<NodeId>(), new Set<NodeId>()];
  for (let idleMs = 0; idleMs < timeoutMs; idleMs += pollIntervalMs) {
    const pending = await stage.until(() => {
      const [nodes, { voters }] = [listRunning(), stage.status];
      return !nodes.some((node) => voters.includes(node)) && nodes;
    });
    if (pending.length === 0) return;
    const progress = started.size + finished.size;
    for (const node of pending) started.add(node);
    for (const node of without([...started], ...pending)) finished.add(node);
    if (started.size + finished.size > progress) idleMs = 0;
    await stage.sleep(pollIntervalMs);
  }
}

/** Waits until the nodes have reported their state in this run. */
export function untilStarted(stage: Stage, nodes = stage.status.voters): Promise<void> {
  return untilNonePending(stage, () => without(nodes, ...listRunningNodes(stage)));
}

/** Waits until each of the nodes has delivered the message or is down. */
export function untilDelivered(
  stage: Stage,
  message: string,
  nodes: readonly NodeId[],
  extraMs = 0,
): Promise<void> {
  let waiting = nodes;
  let cursor = 0;
  // Read the trace in parts, because a large class discards old events quickly.
  const listWaiting = (): readonly NodeId[] => {
    waiting = without(waiting, ...listDeliverers(stage.events(cursor), message));
    cursor = stage.status.traceCursor;
    return waiting;
  };
  return untilNonePending(stage, listWaiting, extraMs);
}

/**
 * Returns the other running nodes that do not suspect `suspect` yet. If `isSuspected` is false, returns those
 * that still suspect it.
 */
export function listNodesYetToUpdateSuspicion(
  stage: Stage,
  suspect: NodeId,
  isSuspected = true,
): readonly NodeId[] {
  return without(listRunningNodes(stage), suspect).filter(
    (node) => getSuspects(stage.observe(node)).includes(suspect) !== isSuspected,
  );
}

/**
 * Waits until every other running node suspects `suspect`. If `isSuspected` is false, waits until none does.
 */
export function untilSuspected(stage: Stage, suspect: NodeId, isSuspected = true): Promise<void> {
  return untilNonePending(stage, () => listNodesYetToUpdateSuspicion(stage, suspect, isSuspected));
}

/** Runs in slow motion until the messages that are in flight have arrived, and pauses. */
export function letMessagesArrive(stage: Stage): Promise<void> {
  return stage.runFor(slowMotionTransitMs);
}

/** Returns the nodes that delivered a message in these events. */
export function listDeliverers(events: readonly TraceEvent[], message: string): readonly NodeId[] {
  return events.flatMap((event) =>
    event.type === 'delivery' && event.preview === message ? event.node : [],
  );
}

/** Returns the messages that a node delivered in these events, in order. */
export function listDeliveries(events: readonly TraceEvent[], node: NodeId): readonly string[] {
  return events.flatMap((event) => (event.type === 'delivery' && event.node === node ? event.preview : []));
}

/** Returns the events in which a node sent a data message. */
export function listDataMessages(
  events: readonly TraceEvent[],
): readonly Extract<TraceEvent, { readonly type: 'sent' }>[] {
  return events.flatMap((event) => (event.type === 'sent' && event.info.entries > 0 ? event : []));
}

type PartialBroadcast = {
  readonly message: string;
  readonly sender: NodeId;
  /** The nodes that deliver the message, apart from the sender. */
  readonly receivers: readonly NodeId[];
};

/**
 * Broadcasts a message, and waits until exactly the sender and the given receivers have delivered it. Returns
 * the hold that keeps it from the other nodes.
 */
export async function broadcastPartially(
  stage: Stage,
  { message, sender, receivers }: PartialBroadcast,
): Promise<Hold> {
  const reached = [sender, ...receivers];
  const hold = await stage.hold({ ...dataMessages, exceptTo: reached }, reached);
  await stage.resume();
  const { traceCursor } = stage.status;
  await stage.submit(sender, message);
  await stage.until(() => {
    const deliveries = stage
      .events(traceCursor)
      .flatMap((event) => (event.type === 'delivery' && event.origin === sender ? event : []));
    const sequence = deliveries.find(({ node, preview }) => node === sender && preview === message)?.sequence;
    return reached.every((node) =>
      deliveries.some((each) => each.node === node && each.sequence === sequence),
    );
  });
  return hold;
}

/** How many of a crashed sender's receivers have delivered its message. A violation is one of agreement. */
export type CrashOutcome = { readonly isViolation: boolean; readonly delivered: number };

/** Makes the first voter broadcast in slow motion, and crashes it after it has sent this many copies. */
export async function crashAfterCopies(stage: Stage, message: string, copies: number): Promise<void> {
  const { voters } = stage.status;
  const [sender] = takeNodes(1, voters);
  await stage.setSpeed(closeUpSpeed);
  const hold = await broadcastPartially(stage, { message, sender, receivers: voters.slice(1, 1 + copies) });
  await stage.crash(sender);
  await hold.release();
}

/** Counts the running voters that have delivered the message. */
export function measureAgreement(stage: Stage, message: string): CrashOutcome {
  const correct = stage.status.voters.filter((node) => stage.isUp(node));
  const deliverers = listDeliverers(stage.events(), message);
  const delivered = correct.filter((node) => deliverers.includes(node)).length;
  return { delivered, isViolation: delivered > 0 && delivered < correct.length };
}
