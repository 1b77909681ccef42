import { Coalesced, type NodeId } from '@quorate/shared/core';
import { PeerBudgets, type Scheduler } from '../../mesh/index.js';
import { beginning, type Cursor, isAfter, type KeptTraces } from './kept-traces.js';
import {
  answersMax,
  encodeFollow,
  encodeNews,
  type Places,
  readTraceMessage,
  type ToldChunk,
} from './trace-messages.js';

/**
 * A request is repeated after this many real ms, because it may have been lost and the peer expires it after
 * `subscriptionTtlMs`.
 */
const askAgainMs = 5_000;
const forgetAfterMs = 15_000;
/**
 * The delay before a new page's first request, so that it recovers its own history before others ask for it.
 * In real ms.
 */
const firstRestMs = 100;
/** The rate limit on responses to one neighbour: about ten megabytes per second. */
const answerLimits = { messagesMax: 400, messagesPerSecond: 200 } as const;

export type TraceFollowerContext = {
  readonly self: NodeId;
  readonly traces: KeptTraces;
  readonly scheduler: Pick<Scheduler, 'now' | 'after'>;
  readonly send: (to: NodeId, frame: Uint8Array) => boolean;
  /** Returns the nodes that this page follows for its own use. */
  readonly followed: () => ReadonlySet<NodeId>;
  /** Returns the neighbour to ask for a node's trace, or null if there is none. */
  readonly wayTo: (node: NodeId) => NodeId | null;
  /** Returns whether a tab belongs to this room and was not removed. */
  readonly isKnown: (node: NodeId) => boolean;
  /** Returns how long this page waits after a response before its next request, in real ms. */
  readonly restMs: () => number;
  /** Called after new chunks have arrived and been stored. */
  readonly onChunks: (chunks: readonly ToldChunk[]) => void;
  readonly onBad: (peer: NodeId, why: string) => void;
};

/** A neighbour's request for traces, with the number of responses that it may still receive. */
type Question = { after: Places; readonly restMs: number; readonly askedMs: number; left: number };
/** This tab's request to a neighbour, with the number of responses to expect before it is renewed. */
type Asked = { readonly nodes: ReadonlySet<NodeId>; readonly askedMs: number; left: number };

/**
 * Fetches other nodes' traces for this tab and its neighbours, using credit-based flow control. A request
 * names a cursor and allows a limited number of responses, so nothing is sent unrequested, nothing is
 * skipped, and a slow reader gets larger batches. Requests for unlinked nodes are forwarded, so each trace
 * crosses each link once.
 */
export class TraceFollower {
  readonly #context: TraceFollowerContext;
  readonly #asked = new Map<NodeId, Asked>();
  readonly #questions = new Map<NodeId, Question>();
  readonly #budget = new PeerBudgets(answerLimits);
  /**
   * True once this tab has fetched its own trace from before a reload, so that late readers find the whole
   * trace in one place.
   */
  #hasOwnPast = false;
  #pastUpTo: Cursor = beginning;
  /** This node's first incarnation on this page, or null until it has emitted a chunk. */
  #ownLife: number | null = null;
  #hasAsked = false;
  readonly #asking: Coalesced;

