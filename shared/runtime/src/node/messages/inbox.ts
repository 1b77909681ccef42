import type { NodeId } from '@quorate/protocols/core';
import type { CancelCallback, ClusterClock } from '../time/cluster-clock.js';

export type InboxReceiver<Item> = {
  readonly deliver: (from: NodeId, item: Item) => void;
  /** Called instead of `deliver` if the item has an invalid signature. */
  readonly refuse: (from: NodeId, item: Item) => void;
};

/**
 * The total capacity of an inbox. One peer can fill at most half of the space that the others leave free, so
 * it cannot crowd them out (dynamic thresholds, Choudhury and Hahne 1998).
 */
export type InboxLimits = { readonly messages: number; readonly bytes: number };

/**
 * Maximum number of concurrent signature checks per peer, so that one peer's flood does not delay the checks
 * of others.
 */
const maxChecksPerPeer = 16;

type Check = (done: (valid: boolean) => void) => void;
type Waiting<Item> = {
  readonly item: Item;
  readonly bytes: number;
  state: 'checking' | 'ready' | 'refused';
  dueMs: number;
  /** The item's position among the peer's messages. */
  readonly sequence: number;
};
/** The waiting messages of one peer. */
type Queue<Item> = {
  /** The waiting messages that contain signatures, which must be verified before delivery. */
  readonly signed: Waiting<Item>[];
  readonly plain: Waiting<Item>[];
  bytes: number;
  /** The time at which this peer's most recently queued message is due for delivery. */
  dueMs: number;
  lastSequence: number;
  /** Messages whose verification has not started. */
  readonly unchecked: { readonly waiting: Waiting<Item>; readonly check: Check }[];
  checks: number;
  isStartingChecks: boolean;
};

/**
 * Queues the incoming messages of one protocol process until their delivery time. Each peer's messages stay
 * in order, except that unsigned messages may overtake signed ones that are still being verified.
 */
export class Inbox<Item> {
  private readonly clock: ClusterClock;
  private readonly receiver: InboxReceiver<Item>;
  private readonly limits: InboxLimits;
  private readonly peers = new Map<NodeId, Queue<Item>>();
  private readonly wakeTimers = new Map<NodeId, CancelCallback>();
  private count = 0;
  private bytes = 0;

  constructor(clock: ClusterClock, limits: InboxLimits, receiver: InboxReceiver<Item>) {
    this.clock = clock;
    this.limits = limits;
    this.receiver = receiver;
  }

  /**
   * Queues a message that is due in `delayMs`. If given, `check` decides asynchronously whether it may be
   * delivered. Returns false if the inbox is full and the message is dropped.
   */
  add(from: NodeId, item: Item, bytes: number, delayMs: number, check?: Check): boolean {
    const queue = this.peers.get(from) ?? emptyQueue();
    const left = {
      messages: this.limits.messages - this.count - 1,
      bytes: this.limits.bytes - this.bytes - bytes,
    };
    if (lengthOf(queue) + 1 > left.messages || queue.bytes + bytes > left.bytes) return false;
    if (lengthOf(queue) === 0 && delayMs === 0 && check === undefined && !this.clock.paused) {
      this.receiver.deliver(from, item);
      return true;
    }
    this.peers.set(from, queue);
    queue.dueMs = this.getDueMs(from, delayMs);
    queue.lastSequence += 1;
    const state = check === undefined ? 'ready' : 'checking';
    const waiting: Waiting<Item> = { item, bytes, state, dueMs: queue.dueMs, sequence: queue.lastSequence };
    (check === undefined ? queue.plain : queue.signed).push(waiting);
    queue.bytes += bytes;
    this.count += 1;
    this.bytes += bytes;
    if (check !== undefined) {
      queue.unchecked.push({ waiting, check });
      this.startChecks(from, queue);
    }
    this.drain(from);
    return true;
  }

  /**
   * Removes the matching item and passes it to `take` immediately, even while paused. Does nothing if the
   * item is still being verified, or is behind another from the same sender and may not overtake it.
   */
  takeNow(
    matches: (item: Item) => boolean,
    take: (from: NodeId, item: Item) => void,
    mayOvertake = false,
  ): 'taken' | 'not-first' | 'not-pending' {
    for (const [from, queue] of this.peers) {
      const match = inOrder(queue).find(({ item, state }) => state === 'ready' && matches(item));
      if (match === undefined) continue;
      if (!mayOvertake && match !== nextOf(queue)) return 'not-first';
      this.take(from, queue, match);
      take(from, match.item);
      this.drain(from);
      return 'taken';
    }
    return 'not-pending';
  }

  /** Returns when a new message would be due. Channels are ordered, so that is never before an earlier one. */
  getDueMs(from: NodeId, delayMs: number): number {
    return Math.max(this.clock.nowMs() + delayMs, this.peers.get(from)?.dueMs ?? 0);
  }

