import { assert, type NodeId, type Place } from '../../core/index.js';
import type { Cancel, LabClock } from '../lab/lab-clock.js';

export type InboxReceiver<Item> = {
  readonly deliver: (from: NodeId, item: Item) => void;
  /** A signature in it does not hold. */
  readonly refuse: (from: NodeId, item: Item) => void;
};

/**
 * What may wait at once, from all peers together. What waits from one never takes more than all leave free: so one alone fills no more than
 * half, and there is always room for another (dynamic thresholds, Choudhury and Hahne 1998).
 */
export type InboxLimits = { readonly messages: number; readonly bytes: number };

/** Messages of one peer that are checked at once: who sends many waits for its own, and others' come in between. */
const checksPerPeerMax = 16;

type Check = (done: (valid: boolean) => void) => void;
type Waiting<Item> = {
  readonly item: Item;
  readonly bytes: number;
  state: 'checking' | 'ready' | 'refused';
  readonly dueMs: number;
  /** Counts what the peer has sent. */
  readonly place: number;
};
/** What waits from one peer. */
type Queue<Item> = {
  /** What carries signatures; the rest waits for no check. */
  readonly signed: Waiting<Item>[];
  readonly plain: Waiting<Item>[];
  bytes: number;
  /** When the last that came is due, and how many came. */
  dueMs: number;
  places: number;
  /** Those whose checks have not begun. */
  readonly unchecked: { readonly waiting: Waiting<Item>; readonly check: Check }[];
  checks: number;
  isBeginning: boolean;
};

/** What waits, as the frame that it came in; of a snapshot that came whole, its announcement. */
export type FramedItem = { readonly frame: Uint8Array; readonly snapshot: Uint8Array | null };

/** What waits of each peer, signed and then plain, each in order, and where it waits to be woken. */
export type InboxImage = readonly {
  readonly from: NodeId;
  readonly dueMs: number;
  readonly places: number;
  readonly wakes: Place;
  readonly waiting: readonly {
    readonly item: FramedItem;
    readonly bytes: number;
    readonly dueMs: number;
    readonly place: number;
    readonly isSigned: boolean;
    readonly isRefused: boolean;
  }[];
}[];

/**
 * Messages on their way into one instance. Each peer's messages stay in order, however faults delay them; the lab clock says when
 * each is due. Those that carry signatures wait for the checks of the earlier ones; those that carry none don't, and may overtake.
 */
export class Inbox<Item> {
  readonly #clock: LabClock;
  readonly #receiver: InboxReceiver<Item>;
  readonly #limits: InboxLimits;
  readonly #peers = new Map<NodeId, Queue<Item>>();
  readonly #wakes = new Map<NodeId, Cancel>();
  #count = 0;
  #bytes = 0;

  constructor(clock: LabClock, limits: InboxLimits, receiver: InboxReceiver<Item>) {
    this.#clock = clock;
    this.#limits = limits;
    this.#receiver = receiver;
  }