  constructor(context: TraceFollowerContext) {
    this.#context = context;
    this.#asking = new Coalesced(
      () => this.#askAll(),
      () => this.#restMs(),
      context.scheduler,
    );
  }

  /**
   * Schedules the trace requests that are needed. Call it when links or followed nodes change, and
   * periodically.
   */
  follow(): void {
    this.#asking.ask();
  }

  /** Like `follow` but without the delay, for when a user is waiting. */
  followNow(): void {
    this.#askAll();
  }

  /** Returns the shortest poll delay among the subscribers to a node's trace, or null if there are none. */
  restMsFor(node: NodeId): number | null {
    const rests = [...this.#questions.values()]
      .filter(({ after }) => after.has(node))
      .map(({ restMs }) => restMs);
    return rests.length === 0 ? null : Math.min(...rests);
  }

  /** Sends this node's new chunk to its subscribers. */
  ownNews(): void {
    const { self, traces } = this.#context;
    this.#ownLife ??= traces.newest(self)[0];
    this.#tellNews(self);
  }

  #tellNews(node: NodeId): void {
    for (const [peer, { after }] of this.#questions) if (after.has(node)) this.#answer(peer);
  }

  /** Returns this tab's poll delay. A tab that forwards traces polls as often as its fastest subscriber. */
  #restMs(): number {
    const { restMs, self } = this.#context;
    const others = [...this.#questions.values()].filter(({ after }) =>
      [...after.keys()].some((node) => node !== self),
    );
    const first = this.#hasAsked ? [] : [firstRestMs];
    return Math.min(restMs(), ...first, ...others.map((question) => question.restMs));
  }

  linkLost(peer: NodeId): void {
    this.#asked.delete(peer);
    this.#questions.delete(peer);
  }

  receive(from: NodeId, frame: Uint8Array): void {
    const { isKnown, onBad, scheduler } = this.#context;
    if (!isKnown(from)) return;
    const message = readTraceMessage(frame);
    if (message instanceof Error) return onBad(from, message.message);
    if (message.type === 'chunks') return this.#takeChunks(from, message.chunks);
    const told = this.#questions.get(from)?.after;
    const after = new Map(
      [...message.after]
        .filter(([node]) => isKnown(node))
        .map(([node, cursor]) => [node, earlier(cursor, told?.get(node) ?? cursor)]),
    );
    const { restMs } = message;
    this.#questions.set(from, { after, restMs, askedMs: scheduler.now(), left: answersFor(restMs) });
    this.#answer(from);
    if ([...after.keys()].some((node) => node !== this.#context.self)) this.follow();
  }

  #answer(peer: NodeId): void {
    const { traces, scheduler, send } = this.#context;
    const question = this.#questions.get(peer);
    if (question !== undefined && scheduler.now() - question.askedMs > forgetAfterMs) return;
    while (question !== undefined && question.left > 0) {
      const news = encodeNews(traces, question.after);
      // Chunks that cannot be sent now go out with the next response.
      if (news === null || !this.#budget.spend(peer, scheduler.now()) || !send(peer, news.frame)) return;
      question.left -= 1;
      question.after = news.upTo;
    }
  }

  #takeChunks(from: NodeId, told: readonly ToldChunk[]): void {
    const { traces, onChunks } = this.#context;
    const asked = this.#asked.get(from);
    if (asked !== undefined) asked.left -= 1;
    if (asked?.left === 0) this.#asked.delete(from);
    const [self, ownLife] = [this.#context.self, this.#ownLife ?? Number.POSITIVE_INFINITY];
    for (const { node, chunk } of told) {
      if (node !== self) continue;
      // A chunk from this page has come back, so all earlier history has been received.
      if (chunk.life >= ownLife) this.#hasOwnPast = true;
      else this.#pastUpTo = [chunk.life, chunk.number];
    }
    // Ignore chunks that were not requested from this peer.
    const news = told.filter(({ node, chunk }) => asked?.nodes.has(node) === true && traces.add(node, chunk));
    for (const each of news) this.#goBackTo(each);
    for (const node of new Set(news.map((each) => each.node))) this.#tellNews(node);
    if (news.length > 0) onChunks(news);
    this.follow();
  }

  /** Rewinds subscribers' cursors for a chunk that arrived late, since they have already moved past it. */
  #goBackTo({ node, chunk }: ToldChunk): void {
    const before: Cursor = [chunk.life, chunk.number - 1];
    for (const question of this.#questions.values()) {
      const told = question.after.get(node);
      if (told !== undefined) question.after = new Map(question.after).set(node, earlier(before, told));
    }
  }

  #askAll(): void {
    const { wayTo } = this.#context;
    const byWay = new Map<NodeId, Set<NodeId>>();
    for (const [node, askers] of this.#wanted()) {
      const way = wayTo(node);
      // Do not ask a neighbour that is asking this tab for the same trace. Their views of the links briefly
      // differ.
      if (way === null || askers?.has(way) === true) continue;
      byWay.set(way, (byWay.get(way) ?? new Set()).add(node));
    }
    for (const [peer, nodes] of byWay) this.#ask(peer, nodes);
  }

  /**
   * Returns the nodes whose traces are needed, each with the neighbours that requested it, or null if this
   * page needs it itself.
   */
  #wanted(): ReadonlyMap<NodeId, Set<NodeId> | null> {
    const { self, followed, scheduler } = this.#context;
    const wanted = new Map<NodeId, Set<NodeId> | null>();
    for (const [peer, { after, askedMs }] of this.#questions) {
      if (scheduler.now() - askedMs > forgetAfterMs) this.#questions.delete(peer);
      else for (const node of after.keys()) wanted.set(node, (wanted.get(node) ?? new Set()).add(peer));
    }
    for (const node of followed()) wanted.set(node, null);
    if (this.#hasOwnPast) wanted.delete(self);
    else wanted.set(self, null);
    return wanted;
  }

  #ask(peer: NodeId, nodes: ReadonlySet<NodeId>): void {
    const { self, scheduler, traces, send } = this.#context;
    const now = scheduler.now();
    const asked = this.#asked.get(peer);
    const isAsked = asked !== undefined && now - asked.askedMs < askAgainMs;
    if (isAsked && [...nodes].every((node) => asked.nodes.has(node))) return;
    const restMs = this.#restMs();
    this.#asked.set(peer, { nodes, askedMs: now, left: Math.ceil(answersFor(restMs) / 2) });
    const after = new Map(
      [...nodes].map((node) => [node, node === self ? this.#pastUpTo : traces.newest(node)]),
    );
    const isSent = send(peer, encodeFollow(after, restMs));
    this.#hasAsked ||= isSent;
  }
}

/**
 * Returns the number of responses that a request allows. A tab that waits between requests gets everything in
 * one.
 */
function answersFor(restMs: number): number {
  return restMs === 0 ? answersMax : 1;
}

function earlier(one: Cursor, other: Cursor): Cursor {
  const [life, number] = other;
  return isAfter({ life: one[0], number: one[1] }, { life, number }) ? other : one;
}
