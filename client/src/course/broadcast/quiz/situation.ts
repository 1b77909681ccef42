import { assert, type MessageDisplayInfo, type NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import {
  type CapturedMessage,
  capture,
  hasSent,
  type Link,
  nameOf,
} from '../../../activities/quiz/set-up.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { getSuspects } from '../../../protocols/reliable/view.js';
import { listDataMessages, listDeliveries } from '../set-up.js';

/** A broadcast. `origin` is the name of the node that broadcast it, and `sequence` counts that node's broadcasts. */
export type Message = { readonly origin: string; readonly sequence: number; readonly value: string };

export type Arrival = {
  readonly message: Message;
  /** The name of the node that relayed the message, or null if it came from its origin. */
  readonly relayedBy: string | null;
};

/** An incoming message, what the learner's node had received before it, and when that node delivered it. */
export type DeliverySituation = Arrival & {
  readonly delivered: readonly Message[];
  readonly heldBack: readonly Message[];
  /** Other origins' messages that causally precede this one, and that the learner's node has not received. */
  readonly missingCauses: readonly Message[];
  readonly answer: 'deliver' | 'hold' | 'drop';
};

/** A new message, the names of the nodes that the learner's node suspects, and whether it relayed the message. */
export type RelaySituation = Arrival & {
  readonly suspects: readonly string[];
  readonly answer: 'yes' | 'no';
};

/** The value that the learner's node broadcast, and the one that `sender` broadcast afterwards. */
type Broadcasts = { readonly own: string; readonly other: string; readonly sender: string };

/** The leader's report of its commit index, and which broadcasts the learner's node then delivered. */
export type OrderSituation = Broadcasts & {
  readonly isSenderUp: boolean;
  /** The values that the learner's node has stored, in the leader's order. */
  readonly log: readonly string[];
  readonly commitIndex: number;
  /** `none`, or `own` and `other` joined in the order of delivery. */
  readonly answer: string;
};

/** A copy of a gossiped message, and to how many peers the learner's node then forwarded it. */
export type GossipSituation = Arrival & {
  readonly fanOut: number;
  readonly earlierCopies: number;
  readonly answer: 'none' | 'some' | 'all';
};

type Cause = () => Promise<void> | void;

/** Calls `cause`, and runs until the learner's node has handled the next message on the link. */
export async function captureDelivery(stage: Stage, link: Link, cause?: Cause): Promise<DeliverySituation> {
  const captured = await capture(stage, link, cause);
  const { before, after } = captured;
  const arrival = readArrival(stage, captured);
  const { message } = arrival;
  const delivered = listDelivered(stage, before);
  const received = before.flatMap((event) => (isDataArrival(event) ? readMessage(stage, event.info) : []));
  const atOrigin = listDelivered(
    stage,
    stage.events().filter(({ node }) => node === captured.message.summary['origin']),
  );
  const causes = atOrigin.slice(0, atOrigin.findIndex(isSameAs(message)));
  const next = after.findIndex(isDataArrival);
  const isDeliveredIn = (events: readonly TraceEvent[]) =>
    listDelivered(stage, events).some(isSameAs(message));
  const isDeliveredAtOnce = isDeliveredIn(next === -1 ? after : after.slice(0, next));
  return {
    ...arrival,
    delivered,
    heldBack: received.filter((each) => !delivered.some(isSameAs(each))),
    missingCauses: causes.filter((each) => each.origin !== message.origin && !received.some(isSameAs(each))),
    answer: isDeliveredAtOnce ? 'deliver' : isDeliveredIn(after) ? 'hold' : 'drop',
  };
}

/** Calls `cause`, and runs until the learner's node has had time to relay the next message on the link. */
export async function captureRelay(stage: Stage, link: Link, cause: Cause): Promise<RelaySituation> {
  const captured = await capture(stage, link, cause);
  return {
    ...readArrival(stage, captured),
    suspects: getSuspects(captured.stateBefore).map((node) => nameOf(stage, node)),
    answer: hasSent(captured.after, 'Relay') ? 'yes' : 'no',
  };
}

/** Calls `cause`, and runs until the learner's node has handled the next AppendEntries on the link. */
export async function captureOrder(
  stage: Stage,
  link: Link,
  broadcasts: Broadcasts,
  cause: Cause,
): Promise<OrderSituation> {
  const { message, stateBefore, after } = await capture(stage, link, cause);
  const entries = stage
    .events()
    .flatMap((event) => (event.type === 'entryText' && event.node === link.from ? event.entries : []));
  const delivered = listDeliveries(after, link.to).map((value) =>
    value === broadcasts.own ? 'own' : 'other',
  );
  return {
    ...broadcasts,
    sender: nameOf(stage, broadcasts.sender),
    isSenderUp: stage.isUp(broadcasts.sender),
    log: entries.flatMap(([index, , , value]) => (index <= stateBefore.lastIndex ? value : [])),
    commitIndex: Number(message.summary['leaderCommit']),
    answer: delivered.join('') || 'none',
  };
}

/** Reads a finished run of gossip. Peers are random, so the learner plays any node that received enough copies. */
export function readGossip(
  stage: Stage,
  origin: NodeId,
  facts: Pick<GossipSituation, 'fanOut' | 'earlierCopies'>,
): GossipSituation {
  const events = stage.events().filter(({ node }) => node !== origin);
  const arrivals = events.filter(isDataArrival);
  const [arrival] = stage.nodes.flatMap(
    (id) => arrivals.filter(({ node }) => node === id)[facts.earlierCopies] ?? [],
  );
  const [message] = listDelivered(stage, events);
  assert(arrival !== undefined && message !== undefined, 'gossip sends more copies than there are nodes');
  const sent = listDataMessages(events.slice(events.indexOf(arrival))).filter(
    ({ node }) => node === arrival.node,
  );
  return {
    ...facts,
    message,
    relayedBy: arrival.from === origin ? null : nameOf(stage, arrival.from),
    answer: sent.length === 0 ? 'none' : sent.length <= facts.fanOut ? 'some' : 'all',
  };
}

function readArrival(stage: Stage, { kind, from, message }: CapturedMessage): Arrival {
  return { message: readMessage(stage, message), relayedBy: kind === 'Relay' ? nameOf(stage, from) : null };
}

function isDataArrival(event: TraceEvent): event is Extract<TraceEvent, { readonly type: 'delivered' }> {
  return event.type === 'delivered' && event.info.entries > 0;
}

/**
 * Returns the broadcast that a traced network message carries. The traced message omits the value, so that is
 * looked up in the delivery events.
 */
function readMessage(stage: Stage, { summary }: MessageDisplayInfo): Message {
  const origin: NodeId = String(summary['origin']);
  const id = { origin: nameOf(stage, origin), sequence: Number(summary['sequence']) };
  const message = listDelivered(stage, stage.events()).find(isSameAs(id));
  assert(message !== undefined, 'an origin delivers its own broadcasts');
  return message;
}

function listDelivered(stage: Stage, events: readonly TraceEvent[]): readonly Message[] {
  return events.flatMap((event) =>
    event.type === 'delivery'
      ? { origin: nameOf(stage, event.origin), sequence: event.sequence, value: event.preview }
      : [],
  );
}

function isSameAs({ origin, sequence }: Omit<Message, 'value'>): (other: Message) => boolean {
  return (other) => other.origin === origin && other.sequence === sequence;
}
