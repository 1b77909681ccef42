import type { Envelope, Recording, RunEvent } from '@quorate/grader/assignments';

/** The path of one copy of a message. Positions are indexes of events. */
export type MessagePath = Envelope & {
  /** -1 if the message was sent before the first recorded event. */
  readonly sentAt: number;
  /** Null if no handler received the message. */
  receivedAt: number | null;
  /** The event that reports the message's loss, delay or duplication. */
  faultAt: number | null;
  fate: 'normal' | 'lost' | 'delayed' | 'duplicated';
};

/** Pairs each message that was sent with its faults and its receipts. */
export function traceMessages(events: readonly RunEvent[]): MessagePath[] {
  const tracer = new MessageTracer();
  for (const [index, event] of events.entries()) tracer.add(event, index);
  return tracer.paths;
}

type Sent = { readonly timeMs: number; readonly path: MessagePath };

class MessageTracer {
  readonly paths: MessagePath[] = [];
  readonly #sent = new Map<string, Sent[]>();
  readonly #crashed = new Set<string>();
  #side: readonly string[] = [];

  add(event: RunEvent, index: number): void {
    if (event.kind === 'partition') this.#side = event.side;
    else if (event.kind === 'heal') this.#side = [];
    else if (event.kind === 'crash') this.#crash(event.node);
    else if (event.kind === 'scripted') this.#send(event, event.timeMs, index);
    else if ('from' in event) {
      const path = this.#listIdentical(event).findLast(({ path }) => path.faultAt === null)?.path;
      if (path === undefined) return;
      path.faultAt = index;
      if (event.kind !== 'duplicate' && path.receivedAt === null)
        path.fate = event.kind === 'drop' ? 'lost' : 'delayed';
    } else if (event.kind === 'step') {
      const { node, input, sent, actions, timeMs } = event;
      this.#crashed.delete(node);
      if (input.kind === 'message' && sent !== null)
        this.#receive({ ...input, to: node }, sent.timeMs, index);
      for (const action of actions)
        if (action.kind === 'send') this.#send({ ...action, from: node }, timeMs, index);
    }
  }

  #crash(node: string): void {
    this.#crashed.add(node);
    for (const path of this.paths)
      if (path.to === node && path.receivedAt === null && path.fate === 'normal') path.fate = 'lost';
  }

  #listIdentical({ from, to, message }: Envelope): Sent[] {
    const key = JSON.stringify([from, to, message]);
    const identical = this.#sent.get(key) ?? [];
    this.#sent.set(key, identical);
    return identical;
  }

  #send(envelope: Envelope, timeMs: number, sentAt: number): MessagePath {
    const { from, to, message } = envelope;
    const isLost = this.#side.includes(from) !== this.#side.includes(to) || this.#crashed.has(to);
    const path: MessagePath = {
      from,
      to,
      message,
      sentAt,
      receivedAt: null,
      faultAt: null,
      fate: isLost ? 'lost' : 'normal',
    };
    this.paths.push(path);
    this.#listIdentical(envelope).push({ timeMs, path });
    return path;
  }

  #receive(envelope: Envelope, sentMs: number, receivedAt: number): void {
    const candidates = this.#listIdentical(envelope)
      .filter(({ timeMs }) => timeMs === sentMs)
      .map(({ path }) => path);
    const path =
      candidates.find(
        (each) => each.receivedAt === null && !(each.fate === 'lost' && each.faultAt !== null),
      ) ??
      candidates[0] ??
      this.#send(envelope, sentMs, -1);
    if (path.receivedAt !== null) {
      this.paths.push({ ...path, receivedAt, fate: 'duplicated' });
      return;
    }
    path.receivedAt = receivedAt;
    // The receiver restarted while the message was in flight.
    if (path.fate === 'lost') path.fate = 'normal';
  }
}

/** The events from `start` up to `end` during which a property of a node has one value. */
type Span<Value> = { readonly start: number; end: number; readonly value: Value };

/** Splits a run into spans. `read` returns the value after an event, or undefined if the event does not set it. */
function listSpans<Value>(
  events: readonly RunEvent[],
  read: (event: RunEvent) => Value | undefined,
): Span<Value>[] {
  const spans: Span<Value>[] = [];
  for (const [start, event] of events.entries()) {
    const [value, last] = [read(event), spans.at(-1)];
    if (value === undefined || JSON.stringify(value) === JSON.stringify(last?.value)) continue;
    if (last !== undefined) last.end = start;
    spans.push({ start, end: events.length, value });
  }
  return spans;
}

/** Returns when a node is the leader. The value is null while the node is down. */
export function listNodeSpans({ events }: Recording, node: string) {
  return listSpans(events, (event) => {
    if (event.kind === 'crash' && event.node === node) return null;
    if (event.kind !== 'step' || event.node !== node) return undefined;
    return (
      event.after && {
        isLeader: event.after.display.role === 'leader',
      }
    );
  });
}

/** Returns the partitions of a run. The value is the nodes on one side, and is empty after healing. */
export function listPartitionSpans({ events }: Recording) {
  return listSpans(events, (event) =>
    event.kind === 'partition' ? event.side : event.kind === 'heal' ? [] : undefined,
  );
}

/**
 * Returns a function from an event's index to its row, given the ascending indexes of the events that have rows.
 * The other events get fractions in between, so that a message never points upwards.
 */
export function createRowScale(listed: readonly number[]): (index: number) => number {
  const rows: number[] = [];
  for (const [row, index] of listed.entries()) {
    const count = index + 1 - rows.length;
    for (let i = 1; i <= count; i++) rows.push(row - 1 + i / count);
  }
  return (index) => rows[index] ?? (index < 0 ? -1 : listed.length);
}