  /**
   * Delays the matching item by `delayMs`. Returns all delayed items, including later ones from the same peer
   * that must now wait behind it, or null if no item matches.
   */
  postpone(
    matches: (item: Item) => boolean,
    delayMs: number,
  ): { readonly from: NodeId; readonly items: readonly Item[]; readonly dueMs: number } | null {
    for (const [from, queue] of this.peers) {
      const match = inOrder(queue).find(({ item }) => matches(item));
      if (match === undefined) continue;
      const dueMs = Math.max(this.clock.nowMs(), match.dueMs) + delayMs;
      const postponed = inOrder(queue).filter(
        (each) => each.sequence >= match.sequence && each.dueMs < dueMs,
      );
      for (const each of postponed) each.dueMs = dueMs;
      queue.dueMs = Math.max(queue.dueMs, dueMs);
      return { from, items: postponed.map(({ item }) => item), dueMs };
    }
    return null;
  }

  /** Returns the item that is next in line from each sender. */
  next(): readonly Item[] {
    return [...this.peers.values()].flatMap((queue) => nextOf(queue)?.item ?? []);
  }

  /** Returns the peers that have waiting messages. */
  senders(): readonly NodeId[] {
    return [...this.peers.keys()];
  }

  /** Removes and returns all of a peer's waiting items, in order. */
  drop(from: NodeId): readonly Item[] {
    const queue = this.peers.get(from) ?? emptyQueue<Item>();
    this.peers.delete(from);
    this.wakeTimers.get(from)?.();
    this.wakeTimers.delete(from);
    this.count -= lengthOf(queue);
    this.bytes -= queue.bytes;
    queue.unchecked.length = 0;
    return inOrder(queue).map(({ item }) => item);
  }

  /** Discards all items and stops delivery. */
  close(): void {
    for (const from of this.senders()) this.drop(from);
    for (const cancel of this.wakeTimers.values()) cancel();
    this.wakeTimers.clear();
  }

  /**
   * Starts the signature checks of a peer's queued messages in arrival order, up to `maxChecksPerPeer` at a
   * time. It guards against re-entry, because checks that complete synchronously would recurse without bound.
   */
  private startChecks(from: NodeId, queue: Queue<Item>): void {
    if (queue.isStartingChecks) return;
    queue.isStartingChecks = true;
    while (queue.checks < maxChecksPerPeer) {
      const next = queue.unchecked.shift();
      if (next === undefined) break;
      queue.checks += 1;
      next.check((valid) => {
        queue.checks -= 1;
        next.waiting.state = valid ? 'ready' : 'refused';
        this.startChecks(from, queue);
        this.drain(from);
      });
    }
    queue.isStartingChecks = false;
  }

  private drain(from: NodeId): void {
    for (;;) {
      const queue = this.peers.get(from);
      const next = queue === undefined ? undefined : nextOf(queue);
      if (queue === undefined || next === undefined) return;
      if (next.state === 'ready' && (next.dueMs > this.clock.nowMs() || this.clock.paused)) {
        this.scheduleWake(from, next.dueMs);
        return;
      }
      this.take(from, queue, next);
      this.receiver[next.state === 'ready' ? 'deliver' : 'refuse'](from, next.item);
    }
  }

  private take(from: NodeId, queue: Queue<Item>, next: Waiting<Item>): void {
    if (queue.plain[0] === next) queue.plain.shift();
    else if (queue.signed[0] === next) queue.signed.shift();
    else {
      const list = queue.plain.includes(next) ? queue.plain : queue.signed;
      list.splice(list.indexOf(next), 1);
    }
    queue.bytes -= next.bytes;
    this.count -= 1;
    this.bytes -= next.bytes;
    if (lengthOf(queue) === 0) this.peers.delete(from);
  }

  private scheduleWake(from: NodeId, dueMs: number): void {
    this.wakeTimers.get(from)?.();
    const cancel = this.clock.schedule(dueMs - this.clock.nowMs(), () => {
      this.wakeTimers.delete(from);
      this.drain(from);
    });
    this.wakeTimers.set(from, cancel);
  }
}

/**
 * Returns a peer's next message to deliver. This is its oldest, except that unsigned messages overtake a
 * signed one that is still being verified.
 */
function nextOf<Item>({ signed: [signed], plain: [plain] }: Queue<Item>): Waiting<Item> | undefined {
  if (signed === undefined || signed.state === 'checking') return plain;
  return plain !== undefined && plain.sequence < signed.sequence ? plain : signed;
}

function inOrder<Item>({ signed, plain }: Queue<Item>): readonly Waiting<Item>[] {
  return [...signed, ...plain].sort((a, b) => a.sequence - b.sequence);
}

function lengthOf<Item>({ signed, plain }: Queue<Item>): number {
  return signed.length + plain.length;
}

function emptyQueue<Item>(): Queue<Item> {
  return {
    signed: [],
    plain: [],
    bytes: 0,
    dueMs: 0,
    lastSequence: 0,
    unchecked: [],
    checks: 0,
    isStartingChecks: false,
  };
}
