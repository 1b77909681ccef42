import { bytesToHex } from '@noble/hashes/utils.js';
import { evictOldest, KeyedTokenBuckets } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { PeerProtocolViolation } from '../framing/framing.js';
import { FairTaskQueue } from '../mesh/fair-task-queue.js';
import type { MeshIdentityProvider } from '../types.js';
import {
  decodeForwardingMessage,
  encodeForwardingMessage,
  encodeSignalStatement,
  type ForwardedSignal,
  type ForwardingMessage,
  MAX_FORWARDING_FRAME_BYTES,
  MAX_FORWARDING_HOPS,
} from './forwarding-messages.js';
import { RelayVerifier } from './relay-verifier.js';
import { decodeSignal } from './signals.js';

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
const FIND_ID_BYTES = 12;
/** Rate limits on the signals of one origin that this tab verifies for one neighbour. */
const ORIGIN_LIMITS = {
  burst: 200,
  perSecond: 10,
  bytesBurst: 256 * 1024,
  bytesPerSecond: 16 * 1024,
} as const;
/** Maximum number of origins whose signal numbers are remembered, and of numbers for each origin. */
const MAX_TRACKED = 256;

type Find = ForwardingMessage & { readonly kind: 'find' };
type WaitingSignal = { readonly generation: number; readonly data: unknown };
type Search = { readonly sinceMs: number; readonly signals: WaitingSignal[] };

export type SignalForwarderDependencies = {
  readonly self: string;
  /** A random id for this page load. Signals are numbered separately for each. */
  readonly session: string;
  readonly identity: MeshIdentityProvider;
  readonly now: () => number;
  /** Returns the peers whose links are up and responsive. */
  readonly neighbours: () => readonly string[];
  readonly send: (neighbour: string, frame: Uint8Array<ArrayBuffer>) => void;
  readonly onViolation: (neighbour: string, violation: PeerProtocolViolation) => void;
  /** Called with a signal that `from` has signed for this tab, and that arrived through `neighbour`. */
  readonly onSignal: (from: string, generation: number, data: unknown, neighbour: string) => void;
};

/**
 * Forwards signaling messages through other tabs, so that two tabs can connect without the server. Routes are
 * discovered by flooding a request, as in AODV. Delivery is best-effort. Signals are signed, and every tab
 * on the route verifies them.
 */
export class SignalForwarder {
  readonly #context: SignalForwarderDependencies;
  readonly #routes = new RoutingTable();
  readonly #budgets = new KeyedTokenBuckets(FORWARDING_LIMITS);
  /** Each route request seen, with the neighbour that it came from (null if it originated here). */
  readonly #finds = new Map<string, { readonly from: string | null }>();
  /** For each origin, the number of the latest signal from each of its page loads to each destination. */
  readonly #latest = new Map<string, Map<string, number>>();
  readonly #originBudgets = new KeyedTokenBuckets(ORIGIN_LIMITS);
  /** Keeps signals in order while they are signed or verified. */
  readonly #queue = new FairTaskQueue(FORWARDING_LIMITS.burst);
  readonly #verifier: RelayVerifier;
  readonly #searches = new Map<string, Search>();
  /** Peers that have not replied since the last connection attempt started. */
  readonly #unanswered = new Set<string>();
  #signalCount = 0;