  /**
   * Takes a message of so many bytes that is due `delayMs` from now. `check`, where given, answers later whether it may be delivered.
   * Answers false when there is no room for it, and the message is lost.
   */
  add(from: NodeId, item: Item, bytes: number, delayMs: number, check?: Check): boolean {
    const queue = this.#peers.get(from) ?? emptyQueue();
    const left = {
      messages: this.#limits.messages - this.#count - 1,
      bytes: this.#limits.bytes - this.#bytes - bytes,
    };
    if (lengthOf(queue) + 1 > left.messages || queue.bytes + bytes > left.bytes) return false;
    this.#peers.set(from, queue);
    // Channels are ordered: what was sent later is due no earlier.
    queue.dueMs = Math.max(this.#clock.nowMs() + delayMs, queue.dueMs);
    queue.places += 1;
    const state = check === undefined ? 'ready' : 'checking';
    const waiting: Waiting<Item> = { item, bytes, state, dueMs: queue.dueMs, place: queue.places };
    (check === undefined ? queue.plain : queue.signed).push(waiting);
    queue.bytes += bytes;
    this.#count += 1;
    this.#bytes += bytes;
    if (check !== undefined) {
      queue.unchecked.push({ waiting, check });
      this.#beginChecks(from, queue);
    }
    this.#drain(from);
    return true;
  }

  /**
   * Gives `take`, of all that waits here, the one that `isMeant`, now and not when it is due: the clock may stand still. One
   * whose sender has sent another before it stays where it is, and so does one that is still being checked.
   */
  takeNow(
    isMeant: (item: Item) => boolean,
    take: (from: NodeId, item: Item) => void,
  ): 'taken' | 'not-first' | 'nothing-waits' {
    for (const [from, queue] of this.#peers) {
      const meant = inOrder(queue).find(({ item, state }) => state === 'ready' && isMeant(item));
      if (meant === undefined) continue;
      if (meant !== nextOf(queue)) return 'not-first';
      this.#take(from, queue, meant);
      take(from, meant.item);
      this.#drain(from);
      return 'taken';
    }
    return 'nothing-waits';
  }

  /** Returns the item that is next in line from each sender. */
  next(): readonly Item[] {
    return [...this.#peers.values()].flatMap((queue) => nextOf(queue)?.item ?? []);
  }

  /** Those from whom something waits. */
  senders(): readonly NodeId[] {
    return [...this.#peers.keys()];
  }

  /** Takes out all that waits from a peer, in order. */
  drop(from: NodeId): readonly Item[] {
    const queue = this.#peers.get(from) ?? emptyQueue<Item>();
    this.#peers.delete(from);
    this.#wakes.get(from)?.();
    this.#wakes.delete(from);
    this.#count -= lengthOf(queue);
    this.#bytes -= queue.bytes;
    queue.unchecked.length = 0;
    return inOrder(queue).map(({ item }) => item);
  }

  /** Asked while no check is under way: then whatever waits here waits for its time. */
  image(write: (item: Item) => FramedItem): InboxImage {
    return [...this.#peers].map(([from, queue]) => {
      const wakes = this.#clock.placeOf(this.#wakes.get(from) ?? null);
      assert(wakes !== null && queue.checks === 0, 'what waits in a quiet inbox waits for its time');
      const written = (isSigned: boolean) => (one: Waiting<Item>) => {
        const { item, bytes, dueMs, place, state } = one;
        return { item: write(item), bytes, dueMs, place, isSigned, isRefused: state === 'refused' };
      };
      const waiting = [...queue.signed.map(written(true)), ...queue.plain.map(written(false))];
      return { from, dueMs: queue.dueMs, places: queue.places, wakes, waiting };
    });
  }

  restore(image: InboxImage, read: (item: FramedItem, from: NodeId) => Item): void {
    for (const { from, dueMs, places, wakes, waiting } of image) {
      const queue: Queue<Item> = { ...emptyQueue(), dueMs, places };
      this.#peers.set(from, queue);
      for (const { item, isSigned, isRefused, ...one } of waiting) {
        const state = isRefused ? 'refused' : 'ready';
        (isSigned ? queue.signed : queue.plain).push({ ...one, state, item: read(item, from) });
        queue.bytes += one.bytes;
        this.#bytes += one.bytes;
        this.#count += 1;
      }
      this.#wakes.set(
        from,
        this.#clock.resume(wakes, () => this.#woken(from)),
      );
    }
  }

  /** Nothing is delivered any more. */
  close(): void {
    for (const from of this.senders()) this.drop(from);
    for (const cancel of this.#wakes.values()) cancel();
    this.#wakes.clear();
  }

  /** In the order in which they came, a few at a time. Many are answered at once, so that one that ends begins no other by itself. */
  #beginChecks(from: NodeId, queue: Queue<Item>): void {
    if (queue.isBeginning) return;
    queue.isBeginning = true;
    while (queue.checks < checksPerPeerMax) {
      const next = queue.unchecked.shift();
      if (next === undefined) break;
      queue.checks += 1;
      next.check((valid) => {
        queue.checks -= 1;
        next.waiting.state = valid ? 'ready' : 'refused';
        this.#beginChecks(from, queue);
        this.#drain(from);
      });
    }
    queue.isBeginning = false;
  }

  #drain(from: NodeId): void {
    for (;;) {
      const queue = this.#peers.get(from);
      const next = queue === undefined ? undefined : nextOf(queue);
      if (queue === undefined || next === undefined) return;
      if (next.state === 'ready' && (next.dueMs > this.#clock.nowMs() || this.#clock.paused)) {
        this.#wake(from, next.dueMs);
        return;
      }
      this.#take(from, queue, next);
      this.#receiver[next.state === 'ready' ? 'deliver' : 'refuse'](from, next.item);
    }
  }

  #take(from: NodeId, queue: Queue<Item>, next: Waiting<Item>): void {
    (queue.plain[0] === next ? queue.plain : queue.signed).shift();
    queue.bytes -= next.bytes;
    this.#count -= 1;
    this.#bytes -= next.bytes;
    if (lengthOf(queue) === 0) this.#peers.delete(from);
  }

  #wake(from: NodeId, dueMs: number): void {
    this.#wakes.get(from)?.();
    this.#wakes.set(
      from,
      this.#clock.schedule(dueMs - this.#clock.nowMs(), () => this.#woken(from)),
    );
  }

  #woken(from: NodeId): void {
    this.#wakes.delete(from);
    this.#drain(from);
  }
}

/** The first, or the first without signatures while those of the first are being checked. */
function nextOf<Item>({ signed: [signed], plain: [plain] }: Queue<Item>): Waiting<Item> | undefined {
  if (signed === undefined || signed.state === 'checking') return plain;
  return plain !== undefined && plain.place < signed.place ? plain : signed;
}

function inOrder<Item>({ signed, plain }: Queue<Item>): readonly Waiting<Item>[] {
  return [...signed, ...plain].sort((a, b) => a.place - b.place);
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
    places: 0,
    unchecked: [],
    checks: 0,
    isBeginning: false,
  };
}
