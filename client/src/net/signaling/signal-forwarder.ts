import { evictOldest, KeyedTokenBuckets } from '@quorate/shared/core';
import { PeerProtocolViolation } from '../framing/index.js';
import {
  decodeForwardingMessage,
  encodeForwardingMessage,
  type ForwardingMessage,
  MAX_FORWARDING_FRAME_BYTES,
  MAX_FORWARDING_HOPS,
} from './forwarding-messages.js';
import { RoutingTable } from './routing-table.js';

/**
 * Rate limits on what one neighbour can ask this tab to forward. They allow a few dozen links to be set up at
 * once.
 */
const FORWARDING_LIMITS = {
  burst: 500,
  perSecond: 100,
  bytesBurst: 1024 * 1024,
  bytesPerSecond: 128 * 1024,
} as const;
/** Maximum number of signals (an offer and its candidates) queued for one peer during route discovery. */
const MAX_PENDING_SIGNALS = 64;
const MAX_PENDING_SEARCHES = 64;
/** The route discovery timeout. After it, the caller has to send its signals again. */
const FIND_TIMEOUT_MS = 4_000;
/**
 * Maximum number of route request ids that are remembered to avoid forwarding duplicates. The oldest are
 * evicted first.
 */
const MAX_SEEN_FINDS = 512;
const MAX_SEEN_SIGNALS = 4_096;

type Find = ForwardingMessage & { readonly kind: 'find' };
type Pass = ForwardingMessage & { readonly kind: 'pass' };
type WaitingSignal = { readonly generation: number; readonly data: unknown };
type Search = { readonly sinceMs: number; readonly signals: WaitingSignal[] };

export type SignalForwarderDependencies = {
  readonly self: string;
  /** A random id for this page load. Message ids include it so that they stay unique across reloads. */
  readonly session: string;
  readonly now: () => number;
  /** Returns the peers whose links are up and responsive. */
  readonly neighbours: () => readonly string[];
  readonly send: (neighbour: string, frame: Uint8Array<ArrayBuffer>) => void;
  /**
   * Called with a signal for this tab that arrived through `neighbour`. `from` is not authenticated; any
   * forwarding tab could have forged it.
   */
  readonly onSignal: (from: string, generation: number, data: unknown, neighbour: string) => void;
};

/**
 * Forwards signaling messages through other tabs, so that two tabs can connect without the server. Routes are
 * discovered by flooding a request, as in AODV. Delivery is best-effort, and a forwarding tab can drop or
 * forge messages (see this folder's README).
 */
export class SignalForwarder {
  readonly #context: SignalForwarderDependencies;
  readonly #routes = new RoutingTable();
  readonly #budgets = new KeyedTokenBuckets(FORWARDING_LIMITS);
  /** Each route request seen, with the neighbour that it came from (null if it originated here). */
  readonly #finds = new Map<string, { readonly find: Find; readonly from: string | null }>();
  readonly #forwardedIds = new Set<string>();
  readonly #searches = new Map<string, Search>();
  /** Peers that have not replied since the last connection attempt started. */
  readonly #unanswered = new Set<string>();
  #messageCount = 0;

  constructor(context: SignalForwarderDependencies) {
    this.#context = context;
  }

  /**
   * Sends a signal to a peer. If `isNewAttempt` is true and the previous attempt went unanswered, the route
   * that it used is dropped.
   */
  send(to: string, generation: number, data: unknown, isNewAttempt: boolean): void {
    const { now } = this.#context;
    if (isNewAttempt) this.#beginAttempt(to);
    const neighbour = this.#nextHop(to);
    if (neighbour !== null) return this.#passSignal(neighbour, to, { generation, data });
    const search = this.#searches.get(to);
    if (search !== undefined && now() - search.sinceMs < FIND_TIMEOUT_MS) {
      if (search.signals.length < MAX_PENDING_SIGNALS) search.signals.push({ generation, data });
    } else this.#find(to, { generation, data });
  }

  /**
   * Drops the route through `neighbour` because it led to an impostor. The next signal uses another route if
   * one is known.
   */
  avoid(to: string, neighbour: string): void {
    this.#routes.drop(to, neighbour);
  }

  /**
   * Handles a forwarding frame from a neighbour. Returns a violation if the frame is invalid or exceeds the
   * rate limit.
   */
  receive(neighbour: string, frame: Uint8Array): PeerProtocolViolation | null {
    if (!this.#budgets.tryConsume(neighbour, this.#context.now(), frame.length))
      return new PeerProtocolViolation(
        'too-often',
        'too many signals to forward for one neighbour; wait a few seconds',
      );
    const message = decodeForwardingMessage(frame);
    if (message instanceof PeerProtocolViolation) return message;
    switch (message.kind) {
      case 'find':
        return this.#onFind(neighbour, message);
      case 'found':
        this.#onFound(neighbour, message.id, message.to);
        return null;
      case 'pass':
        return this.#onPass(neighbour, message);
      case 'lost':
        this.#onLost(neighbour, message.from, message.to);
        return null;
    }
  }

  #beginAttempt(to: string): void {
    if (this.#unanswered.has(to)) this.#routes.dropBest(to);
    this.#unanswered.add(to);
    evictOldest(this.#unanswered, MAX_SEEN_FINDS);
  }

  /** Returns the next hop towards `to`, which is `to` itself if it is linked. */
  #nextHop(to: string): string | null {
    const neighbours = this.#context.neighbours();
    if (neighbours.includes(to)) return to;
    return this.#routes.nextHop(to, this.#context.now(), (neighbour) => neighbours.includes(neighbour));
  }

  #id(): string {
    this.#messageCount += 1;
    return `${this.#context.session}.${this.#messageCount}`;
  }

