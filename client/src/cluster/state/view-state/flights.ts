import { evictOldest, type NodeId, type Reason } from '@quorate/protocols/core';
import type { MessageFaultKind, MessageId, MessageLossReason, TraceEvent } from '@quorate/runtime/trace';
import { maxCompletedMessages, maxInFlightMessages, type TrackedMessage, type ViewState } from './state.js';

/**
 * A message with no trace events for this many ms is discarded, on the assumption that its final event was
 * dropped.
 */
const forgottenAfterMs = 8000;

/**
 * How long a sent message is shown as in transit without a report of its arrival, in real ms. After that, the
 * message or the report is assumed to be lost.
 */
const maxTransitMs = 2500;

/** Maximum number of faults recorded per message. More markers would be illegible. */
const maxFaultMarks = 16;

const maxHeldMessages = 100;

type Of<T extends TraceEvent['type']> = TraceEvent & { readonly type: T };

const open = { endMs: null, end: 'in-transit', reason: null, appliedFaults: [] } as const;

/** Identifies a held message, which gets an id only when it is sent. */
export function getContentKey({ node, incarnation, to, info }: Of<'sent' | 'held'>): string {
  return JSON.stringify([node, incarnation, to, info]);
}

/** Updates the status of messages (sent, queued, delivered or lost) from one batch of trace events. */
export class InFlightMessageTracker {
  readonly #flights: Map<MessageId, TrackedMessage>;
  readonly #held: Map<string, TrackedMessage>;
  #completed: TrackedMessage[] = [];
  #before: readonly TrackedMessage[];
  /** The ids of the messages that were recently delivered or lost, computed on first use. */
  #ended: Set<MessageId> | null = null;

  /** The time on this tab's clock of the event that is being applied. */
  localMs: number | undefined;

  constructor(state: ViewState) {
    this.#flights = new Map(state.flights);
    this.#held = new Map(state.held);
    this.#before = state.completed;
  }