  constructor(context: SignalForwarderDependencies) {
    this.#context = context;
    this.#verifier = new RelayVerifier(context.identity, context.now);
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

  #find(to: string, signal: WaitingSignal): void {
    const { self, neighbours, now } = this.#context;
    this.#expireSearches();
    if (this.#searches.size >= MAX_PENDING_SEARCHES) return;
    this.#searches.set(to, { sinceMs: now(), signals: [signal] });
    // A forwarder could use a predictable id first, so that the real request counted as a duplicate.
    const id = bytesToHex(this.#context.identity.randomBytes(FIND_ID_BYTES));
    const find: Find = { kind: 'find', id, from: self, to, hops: 0 };
    this.#remember(find, null);
    for (const neighbour of neighbours()) this.#send(neighbour, find);
  }

  #expireSearches(): void {
    const nowMs = this.#context.now();
    for (const [to, { sinceMs }] of this.#searches)
      if (nowMs - sinceMs >= FIND_TIMEOUT_MS) this.#searches.delete(to);
  }

  #remember(find: Find, from: string | null): void {
    this.#finds.set(`${find.id} ${find.to}`, { from });
    evictOldest(this.#finds, MAX_SEEN_FINDS);
  }

  #onFind(neighbour: string, find: Find): PeerProtocolViolation | null {
    const violation = this.#checkSender(neighbour, find);
    if (violation !== null) return violation;
    const { self, neighbours, now } = this.#context;
    const { id, from, to, hops } = find;
    if (from === self) return null;
    const isNew = !this.#finds.has(`${id} ${to}`);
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
    const request = this.#finds.get(`${id} ${to}`);
    if (request === undefined) return;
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

  #passSignal(neighbour: string, to: string, { generation, data }: WaitingSignal): void {
    const { self, session, identity } = this.#context;
    this.#signalCount += 1;
    const signal = {
      from: self,
      to,
      session,
      number: this.#signalCount,
      body: encodeValue([generation, data]),
    };
    const credentials = { publicKey: identity.publicKey.slice(), ticket: identity.admission.ticket };
    this.#queue.add((ended) =>
      identity.sign(encodeSignalStatement(identity.room, signal), (signature) => {
        if (signature !== null)
          this.#send(neighbour, {
            kind: 'pass',
            hops: 0,
            ...signal,
            ...credentials,
            signature: signature.slice(),
          });
        ended();
      }),
    );
  }

  #onPass(neighbour: string, pass: ForwardedSignal): PeerProtocolViolation | null {
    const violation = this.#checkSender(neighbour, pass);
    if (violation === null && pass.from !== this.#context.self)
      this.#queue.add((ended) => this.#verify(neighbour, pass, ended), neighbour);
    return violation;
  }

  #verify(neighbour: string, pass: ForwardedSignal, ended: () => void): void {
    const { identity, now, onViolation } = this.#context;
    const { from, to, session, number, body } = pass;
    const latest = this.#latest.get(from) ?? new Map<string, number>();
    const stream = `${session} ${to}`;
    if (number <= (latest.get(stream) ?? 0)) return ended();
    if (!this.#originBudgets.tryConsume(`${neighbour} ${from}`, now(), body.length)) return ended();
    const claim = {
      ...pass,
      signer: from,
      ticket: { ...pass.ticket, nodeId: from },
      bytes: encodeSignalStatement(identity.room, pass),
    };
    this.#verifier.verify(neighbour, claim, (verdict) => {
      if (verdict === 'valid') {
        evictOldest(latest.set(stream, number), MAX_TRACKED);
        evictOldest(this.#latest.set(from, latest), MAX_TRACKED);
        this.#deliverOrForward(neighbour, pass);
      } else if (verdict === 'forged')
        onViolation(neighbour, new PeerProtocolViolation('malformed', 'a forwarded signal is forged'));
      ended();
    });
  }

  #deliverOrForward(neighbour: string, pass: ForwardedSignal): void {
    const { from, to, hops, body } = pass;
    if (neighbour !== from) this.#routes.prefer(from, neighbour, this.#context.now());
    if (to === this.#context.self) {
      this.#unanswered.delete(from);
      return this.#context.onSignal(from, ...decodeSignal(body), neighbour);
    }
    const next = this.#nextHop(to);
    if (next === null || next === neighbour || hops + 1 >= MAX_FORWARDING_HOPS)
      this.#send(neighbour, { kind: 'lost', from, to });
    else this.#send(next, { ...pass, hops: hops + 1 });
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
  #checkSender(neighbour: string, { from, hops }: Find | ForwardedSignal): PeerProtocolViolation | null {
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

/** Maximum number of destinations in the routing table. */
const MAX_TARGETS = 256;
/** Maximum number of routes to one destination, each through a different neighbour. */
const MAX_ROUTES_PER_TARGET = 4;
/** A route expires after being unused for this long. */
const ROUTE_TTL_MS = 30_000;

type RouteEntry = { neighbours: string[]; usedAtMs: number };

/**
 * A bounded routing table. For each unlinked peer it lists the neighbours through which that peer can be
 * reached, best first.
 */
class RoutingTable {
  readonly #entries = new Map<string, RouteEntry>();

  /**
   * Returns the best currently linked neighbour for reaching `target`, or null if there is no valid route.
   */
  nextHop(target: string, nowMs: number, isLinked: (neighbour: string) => boolean): string | null {
    const entry = this.#entries.get(target);
    if (entry === undefined) return null;
    entry.neighbours = entry.neighbours.filter(isLinked);
    const [first] = entry.neighbours;
    if (first !== undefined && nowMs - entry.usedAtMs < ROUTE_TTL_MS) {
      entry.usedAtMs = nowMs;
      return first;
    }
    this.#entries.delete(target);
    return null;
  }

  /** Adds a route. It becomes the best route if it is the only one, and a fallback otherwise. */
  add(target: string, neighbour: string, nowMs: number): void {
    const entry = this.#touch(target, nowMs);
    if (!entry.neighbours.includes(neighbour)) entry.neighbours.push(neighbour);
    if (entry.neighbours.length > MAX_ROUTES_PER_TARGET) entry.neighbours.splice(1, 1);
  }

  /** Makes `neighbour` the best route, because a message from the target has just arrived through it. */
  prefer(target: string, neighbour: string, nowMs: number): void {
    const entry = this.#touch(target, nowMs);
    entry.neighbours = [neighbour, ...entry.neighbours.filter((other) => other !== neighbour)].slice(
      0,
      MAX_ROUTES_PER_TARGET,
    );
  }

  /**
   * Removes the best route after a signal sent along it went unanswered, so that later signals use a
   * fallback.
   */
  dropBest(target: string): void {
    const [first] = this.#entries.get(target)?.neighbours ?? [];
    if (first !== undefined) this.drop(target, first);
  }

  /** Removes the route to `target` through `neighbour`. */
  drop(target: string, neighbour: string): void {
    const entry = this.#entries.get(target);
    if (entry === undefined) return;
    entry.neighbours = entry.neighbours.filter((other) => other !== neighbour);
    if (entry.neighbours.length === 0) this.#entries.delete(target);
  }

  #touch(target: string, nowMs: number): RouteEntry {
    let entry = this.#entries.get(target);
    if (entry === undefined || nowMs - entry.usedAtMs >= ROUTE_TTL_MS)
      entry = { neighbours: [], usedAtMs: nowMs };
    entry.usedAtMs = nowMs;
    this.#entries.delete(target);
    this.#entries.set(target, entry);
    evictOldest(this.#entries, MAX_TARGETS);
    return entry;
  }
}