  #find(to: string, signal: WaitingSignal): void {
    const { self, neighbours, now } = this.#context;
    this.#expireSearches();
    if (this.#searches.size >= MAX_PENDING_SEARCHES) return;
    this.#searches.set(to, { sinceMs: now(), signals: [signal] });
    const find: Find = { kind: 'find', id: this.#id(), from: self, to, hops: 0 };
    this.#remember(find, null);
    for (const neighbour of neighbours()) this.#send(neighbour, find);
  }

  #expireSearches(): void {
    const nowMs = this.#context.now();
    for (const [to, { sinceMs }] of this.#searches)
      if (nowMs - sinceMs >= FIND_TIMEOUT_MS) this.#searches.delete(to);
  }

  #remember(find: Find, from: string | null): void {
    this.#finds.set(find.id, { find, from });
    evictOldest(this.#finds, MAX_SEEN_FINDS);
  }

  #onFind(neighbour: string, find: Find): PeerProtocolViolation | null {
    const violation = this.#checkSender(neighbour, find);
    if (violation !== null) return violation;
    const { self, neighbours, now } = this.#context;
    const { id, from, to, hops } = find;
    if (from === self) return null;
    const isNew = !this.#finds.has(id);
    if (isNew) {
      this.#remember(find, neighbour);
      if (from !== neighbour) this.#routes.add(from, neighbour, now());
    }
    // Reply to every neighbour that asks, not just the first, so that the origin learns several routes.
    if (to === self || neighbours().includes(to)) this.#send(neighbour, { kind: 'found', id, to });
    else if (isNew && hops + 1 < MAX_FORWARDING_HOPS) {
      const others = neighbours().filter((other) => other !== neighbour && other !== from);
      for (const other of others) this.#send(other, { ...find, hops: hops + 1 });
    }
    return null;
  }

  #onFound(neighbour: string, id: string, to: string): void {
    const request = this.#finds.get(id);
    if (request === undefined || request.find.to !== to) return;
    if (neighbour !== to) this.#routes.add(to, neighbour, this.#context.now());
    if (request.from !== null) this.#send(request.from, { kind: 'found', id, to });
    else this.#flushPending(to);
  }

  /** Sends the signals that were waiting for a route to `to`. */
  #flushPending(to: string): void {
    const search = this.#searches.get(to);
    const next = this.#nextHop(to);
    if (search === undefined || next === null) return;
    this.#searches.delete(to);
    for (const signal of search.signals) this.#passSignal(next, to, signal);
  }

  #passSignal(neighbour: string, to: string, signal: WaitingSignal): void {
    const { self } = this.#context;
    this.#send(neighbour, { kind: 'pass', id: this.#id(), from: self, to, hops: 0, ...signal });
  }

  #onPass(neighbour: string, pass: Pass): PeerProtocolViolation | null {
    const violation = this.#checkSender(neighbour, pass);
    if (violation !== null) return violation;
    const { id, from, to, hops, generation, data } = pass;
    if (from === this.#context.self || this.#forwardedIds.has(id)) return null;
    this.#forwardedIds.add(id);
    evictOldest(this.#forwardedIds, MAX_SEEN_SIGNALS);
    if (neighbour !== from) this.#routes.prefer(from, neighbour, this.#context.now());
    if (to === this.#context.self) {
      this.#unanswered.delete(from);
      this.#context.onSignal(from, generation, data, neighbour);
      return null;
    }
    const next = this.#nextHop(to);
    if (next === null || next === neighbour || hops + 1 >= MAX_FORWARDING_HOPS)
      this.#send(neighbour, { kind: 'lost', from, to });
    else this.#send(next, { ...pass, hops: hops + 1 });
    return null;
  }

  #onLost(neighbour: string, from: string, to: string): void {
    this.#routes.drop(to, neighbour);
    if (from === this.#context.self) return;
    const back = this.#nextHop(from);
    if (back !== null && back !== neighbour) this.#send(back, { kind: 'lost', from, to });
  }

  /**
   * Rejects a forged origin: a message that has not been forwarded yet must name the neighbour that sent it
   * as its origin.
   */
  #checkSender(neighbour: string, { from, hops }: Find | Pass): PeerProtocolViolation | null {
    if (hops > 0 || from === neighbour) return null;
    return new PeerProtocolViolation(
      'malformed',
      'a forwarded signal names another tab as its origin on its first hop',
    );
  }

  #send(neighbour: string, message: ForwardingMessage): void {
    const frame = encodeForwardingMessage(message);
    // Encoding can enlarge another tab's signal, and the neighbour would blame this tab for it.
    if (frame.length <= MAX_FORWARDING_FRAME_BYTES) this.#context.send(neighbour, frame);
  }
}