  held(event: Of<'held'>, atMs: number, nowMs: number): void {
    const { node: from, to, instance, info } = event;
    const id = getContentKey(event);
    this.#held.set(id, { id, from, to, instance, info, sentMs: atMs, ...open, seenMs: nowMs });
    evictOldest(this.#held, maxHeldMessages);
  }

  sent(event: Of<'sent'>, atMs: number, nowMs: number): void {
    const { message: id, node: from, to, instance, info } = event;
    if (this.#held.size > 0) this.#held.delete(getContentKey(event));
    const { reasons } = event;
    // A node may only give its own reasons.
    const explain = (each: TrackedMessage): TrackedMessage =>
      reasons !== undefined && each.id === id && each.from === from
        ? { ...each, refusalReasons: reasons }
        : each;
    if (this.#hasEnded(id)) {
      if (reasons === undefined) return;
      // The receiver's report has overtaken the sender's.
      [this.#before, this.#completed] = [this.#before.map(explain), this.#completed.map(explain)];
      return;
    }
    const [known, sentLocalMs] = [this.#flights.get(id), this.localMs];
    if (known !== undefined) {
      this.#flights.set(id, explain({ ...known, info, sentMs: Math.min(atMs, known.sentMs), sentLocalMs }));
      return;
    }
    this.#flights.set(
      id,
      explain({ id, from, to, instance, info, sentMs: atMs, sentLocalMs, ...open, seenMs: nowMs }),
    );
  }

  arrived(event: Of<'arrived'> | Of<'delivered'>, atMs: number, dueMs: number, nowMs: number): void {
    const { message: id, from, node: to, instance, info } = event;
    const known = this.#flights.get(id);
    const base = known ?? {
      id,
      from,
      to,
      info,
      sentMs: atMs,
      sentLocalMs: this.localMs,
      reason: null,
      appliedFaults: [],
      seenMs: nowMs,
    };
    this.#flights.set(id, { ...base, instance, end: 'waiting', endMs: dueMs });
  }

  /** Records that a message was delivered. The report of its sending may not have arrived yet. */
  delivered(event: Of<'delivered'>, atMs: number, nowMs: number): void {
    if (this.#hasEnded(event.message)) return;
    this.arrived(event, atMs, atMs, nowMs);
    const isReceiver = this.#flights.get(event.message)?.to === event.node;
    this.ended(event.message, 'delivered', atMs, null, isReceiver ? event.reasons : undefined);
  }

  #hasEnded(id: MessageId): boolean {
    this.#ended ??= new Set([...this.#before, ...this.#completed].map((flight) => flight.id));
    return this.#ended.has(id);
  }

  ended(
    id: MessageId,
    end: 'delivered' | 'lost',
    atMs: number,
    reason: MessageLossReason | null,
    reasons?: readonly Reason[],
  ): void {
    const flight = this.#flights.get(id);
    if (flight === undefined) return;
    this.#flights.delete(id);
    this.#ended?.add(id);
    // Clocks on two machines agree only to about a millisecond, so clamp the end time to the send time.
    this.#completed.push({
      ...flight,
      end,
      reason,
      endMs: Math.max(atMs, flight.sentMs),
      endLocalMs: this.localMs,
      ...(reasons && { reasons }),
    });
  }

  markFault(id: MessageId, by: MessageFaultKind): void {
    const flight = this.#flights.get(id);
    if (flight === undefined || flight.appliedFaults.length >= maxFaultMarks) return;
    this.#flights.set(id, { ...flight, appliedFaults: [...flight.appliedFaults, by] });
  }

  /** Marks the messages queued at a crashed node as lost, and discards those that it had yet to send. */
  inboxLost(node: NodeId, atMs: number): void {
    for (const { id, from } of this.#held.values()) if (from === node) this.#held.delete(id);
    for (const flight of this.#flights.values()) {
      if (flight.to === node && flight.end === 'waiting') this.ended(flight.id, 'lost', atMs, 'crashed');
    }
  }

  finish(
    nowMs: number,
    clusterMs: number,
    paused: boolean,
  ): Pick<ViewState, 'flights' | 'held' | 'completed'> {
    for (const [id, flight] of this.#flights) if (isExpired(flight, nowMs)) this.#flights.delete(id);
    for (const [id, flight] of this.#flights) {
      const tooMany = this.#flights.size > maxInFlightMessages;
      const isOld = !paused && nowMs - flight.seenMs > forgottenAfterMs;
      if (!tooMany && !isOld) break;
      // In slow motion a message can be queued for a long time, so discard it only once it is overdue.
      const isDue = flight.endMs === null || flight.endMs < clusterMs;
      if (tooMany || isDue) this.#flights.delete(id);
    }
    const completed =
      this.#completed.length === 0
        ? this.#before
        : [...this.#before, ...this.#completed].slice(-maxCompletedMessages);
    return { flights: this.#flights, held: this.#held, completed };
  }
}

/** Returns whether any in-flight message has exceeded `maxTransitMs` and should be discarded. */
export function hasExpiredInFlightMessages(
  flights: ReadonlyMap<MessageId, TrackedMessage>,
  nowMs: number,
): boolean {
  for (const flight of flights.values()) if (isExpired(flight, nowMs)) return true;
  return false;
}

function isExpired({ end, seenMs }: TrackedMessage, nowMs: number): boolean {
  return end === 'in-transit' && nowMs - seenMs > maxTransitMs;
}

/** Returns the messages queued at `node`, ordered by due time. */
export function getInboxMessages(state: ViewState, node: NodeId): readonly TrackedMessage[] {
  const waiting = [...state.flights.values()].filter(
    (flight) => flight.to === node && flight.end === 'waiting',
  );
  return waiting.sort((a, b) => (a.endMs ?? 0) - (b.endMs ?? 0));
}

/**
 * Returns whether a message is the next to be delivered from its sender to its receiving process. Messages
 * between two processes are delivered in order.
 */
export function isNextMessageOnLink(state: ViewState, { id, from, to, instance }: TrackedMessage): boolean {
  // Messages behind a delayed one share its due time, so use the order in which they were reported.
  const first = [...state.flights.values()].find(
    (other) =>
      other.end === 'waiting' && other.to === to && other.from === from && other.instance === instance,
  );
  return first === undefined || first.id === id;
}
